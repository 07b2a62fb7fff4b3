package io.echofield.swarmkit.link.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.link.http.HttpFrame.MalformedException;
import io.echofield.swarmkit.link.http.HttpWire.Call;
import io.echofield.swarmkit.link.http.HttpWire.Kind;
import io.echofield.swarmkit.testing.Shows;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpWireTest {
  private static final HttpFrame FRAME =
      new HttpFrame(Channel.TAIL, 15, true, Optional.of(new NodeId("van")), Bytes.ofHex("c0ffee"));

  private static final String HEX =
      "45464831"
          + "02" // an exchange
          + "11".repeat(16)
          + "00"
          + "19"
          + "00010000" // not the last, 25 s, 64 KiB
          + "0000000000000007"
          + "0000000000000003"
          + "00000003"
          + "05"
          + "0f"
          + "01"
          + "0376616e"
          + "c0ffee";

  private static DataInputStream in(String hex) {
    return new DataInputStream(new ByteArrayInputStream(Bytes.ofHex(hex).toArray()));
  }

  @Test
  @Shows("L-1")
  void aCallHasTheBytesOfTheProtocol() throws IOException {
    Call call =
        new Call(Bytes.ofHex("11".repeat(16)), false, Optional.empty(), 25, 0, 65_536, 7, 3);
    byte[] bytes =
        HttpWire.message(
            Kind.CALL,
            out -> {
              call.write(out);
              FRAME.write(out);
            });
    assertThat(Bytes.copyOf(bytes).hex()).isEqualTo(HEX);
    DataInputStream read = in(HEX);
    assertThat(HttpWire.readKind(read)).isEqualTo(Kind.CALL);
    assertThat(Call.read(read)).isEqualTo(call);
    assertThat(HttpFrame.read(read)).contains(FRAME);
    assertThat(HttpFrame.read(read)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"FEED, 02", "TAILS, 03", "ALL, 04"})
  @Shows("L-6")
  void aMeteredCallerSendsItsSubscriptionInTheLastCallFieldOfOldHubs(Listening wish, String code)
      throws IOException {
    Call call =
        new Call(Bytes.ofHex("11".repeat(16)), false, Optional.of(wish), 240, 48, 65_536, 7, 3);
    byte[] bytes = HttpWire.message(Kind.CALL, call::write);
    assertThat(Bytes.copyOf(bytes).hex())
        .contains("11" + code + "f0" + "30010000" + "0000000000000007");
    String header = HttpWire.toHeader(out -> out.write(bytes));
    DataInputStream read = HttpWire.ofHeader(header);
    assertThat(HttpWire.readKind(read)).isEqualTo(Kind.CALL);
    assertThat(Call.read(read)).isEqualTo(call);
  }

  @Test
  void aTruncatedOrOversizedFrameIsRefused() {
    assertThatThrownBy(() -> HttpFrame.read(in("00000003050f0100c0ff")))
        .isInstanceOf(EOFException.class);
    assertThatThrownBy(() -> HttpFrame.read(in("ffffffff0100000000")))
        .isInstanceOf(MalformedException.class);
    assertThatThrownBy(() -> HttpFrame.read(in("00000001091000")))
        .isInstanceOf(MalformedException.class);
  }
}
