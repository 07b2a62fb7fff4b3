package io.echofield.swarmkit.feature.collect.messages.base;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.wire.collect.CollectedMessage;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RowFormatTest {
  private static String row(String topic, ByteString payload) {
    return RowFormat.row(
        0xabL,
        63,
        CollectedMessage.newBuilder()
            .setTopic(topic)
            .setPayload(payload)
            .setTime(1_800_005_400_250L)
            .build());
  }

  private static String row(String payload) {
    return row("tank", ByteString.copyFromUtf8(payload));
  }

  @ParameterizedTest
  @CsvSource({
    "42.5, 42.5",
    "42, 42.0",
    "-3, -3.0",
    "+.5, 0.5",
    "' 007', 7.0",
    "1e3, 1E+3",
    "1e999, ''",
    "nan, ''",
    "'', ''",
    "'1,5', ''",
    "21.5;-3.2;7, ''",
    "Grüße, ''"
  })
  void aNumberIsAlsoAValue(String payload, String value) {
    assertThat(row(payload))
        .isEqualTo(
            "2027-01-15T09:30:00.250,\"tank\",%s,\"%s\",,00000000000000ab,63\n", value, payload);
  }

  @Test
  void jsonStaysReadable() {
    assertThat(row("{\"t\":-3}")).contains(",\"{\"\"t\"\":-3}\",,");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "=1+1", "+A1", "-2+3", "@SUM(1)", " =1", "\t=1", "a;=1+1;", "a;\"=1", "'a", "4\r\n", "\0"
      })
  void formulasAndControlCharactersAreEncoded(String payload) {
    assertThat(row(payload))
        .contains(
            ",\"" + Base64.getEncoder().encodeToString(payload.getBytes(UTF_8)) + "\",base64,");
  }

  @Test
  void neitherATopicNorBase64IsAFormula() {
    assertThat(row("=1;=2%", ByteString.copyFrom(new byte[] {(byte) 0xf8})))
        .contains(",\"%3D1%3B=2%25\",,\"'+A==\",base64,");
  }

  @Test
  void anyTimeIsADateAndNoStreamIsANumber() {
    assertThat(
            RowFormat.row(0x1e5, 1, CollectedMessage.newBuilder().setTime(Long.MAX_VALUE).build()))
        .startsWith("9999-12-31T")
        .contains(",'00000000000001e5,");
  }
}
