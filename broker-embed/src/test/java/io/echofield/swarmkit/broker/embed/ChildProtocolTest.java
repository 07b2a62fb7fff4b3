package io.echofield.swarmkit.broker.embed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerAccess.Invited;
import io.echofield.swarmkit.broker.BrokerAccess.ToolAccount;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.BrokerSettings.Anonymous;
import io.echofield.swarmkit.broker.TlsListener;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ChildProtocolTest {
  private static final BrokerAccess ACCESS =
      new BrokerAccess(
          Bytes.ofHex("00ff"),
          new TreeMap<>(Map.of(new NodeId("n1"), Bytes.ofHex("01"), new NodeId("n2"), Bytes.EMPTY)),
          false,
          List.of(
              new Invited(Optional.of(new NodeId("n3")), Bytes.ofHex("02")),
              new Invited(Optional.empty(), Bytes.ofHex("03"), "this code has expired")),
          List.of(new ToolAccount("home", Bytes.ofHex("04"), List.of("swarm/#", "ü"), List.of())),
          List.of(new BrokerAccess.Removed(new NodeId("n4"), Bytes.ofHex("05"))),
          true);

  private static final BrokerSettings SETTINGS =
      new BrokerSettings(
          "127.0.0.1",
          65_535,
          Path.of("/d/a b=ü\n"),
          "swarm",
          Anonymous.NONE,
          Optional.of(new TlsListener("::", 65_535, Path.of("/k"), "p")),
          true,
          ACCESS);

  @Test
  void settingsArriveIntactAndNoFurtherByteIsRead() throws Exception {
    byte[] sent = ChildProtocol.encode(SETTINGS);
    byte[] followed = Arrays.copyOf(sent, sent.length + 1);
    followed[sent.length] = ChildProtocol.STOP;
    ByteArrayInputStream stream = new ByteArrayInputStream(followed);
    assertThat(ChildProtocol.decode(stream)).isEqualTo(SETTINGS);
    assertThat(stream.read()).isEqualTo(ChildProtocol.STOP);
  }

  @Test
  void aNewAccessTableFollowsTheAdmitCommand() throws Exception {
    ByteArrayInputStream stream = new ByteArrayInputStream(ChildProtocol.encodeAdmit(ACCESS));
    assertThat(stream.read()).isEqualTo(ChildProtocol.ADMIT);
    assertThat(ChildProtocol.decodeAccess(stream)).isEqualTo(ACCESS);
    assertThat(stream.read()).isEqualTo(-1);
  }

  @Test
  void secretsAreNotPrinted() {
    assertThat(SETTINGS.toString()).doesNotContain("00ff", "02", "03", "04");
  }

  @Test
  void aTruncatedStreamThrowsEndOfFile() {
    byte[] sent = ChildProtocol.encode(SETTINGS);
    for (int length = 0; length < sent.length; length++) {
      ByteArrayInputStream cut = new ByteArrayInputStream(sent, 0, length);
      assertThatThrownBy(() -> ChildProtocol.decode(cut)).isInstanceOf(EOFException.class);
    }
  }

  @Test
  void readyLineCarriesTheEndpoints() {
    readyLineCarries(new BrokerEndpoints("127.0.0.1", 1883, 77, Optional.empty()));
    readyLineCarries(new BrokerEndpoints("127.0.0.1", 1883, 77, Optional.of(8883)));
  }

  private static void readyLineCarries(BrokerEndpoints endpoints) {
    String line = new String(ChildProtocol.encodeReady(endpoints), UTF_8);
    assertThat(line).endsWith("\n");
    assertThat(ChildProtocol.parseReady(line.strip())).contains(endpoints);
    assertThat(ChildProtocol.parseFailed(line.strip())).isEmpty();
  }

  @Test
  void failedLineCarriesReasonAndTheFirstLineOfTheMessage() {
    BrokerException failure = new BrokerException(Reason.PORT_IN_USE, "port 1 is in use\nmore");
    String line = new String(ChildProtocol.encodeFailed(failure), UTF_8);
    BrokerException parsed = ChildProtocol.parseFailed(line.strip()).orElseThrow();
    assertThat(parsed.reason()).isEqualTo(Reason.PORT_IN_USE);
    assertThat(parsed).hasMessage("port 1 is in use");
    assertThat(ChildProtocol.parseReady(line.strip())).isEmpty();
  }

  @Test
  void aProgressLineIsNeitherReadyNorFailed() {
    String line = new String(ChildProtocol.encodeAwaits("its ready files"), UTF_8).strip();
    assertThat(ChildProtocol.parseAwaits(line)).contains("its ready files");
    assertThat(ChildProtocol.parseReady(line)).isEmpty();
    assertThat(ChildProtocol.parseFailed(line)).isEmpty();
  }

  @Test
  void otherLinesAreIgnored() {
    assertThat(ChildProtocol.parseAwaits("WARN awaits")).isEmpty();
    assertThat(ChildProtocol.parseReady("WARN something ready")).isEmpty();
    assertThat(ChildProtocol.parseFailed("ERROR failed")).isEmpty();
  }
}
