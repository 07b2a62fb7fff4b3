package io.echofield.swarmkit.link.nearby;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.testing.Shows;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TxtRecordTest {
  private static final Bytes KEY = filled(1);
  private static final Bytes PIN = filled(2);
  private static final int PORT = 8_883;
  private static final TxtRecord CLAIM = TxtRecord.of(new NodeId("base"), PIN, PORT, KEY);

  private static Bytes filled(int value) {
    byte[] bytes = new byte[32];
    java.util.Arrays.fill(bytes, (byte) value);
    return Bytes.copyOf(bytes);
  }

  @Test
  @Shows("N-2")
  void aClaimIsReadAsItWasWritten() {
    assertThat(TxtRecord.read(CLAIM.text()::get)).contains(CLAIM);
    assertThat(CLAIM.text())
        .containsEntry("echofield", "1")
        .containsEntry("node", "base")
        .containsEntry("pin", "AgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgI")
        .containsEntry("proof", "WzG15J06Bm_hUvVnj285hSmFnKJzNlvLdIVKa1T0sF8");
  }

  @Test
  @Shows("N-2")
  void aProofIsValidForOneKeyPinNodeAndPort() {
    assertThat(CLAIM.verify(KEY, PORT)).isTrue();
    assertThat(CLAIM.verify(filled(3), PORT)).isFalse();
    assertThat(CLAIM.verify(KEY, 1_883)).isFalse();
    assertThat(new TxtRecord(new NodeId("van"), PIN, CLAIM.proof()).verify(KEY, PORT)).isFalse();
    assertThat(new TxtRecord(new NodeId("base"), filled(3), CLAIM.proof()).verify(KEY, PORT))
        .isFalse();
    assertThat(new TxtRecord(new NodeId("base"), Bytes.EMPTY, CLAIM.proof()).verify(KEY, PORT))
        .isFalse();
  }

  @ParameterizedTest(name = "{0}={1}")
  @CsvSource({
    "echofield, 2",
    "echofield,",
    "node, ../../etc",
    "node, ''",
    "node,",
    "pin, ''",
    "pin, short",
    "pin, AgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgJ",
    "proof, short",
    "proof,"
  })
  @Shows("N-6")
  void aMalformedClaimIsRefused(String name, String value) {
    Map<String, String> text = new TreeMap<>(CLAIM.text());
    text.put(name, value);
    assertThat(TxtRecord.read(text::get)).isEmpty();
  }
}
