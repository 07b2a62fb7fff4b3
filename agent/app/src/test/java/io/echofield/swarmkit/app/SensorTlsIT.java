package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.links.BrokerSlot;
import io.echofield.swarmkit.app.links.NodeBrokers;
import io.echofield.swarmkit.check.host.MqttSensor;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.fixtures.BrokerKeys;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.link.mqtt.DurableSubscriber;
import io.echofield.swarmkit.setting.BrokerAddress;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The connection that checks and sources make to a sensor's broker with TLS. */
@Needs.Mosquitto
class SensorTlsIT {
  @TempDir Path folder;

  @Test
  void onlyATrustedBrokerIsUsed() {
    BrokerKeys keys = BrokerKeys.generate(folder, "broker", "ip:127.0.0.1");
    try (Mosquitto broker = Mosquitto.start(folder, keys.mosquittoConfig());
        DurableSubscriber trusting = subscribe(broker.port() + "?ca_file=" + keys.certificate());
        DurableSubscriber doubting = subscribe(String.valueOf(broker.port()))) {
      await().until(() -> trusting.failure().isEmpty());
      await().untilAsserted(() -> assertThat(doubting.failure().orElse("")).contains("ca_file"));
    }
  }

  private DurableSubscriber subscribe(String portAndOptions) {
    Settings settings =
        new SettingsFixture(folder)
            .file(
                "health: {checks: {mqtt: {tank: {topic: a, broker: 'mqtts://127.0.0.1:"
                    + portAndOptions
                    + "'}}}}")
            .settings(AgentFlags.none());
    Optional<BrokerAddress> address = MqttSensor.sources(settings.checks().named()).get(0).broker();
    return DurableSubscriber.start(
        new NodeBrokers(settings, new BrokerSlot())
            .clientSettings(address, new LinkName("sensors"))
            .join(),
        "reader",
        List.of("a"),
        List.of(),
        () -> 0,
        () -> {});
  }
}
