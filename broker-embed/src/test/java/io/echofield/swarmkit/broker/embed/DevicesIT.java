package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.broker.embed.BareClient.Received;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what firmware sends. The three named devices have the accounts of docs/sensors.md. */
@Needs.Time
@Gate
class DevicesIT {
  @TempDir static Path folder;
  private static ChildBroker broker;
  private static int port;

  @BeforeAll
  static void start() throws Exception {
    broker =
        new ChildBroker(
            new BrokerClients(folder)
                .settings(
                    BrokerClients.with(
                        BrokerClients.members("n1"),
                        List.of(),
                        List.of(
                            BrokerClients.tool("reader", List.of("#"), List.of()),
                            BrokerClients.tool("any", List.of(), List.of("t/+/allowed/#")),
                            BrokerClients.tool(
                                "shed", List.of("cmnd/#"), List.of("tele/shed/#", "stat/shed/#")),
                            BrokerClients.tool("well", List.of("well/#"), List.of("well/#")),
                            BrokerClients.tool(
                                "zigbee", List.of("zigbee2mqtt/#"), List.of("zigbee2mqtt/#"))))));
    port = broker.start(state -> {}).port();
  }

  @AfterAll
  static void stop() {
    broker.stop();
  }

  @ParameterizedTest(name = "protocol level {0}, QoS {1}")
  @CsvSource({"4,0,0,0", "4,1,0,0", "4,2,0,0", "5,0,0,0", "5,1,135,144", "5,2,135,144"})
  void nothingDeniedIsDeliveredOrRetainedAndTheDeviceStays(
      int level, int qos, int deniedCode, int longCode) throws Exception {
    String root = "t/" + level + qos;
    try (BareClient live = reader(root + "/#");
        BareClient device = new BareClient(port, level, "any", root, root + "/will")) {
      assertThat(device.publish(root + "/denied", 1, qos, true)).isEqualTo(deniedCode);
      assertThat(device.publish("$SYS/state", 1, qos, true)).isEqualTo(deniedCode);
      assertThat(device.publish(root + "/allowed/" + "x".repeat(128), 1, qos, true))
          .isEqualTo(longCode);
      assertThat(device.publish(root + "/allowed", 2, qos, true)).isZero();
      assertThat(live.receive()).isEqualTo(new Received(root + "/allowed", 2));

      // The same client ID ends the first connection, so that its will would be due.
      BareClient again = new BareClient(port, level, "any", root, root + "/allowed/will");
      try (BareClient late = reader(root + "/#")) {
        assertThat(late.receive().topic()).isEqualTo(root + "/allowed");
        again.close();
        assertThat(late.receive().topic()).isEqualTo(root + "/allowed/will");
        assertThat(live.receive().topic()).isEqualTo(root + "/allowed/will");
      }
    }
  }

  @ParameterizedTest(name = "protocol level {0}, QoS {1}, DISCONNECT {2}")
  @CsvSource({"4,0,true", "4,1,true", "5,0,true", "5,1,true", "4,0,false", "5,1,false"})
  void aModemThatSendsItsWholeConnectionAtOnceDelivers(int level, int qos, boolean disconnects)
      throws Exception {
    String topic = "t/modem" + level + qos + disconnects + "/allowed";
    try (BareClient reader = reader(topic)) {
      try (BareClient device = new BareClient(port, level)) {
        device.write(
            BareClient.join(
                device.connect("any", topic, ""),
                device.message(topic, 7, qos, false),
                disconnects ? BareClient.packet(0xe0) : new byte[0]));
      }
      assertThat(reader.receive()).isEqualTo(new Received(topic, 7));
    }
  }

  @Test
  void tasmotaDeliversAndItsOtherTopicsAreShown() throws Exception {
    try (BareClient reader = reader("tele/+/SENSOR");
        BareClient device = new BareClient(port, 4, "shed", "DVES_0A1B2C", "tele/shed/LWT")) {
      device.publish("tele/shed/LWT", 6, 0, true);
      device.publish("cmnd/shed/POWER", 0, 0, false);
      for (String name : List.of("shed", "tasmotas", "DVES_0A1B2C_fb")) {
        assertThat(device.subscribe("cmnd/" + name + "/#", 0)).isTrue();
      }
      device.publish("tasmota/discovery/0A1B2C/config", 700, 0, true);
      device.publish("tele/shed/SENSOR", 80, 0, false);

      assertThat(reader.receive().bytes()).isEqualTo(80);
      await()
          .untilAsserted(() ->
              assertThat(broker.droppedTopics("shed"))
                  .containsExactly("tasmota/discovery/0A1B2C/config", "cmnd/shed/POWER"));
    }
  }

  @Test
  void espHomeDeliversAlsoWithItsDiscoveryOn() throws Exception {
    try (BareClient reader = reader("well/+/+/state");
        BareClient device = new BareClient(port, 4, "well", "well-0a1b2c3d4e5f", "well/status")) {
      assertThat(device.subscribe("esphome/discover", 2)).isFalse();
      device.publish("esphome/discover/well", 200, 2, true);
      device.publish("well/status", 6, 0, true);
      device.publish("homeassistant/sensor/well/level/config", 400, 0, true);
      device.publish("well/sensor/level/state", 4, 0, true);

      assertThat(reader.receive().bytes()).isEqualTo(4);
    }
  }

  @Test
  void zigbee2MqttDeliversAMebibyteAndTheValuesBehindIt() throws Exception {
    try (BareClient device =
        new BareClient(port, 4, "zigbee", "mqttjs_1", "zigbee2mqtt/bridge/state")) {
      device.publish("zigbee2mqtt/bridge/state", 18, 1, true);
      assertThat(device.subscribe("zigbee2mqtt/#", 0)).isTrue();
      assertThat(device.receive().bytes()).isEqualTo(18);
      device.publish("zigbee2mqtt/bridge/devices", 1 << 20, 0, true);
      device.publish("zigbee2mqtt/bridge/definitions", 230_000, 0, true);
      device.publish("zigbee2mqtt/door", 30, 0, false);

      for (int bytes : List.of(1 << 20, 230_000, 30)) {
        assertThat(device.receive().bytes()).isEqualTo(bytes);
      }
    }
  }

  @Test
  void aNodeIsDisconnectedForALargeMessage() throws Exception {
    try (Client node = Client.node(port, "n1")) {
      node.send("swarm/health/n1", "x".repeat(BrokerLimits.PACKET_BYTES_MAX + 1));
      await().until(node::isLost);
    }
  }

  private static BareClient reader(String filter) throws IOException {
    BareClient reader = new BareClient(port, "reader", UUID.randomUUID().toString());
    assertThat(reader.subscribe(filter, 1)).isTrue();
    return reader;
  }
}
