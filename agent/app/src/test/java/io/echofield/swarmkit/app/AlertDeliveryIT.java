package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node tells people something over the brokers that it is linked to anyway. */
@Needs.Mosquitto
class AlertDeliveryIT {
  private static final Duration SOON = Duration.ofSeconds(20);

  @TempDir Path folder;

  @Test
  void aNoticeWaitsForItsBrokerAndReachesSubscribers() throws Exception {
    try (Mosquitto broker = Mosquitto.start(folder);
        Agent agent = start("{name: mast, mqtt: \"mqtt://127.0.0.1:" + broker.port() + "\"}")) {
      await(SOON).until(() -> links(agent).contains("state=up"));
      Process listener = listener(broker);
      assertThat(outcome(agent)).startsWith("done");
      assertThat(heard(listener))
          .startsWith("{\"text\":\"van: no water\",\"node\":\"van\",\"time\":\"20");

      broker.kill();
      await(SOON).until(() -> links(agent).contains("nothing listens"));
      assertThat(outcome(agent)).startsWith("done");
      assertThat(folder.resolve("van/notifications.log")).content().contains("no water");
      broker.restart();
      assertThat(heard(listener(broker))).startsWith("{\"text\":\"van: no water");
    }
  }

  private static Process listener(Mosquitto broker) {
    long before = subscriptions(broker);
    Process listener = broker.client("mosquitto_sub", "-t", "alarms/#", "-C", "1", "-W", "40");
    await(SOON).until(() -> subscriptions(broker) > before);
    return listener;
  }

  private static long subscriptions(Mosquitto broker) {
    return broker.log().lines().filter(line -> line.contains("alarms/# (QoS 0)")).count();
  }

  private static String heard(Process listener) throws IOException {
    return new String(listener.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void aNodeWithoutMqttSaysSo() throws Exception {
    try (Agent agent = start("{name: drop, files: drop}")) {
      assertThat(outcome(agent)).contains("no MQTT link for topic alarms/pump; add one");
    }
  }

  private static String links(Agent agent) {
    return TestAgents.ok(agent, "link.list", Map.of()).rows("links").toString();
  }

  /** How a task that sends a notice ends, and why. */
  private static String outcome(Agent agent) {
    String id = TestAgents.ok(agent, "task.add", Map.of("action", "tell")).text("id");
    await(SOON).until(() -> why(agent, id).text("status").matches("done|failed"));
    return why(agent, id).text("status") + ": " + why(agent, id).text("why");
  }

  private static ApiAnswer why(Agent agent, String id) {
    return TestAgents.ok(agent, "why.task", Map.of("id", id));
  }

  private Agent start(String link) throws Exception {
    String config =
        """
        links: [%s]
        remediation:
          actions:
            tell: {handler: notify, text: no water, topic: alarms/pump}
        """
            .formatted(link);
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.CONFIG, Files.writeString(folder.resolve("van.yaml"), config).toString())
            .with(Flag.NODE_ID, "van")
            .with(Flag.DATA_DIR, folder.resolve("van").toString());
    Surroundings here =
        new Surroundings(
            Map.of(), folder, folder.resolve("home"), "host", folder.resolve("none.yaml"));
    Settings settings = new SettingsLoader(here).load(flags).orElseThrow();
    return Agent.start(settings, RunningAgents.of(here), Optional.empty());
  }
}
