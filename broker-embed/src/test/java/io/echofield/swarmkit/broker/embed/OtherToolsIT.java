package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eclipse.paho.client.mqttv3.MqttClient;
import org.eclipse.paho.client.mqttv3.MqttConnectOptions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests programs that are not nodes, with their default settings: a mosquitto bridge, and clients
 * without an ID or keep-alive.
 */
@Needs.Mosquitto
class OtherToolsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @TempDir static Path folder;
  private static BrokerClients fleet;
  private static InProcessBroker broker;
  private static BrokerEndpoints endpoints;

  @BeforeAll
  static void start() throws Exception {
    fleet = new BrokerClients(folder);
    broker =
        new InProcessBroker(
            fleet.settings(
                BrokerClients.with(
                    BrokerClients.members("base"),
                    List.of(),
                    List.of(
                        BrokerClients.tool("bridge", List.of("swarm/#"), List.of("site/#")),
                        BrokerClients.tool(
                            "home", List.of("swarm/#", "site/#"), List.of("home/#"))))));
    endpoints = broker.start(state -> {});
  }

  @AfterAll
  static void stop() {
    broker.stop();
  }

  /** The configuration from docs/integrations.md; older brokers use 3.1.1 by default. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "bridge_protocol_version mqttv50",
        "bridge_protocol_version mqttv311\ntry_private false"
      })
  void aMosquittoBridgeReadsTheSwarmAndWritesOutsideIt(String protocol) throws Exception {
    int port = FreePort.find();
    Path authority =
        Files.writeString(folder.resolve("authority.pem"), fleet.certificate().authorityPem());
    Path settings =
        Files.writeString(
            folder.resolve("bridge.conf"),
            Texts.format(
                """
                user root
                listener %d 127.0.0.1
                allow_anonymous true
                connection swarm
                address 127.0.0.1:%d
                %s
                notifications false
                bridge_cafile %s
                remote_username bridge
                remote_password %s
                topic swarm/# in 0
                topic site/# out 1
                """,
                port,
                endpoints.tlsPort().orElseThrow(),
                protocol,
                authority,
                BrokerClients.toolPassword("bridge")));
    Process bridge =
        new ProcessBuilder("mosquitto", "-c", settings.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("bridge.log").toFile())
            .start();
    try (Client base = Client.node(endpoints.port(), "base");
        Client home =
            Client.connect(
                endpoints.port(),
                "",
                "home",
                BrokerClients.toolPassword("home"),
                Optional.empty())) {
      assertThat(home.subscribe("site/#")).isEqualTo(1);
      assertThat(base.publish("swarm/health/base", "ok", true)).isZero();
      await(TIMEOUT).until(() -> Swarm.listens(port));
      Tool read = Tool.run("mosquitto_sub", port, "-t", "swarm/#", "-C", "1");
      assertThat(read.output()).as(Files.readString(folder.resolve("bridge.log"))).isEqualTo("ok");
      Tool.run("mosquitto_pub", port, "-t", "site/x", "-q", "1", "-m", protocol);
      await(TIMEOUT).until(() -> home.received().toString().contains(protocol));
    } finally {
      bridge.destroy();
      bridge.waitFor();
    }
  }

  @Test
  void manyToolsWithoutAnIdOrKeepAliveStayConnected() throws Exception {
    MqttConnectOptions options = new MqttConnectOptions();
    options.setMqttVersion(MqttConnectOptions.MQTT_VERSION_3_1_1);
    options.setUserName("home");
    options.setPassword(BrokerClients.toolPassword("home").toCharArray());
    options.setKeepAliveInterval(0);
    try (MqttClient first = new MqttClient("tcp://127.0.0.1:" + endpoints.port(), "", null);
        MqttClient second = new MqttClient("tcp://127.0.0.1:" + endpoints.port(), "", null)) {
      first.connect(options);
      second.connect(options);
      first.publish("home/x", new byte[1], 1, false);
      second.publish("home/x", new byte[1], 1, false);
      assertThat(first.isConnected()).isTrue();
      first.disconnect();
      second.disconnect();
    }
  }
}
