package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.testing.Needs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node tells Home Assistant of all nodes at a broker, as a real mosquitto passes it on. */
@Needs.Mosquitto
class HomeAssistantIT {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final String DEVICES = "homeassistant/device/+/config";

  @TempDir Path folder;

  @Test
  void allNodesAreDevicesUntilTheyAreForgotten() throws Exception {
    try (Mosquitto broker = Mosquitto.start(folder);
        Agent base = start("base", broker, true)) {
      try (Agent van = start("van", broker, false)) {
        await(SOON).until(() -> !state(van, "base").isEmpty());
        await(SOON).until(() -> retained(broker).size() == 2);
        assertThat(retained(broker)).containsExactly(device("base"), device("van"));

        Process again =
            broker.client("mosquitto_sub", "-R", "-t", DEVICES, "-C", "3", "-F", "%t", "-W", "30");
        await(SOON)
            .until(() -> {
              say(broker, "homeassistant/status", "online");
              return !again.isAlive();
            });
        assertThat(output(again).lines()).contains(device("base"), device("van"));
      }
      await(SOON).until(() -> state(base, "van").equals("offline"));
      assertThat(retained(broker)).hasSize(2);
      TestAgents.ok(base, "node.forget", Map.of("node", "van"));
      await(SOON).until(() -> retained(broker).equals(List.of(device("base"))));
    }
  }

  private static String device(String node) {
    return "homeassistant/device/echofield_swarm_" + node + "/config";
  }

  private static String state(Agent agent, String peer) {
    return agent.api().call("node.list", Map.of()).rows("nodes").stream()
        .filter(row -> peer.equals(row.get("node")))
        .map(row -> String.valueOf(row.get("state")))
        .findFirst()
        .orElse("");
  }

  private static void say(Mosquitto broker, String topic, String text) throws Exception {
    assertThat(broker.client("mosquitto_pub", "-t", topic, "-m", text).waitFor()).isZero();
  }

  private static List<String> retained(Mosquitto broker) throws Exception {
    Process all =
        broker.client("mosquitto_sub", "--retained-only", "-t", DEVICES, "-F", "%t", "-W", "1");
    return output(all).lines().filter(topic -> !topic.contains("-problems_")).sorted().toList();
  }

  private static String output(Process process) throws Exception {
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private Agent start(String name, Mosquitto broker, boolean discovery) throws Exception {
    Path file = folder.resolve(name + ".yaml");

    Files.writeString(
        file,
        """
        links: [{name: mast, mqtt: "mqtt://127.0.0.1:%s"}]
        homeassistant: {discovery: %s}
        """
            .formatted(broker.port(), discovery));
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.CONFIG, file.toString())
            .with(Flag.NODE_ID, name)
            .with(Flag.DATA_DIR, folder.resolve(name).toString())
            .with(Flag.HEALTH_INTERVAL, "1s")
            .with(Flag.SYNC_INTERVAL, "500ms");
    Surroundings here =
        new Surroundings(
            Map.of(), folder, folder.resolve("home"), "host", folder.resolve("none.yaml"));
    Settings settings = new SettingsLoader(here).load(flags).orElseThrow();
    return Agent.start(settings, RunningAgents.of(here), Optional.empty());
  }
}
