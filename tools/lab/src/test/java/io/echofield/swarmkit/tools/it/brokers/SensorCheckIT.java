package io.echofield.swarmkit.tools.it.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shared {@code mqtt} checks read the embedded broker and a Mosquitto, and the base sees the
 * values.
 */
@Needs.Mosquitto
class SensorCheckIT {
  private static final String SHARED =
      """
      health:
        interval: 1s
        checks:
          mqtt:
            tank: sensors/tank within 10m
            cellar: {topic: z/cellar, field: t, within: 1h, critical: above 8, broker: "mqtt://127.0.0.1:%s"}
      remediation:
        rules: [{when: tank < 10, do: {notify: the tank is low}}]
      """;

  @TempDir Path folder;

  @Test
  void valuesReachRulesAndTheBase() throws Exception {
    int port = FreePort.find();
    try (FieldBroker other =
            FieldBroker.mosquitto(Files.createDirectory(folder.resolve("mosquitto")));
        OrderedFleet fleet = new OrderedFleet(folder, 1, "")) {
      publish("-p " + other.port() + " -r -t z/cellar -m {\"t\":3}");
      fleet.join("van", "accept: {scripts: true}\n");
      Files.writeString(
          fleet.file("van", "config.yaml"),
          "broker: {enabled: true, port: " + port + "}\n",
          StandardOpenOption.APPEND);
      fleet.awaitAll();
      String password =
          fleet
              .agent("van")
              .api()
              .call("broker.account.add", Map.of("name", "tank", "write", List.of("sensors/#")))
              .orRefuse()
              .text("password");
      Path shared =
          Files.writeString(folder.resolve("shared.yaml"), SHARED.formatted(other.port()));
      assertThat(fleet.type("config share " + shared + " --on van --yes").exit()).isZero();
      awaitOutput(fleet, "van", "health show", "no new message on sensors/tank", "retained");

      publish("-p " + port + " -u tank -P " + password + " -t sensors/tank -m 7.25");
      publish("-p " + other.port() + " -r -t z/cellar -m {\"t\":9.125}");
      awaitOutput(
          fleet, "base", "node list --readings", "TANK", "7.25", "CELLAR", "9.125", "critical");
      awaitOutput(fleet, "base", "task list", "notify");
      assertThat(fleet.ask("metrics", Map.of()).text("text"))
          .contains("echofield_peer_reading{peer=\"van\",reading=\"tank\"} 7.25");

      Files.writeString(shared, SHARED.formatted(other.port()).replace("above 8", "above 5"));
      assertThat(fleet.type("config share " + shared + " --on van --yes").exit()).isZero();
      awaitOutput(fleet, "van", "health show", "critical above 5", "7.25", "9.125");
    }
  }

  private static void awaitOutput(
      OrderedFleet fleet, String machine, String command, String... parts) {
    Waits.await(command, OrderedFleet.TIMEOUT)
        .untilAsserted(
            () -> assertThat(fleet.type(machine, command, Optional.empty()).out()).contains(parts));
  }

  private static void publish(String options) throws Exception {
    Process client =
        new ProcessBuilder(("mosquitto_pub -h 127.0.0.1 -q 1 " + options).split(" ", -1)).start();
    try {
      assertThat(Waits.awaitExit(client, OrderedFleet.TIMEOUT)).isTrue();
      assertThat(client.exitValue()).isZero();
    } finally {
      client.destroy();
    }
  }
}
