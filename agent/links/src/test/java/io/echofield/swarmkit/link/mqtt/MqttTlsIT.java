package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.link.mqtt.ChangedSettings.withTimes;
import static io.echofield.swarmkit.link.mqtt.ChangedSettings.withTls;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.fixtures.BrokerKeys;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests links over TLS with a real Mosquitto. */
@Needs.Mosquitto
class MqttTlsIT {
  private static final Duration SOON = Duration.ofSeconds(15);
  private static final NodeId NODE = new NodeId("node-a");

  @TempDir Path folder;

  private final List<MqttLink> links = new ArrayList<>();
  private final AtomicInteger passwords = new AtomicInteger();

  @AfterEach
  void stopLinks() {
    links.forEach(link -> link.stop(0));
  }

  @Test
  void aPinnedKeyIsEnoughWhateverNamesAndDatesSay() {
    BrokerKeys keys =
        BrokerKeys.generate(
            folder, "old", "dns:elsewhere", "-startdate", "2001/01/01 00:00:00", "-validity", "9");
    try (Mosquitto broker = Mosquitto.start(folder, keys.mosquittoConfig())) {
      MqttLink link = start("127.0.0.1", broker.port(), Tls.pinned(keys.pin()));
      awaitUp(link);
      assertThat(passwords).hasPositiveValue();
      assertThat(link.status().address()).isEqualTo("mqtts://127.0.0.1:" + broker.port());
      assertThat(link.offer(new Outgoing(Channel.DELTA, 0, Bytes.ofHex("2a")))).isTrue();
      await(SOON).until(() -> link.status().sentFrames() == 2);
    }
  }

  @Test
  void anotherKeyGetsNoPassword() {
    BrokerKeys keys = BrokerKeys.generate(folder, "broker", "ip:127.0.0.1");
    try (Mosquitto broker = Mosquitto.start(folder, keys.mosquittoConfig())) {
      Bytes other = Bytes.copyOf(new byte[32]);
      LinkStatus status = fault(start("127.0.0.1", broker.port(), Tls.pinned(other)));
      assertThat(status.reason())
          .isEqualTo(
              "the broker at 127.0.0.1:"
                  + broker.port()
                  + " has a key that does not match this link's pin");
      assertThat(status.next()).contains("new pin");
      assertThat(passwords).as("asked for after the key was checked only").hasValue(0);
    }
  }

  @Test
  void aBrokerWithACertificateIsKnownByItsAuthorityAndItsName() throws IOException {
    BrokerKeys keys = BrokerKeys.generate(folder, "broker", "dns:localhost");
    BrokerKeys other = BrokerKeys.generate(folder, "other", "dns:localhost");
    Path both = folder.resolve("both.pem");
    Files.writeString(
        both,
        "# two\n" + Files.readString(other.certificate()) + Files.readString(keys.certificate()));
    try (Mosquitto broker = Mosquitto.start(folder, keys.mosquittoConfig())) {
      awaitUp(start("localhost", broker.port(), Tls.authorities(both)));

      LinkStatus name = fault(start("127.0.0.1", broker.port(), Tls.authorities(both)));
      assertThat(name.reason()).endsWith("is for another host name");
      assertThat(name.next()).contains("use a host name listed in the certificate");

      LinkStatus stranger =
          fault(start("localhost", broker.port(), Tls.authorities(other.certificate())));
      assertThat(stranger.reason()).endsWith("from an authority that this link does not trust");
      assertThat(stranger.next()).contains("ca_file");

      LinkStatus system = fault(start("localhost", broker.port(), Tls.system()));
      assertThat(system.reason()).contains("authority");

      Files.writeString(both, "nothing");
      LinkStatus gone = fault(start("localhost", broker.port(), Tls.authorities(both)));
      assertThat(gone.reason()).contains(both + " holds no certificate");
    }
  }

  @Test
  void theWrongKindOfPortIsGuessed() {
    BrokerKeys keys = BrokerKeys.generate(folder, "broker", "ip:127.0.0.1");
    try (Mosquitto broker = Mosquitto.start(folder)) {
      LinkStatus status = fault(start("127.0.0.1", broker.port(), Tls.pinned(keys.pin())));
      assertThat(status.reason()).endsWith("does not answer with TLS");
      assertThat(status.next()).contains("this port may require mqtt://");
    }
    try (Mosquitto broker = Mosquitto.start(folder, keys.mosquittoConfig())) {
      LinkStatus status = fault(start(settings("127.0.0.1", broker.port())));
      assertThat(status.next()).contains("this port may require mqtts://");
    }
  }

  private MqttLink start(String host, int port, Tls tls) {
    return start(
        withTls(settings(host, port), tls)
            .withUser(
                "node-a",
                () -> {
                  passwords.incrementAndGet();
                  return "secret".toCharArray();
                }));
  }

  private MqttLink start(MqttLinkSettings settings) {
    MqttLink link = new MqttLink(settings, new Random(7));
    links.add(link);
    link.start(new LinkHello(NODE, 17, Bytes.ofHex("7b7d")), new LinkRecorder());
    assertThat(link.offer(new Outgoing(Channel.BEACON, 0, Bytes.ofHex("00")))).isTrue();
    return link;
  }

  private static MqttLinkSettings settings(String host, int port) {
    return withTimes(
        MqttLinkSettings.of(new LinkName("mast"), host, port, "swarm"),
        MqttLinkSettings.KEEP_ALIVE_MILLIS,
        50,
        400);
  }

  private static void awaitUp(MqttLink link) {
    await(SOON)
        .untilAsserted(() -> assertThat(link.status().state()).isEqualTo(LinkStatus.State.UP));
  }

  private static LinkStatus fault(MqttLink link) {
    await(SOON).until(() -> link.status().state() == LinkStatus.State.DOWN);
    return link.status();
  }
}
