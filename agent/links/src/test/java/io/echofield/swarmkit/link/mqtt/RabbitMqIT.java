package io.echofield.swarmkit.link.mqtt;

import static io.echofield.swarmkit.link.mqtt.ChangedSettings.withTls;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.fixtures.BrokerKeys;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.fixtures.RabbitMq;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.mqtt.BrokerProbe.Finding;
import io.echofield.swarmkit.link.mqtt.BrokerProbe.Verdict;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RabbitMQ 3.10 closes the connection on MQTT 5 and ignores wildcards for retained messages. */
@Needs.RabbitMq
class RabbitMqIT {
  private static final Duration SOON = Duration.ofSeconds(15);

  @Test
  void linksWorkAndTheBrokerTestPasses(@TempDir Path folder)
      throws IOException, InterruptedException {
    BrokerKeys keys = BrokerKeys.generate(folder, "broker", "ip:127.0.0.1");
    int tlsPort = FreePort.find();
    try (RabbitMq broker =
        RabbitMq.start(
            folder,
            "mqtt.listeners.ssl.1 = 127.0.0.1:" + tlsPort,
            "ssl_options.certfile = " + keys.certificate(),
            "ssl_options.keyfile = " + keys.key(),
            "ssl_options.cacertfile = " + keys.certificate(),
            "ssl_options.verify = verify_peer", // asks for a certificate and needs none
            "ssl_options.fail_if_no_peer_cert = false")) {
      MqttLinkSettings settings =
          MqttLinkSettings.of(new LinkName("rabbit"), "127.0.0.1", broker.port(), "swarm");
      List<Finding> findings = BrokerProbe.run(settings, new NodeId("test-1"));
      assertThat(findings).noneMatch(finding -> finding.verdict() == Verdict.BAD);
      assertThat(findings.get(0).found()).startsWith("MQTT 3.1.1, in ");
      assertThat(findings)
          .filteredOn(finding -> finding.subject().equals("retained messages"))
          .extracting(Finding::found)
          .containsExactly("kept, but not delivered to wildcard subscriptions");

      MqttLinkSettings encrypted =
          withTls(
              MqttLinkSettings.of(new LinkName("tls"), "127.0.0.1", tlsPort, "swarm"),
              Tls.pinned(keys.pin()));
      assertThat(BrokerProbe.run(encrypted, new NodeId("test-2")).get(0).found())
          .startsWith("MQTT 3.1.1, encrypted, in ");

      MqttLink a = start("a", settings, new LinkRecorder());
      LinkRecorder heard = new LinkRecorder();
      MqttLink b = start("b", settings, heard);
      try {
        await(SOON)
            .until(() -> {
              beacon(a, "01");
              beacon(b, "0b");
              return b.status().state() == State.UP
                  && heard.payloads(Channel.BEACON).contains(Bytes.ofHex("01"));
            });
        b.suspend();
        await(SOON).until(() -> b.status().state() != State.UP);
        beacon(a, "02");
        await(SOON).until(() -> a.status().sentFrames() > 1);
        b.resume();
        await(SOON).until(() -> heard.payloads(Channel.BEACON).contains(Bytes.ofHex("02")));
      } finally {
        a.stop(0);
        b.stop(0);
      }
    }
  }

  private static MqttLink start(String node, MqttLinkSettings settings, LinkRecorder events) {
    MqttLink link = new MqttLink(settings, new Random(7));
    link.start(new LinkHello(new NodeId(node), 17, Bytes.ofHex("7b7d")), events);
    return link;
  }

  private static void beacon(MqttLink link, String payload) {
    assertThat(link.offer(new Outgoing(Channel.BEACON, 0, Bytes.ofHex(payload)))).isTrue();
  }
}
