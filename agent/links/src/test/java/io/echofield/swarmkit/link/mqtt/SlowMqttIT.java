package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.core.sync.SlowLine;
import io.echofield.swarmkit.fixtures.DelayingNetwork;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.fixtures.OnlyMqtt311;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a link whose answers take seconds, with a real Mosquitto. */
@Needs.Mosquitto
class SlowMqttIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir Path folder;
  private final List<MqttLink> links = new ArrayList<>();
  private final LinkRecorder events = new LinkRecorder();

  @AfterEach
  void stopLinks() {
    links.forEach(link -> link.stop(0));
  }

  @Test
  void aSlowLineReadsOnlyTheFeedUntilItIsFastAgain() throws IOException {
    DelayingNetwork network = new DelayingNetwork(800);
    try (Mosquitto broker = Mosquitto.start(folder);
        TcpProxy line = TcpProxy.to(broker.port(), network)) {
      MqttLink base = start("base", broker.port(), new LinkRecorder());
      MqttLink van = start("van", line.port(), events);
      assertThat(van.limits().slowLine()).contains(new SlowLine(false, false));
      assertThat(van.status().roundTrip().orElseThrow().millis()).isGreaterThanOrEqualTo(1_600);
      for (Channel channel : List.of(Channel.TAIL, Channel.HEAD, Channel.DELTA, Channel.FEED)) {
        send(base, channel, 10);
      }
      await(TIMEOUT).until(() -> !events.received(Channel.FEED).isEmpty());
      assertThat(events.received()).hasSize(1);

      van.listen(Listening.ALL);
      await(TIMEOUT).until(() -> !events.received(Channel.HEAD).isEmpty());
      assertThat(events.received(Channel.TAIL)).isEmpty();

      network.setDelay(0);
      await(TIMEOUT)
          .until(() -> {
            van.offer(frame(Channel.DELTA, 1_000));
            return events.upCount() == 2;
          });
      assertThat(van.limits().metered()).isFalse();
    }
  }

  @Test
  void aLineThatBecomesSlowGetsALongKeepAliveAlsoOverMqtt311() throws IOException {
    DelayingNetwork network = new DelayingNetwork(0);
    try (Mosquitto broker = Mosquitto.start(folder);
        TcpProxy old = TcpProxy.to(broker.port(), OnlyMqtt311.refusing());
        TcpProxy line = TcpProxy.to(old.port(), network)) {
      MqttLink van = start("van", line.port(), events);
      assertThat(broker.log()).contains("k10)");
      network.setDelay(800);
      await(TIMEOUT).until(() -> events.upCount() == 2);
      assertThat(van.status().isSlow()).isTrue();
      assertThat(broker.log()).containsPattern("k[123]\\d\\d\\)");

      line.blackhole();
      send(van, Channel.DELTA, SlowLine.CONGESTED_BYTES);
      await(TIMEOUT).until(() -> van.limits().slowLine().orElseThrow().congested());
    }
  }

  private MqttLink start(String node, int port, LinkRecorder recorder) {
    MqttLink link =
        new MqttLink(
            MqttLinkSettings.of(new LinkName("hub"), "127.0.0.1", port, "swarm"), new Random(7));
    links.add(link);
    link.start(new LinkHello(new NodeId(node), 1, Bytes.ofHex("7b7d")), recorder);
    await(TIMEOUT).until(() -> recorder.upCount() > 0);
    return link;
  }

  private static void send(MqttLink link, Channel channel, int bytes) {
    assertThat(link.offer(frame(channel, bytes))).isTrue();
  }

  private static Outgoing frame(Channel channel, int bytes) {
    return new Outgoing(channel, 0, Bytes.copyOf(new byte[bytes]));
  }
}
