package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.eclipse.paho.client.mqttv3.MqttClient;
import org.eclipse.paho.client.mqttv3.MqttException;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody on a foreign broker records everything that a closed swarm says, and says it again. */
@Needs.Mosquitto
class ReplayIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final int TIMES = 10;
  private static final long SEED = 15;

  @TempDir Path folder;

  private record Heard(String topic, Bytes payload) {}

  @Test
  void replayedTrafficChangesNothingAndRunsNothing() throws Exception {
    List<Heard> traffic = Collections.synchronizedList(new ArrayList<>());
    try (Mosquitto broker = Mosquitto.start(folder, "allow_anonymous true")) {
      String link = "mqtt://127.0.0.1:" + broker.port();
      MqttClient ear = client(broker);
      ear.subscribe(
          "#",
          0,
          (topic, message) -> traffic.add(new Heard(topic, Bytes.copyOf(message.getPayload()))));
      try (Agent base = TestAgents.start(folder, "base", link);
          Agent van = TestAgents.start(folder, "van", link)) {
        ok(base, "swarm.create", Map.of("title", "North Sea"));
        ok(van, "join", Map.of("code", ok(base, "swarm.invite", Map.of()).text("code")));
        for (String text : List.of("first", "second", "third")) {
          ok(base, "task.add", notifyVan(text));
        }
        await(TIMEOUT).until(() -> done(base) == 3 && done(van) == 3);
        await(TIMEOUT).until(() -> ledger(van).equals(ledger(base)));
      }
      List<String> notes = Files.readAllLines(folder.resolve("van/notifications.log"), UTF_8);
      assertThat(notes).hasSize(3);
      assertThat(traffic).hasSizeGreaterThan(20);

      try (Agent base = TestAgents.start(folder, "base", link);
          Agent van = TestAgents.start(folder, "van", link)) {
        await(TIMEOUT).until(() -> ledger(van).equals(ledger(base)));
        List<Map<String, Object>> tasks = ok(base, "task.list", Map.of()).rows("tasks");
        List<Heard> again = new ArrayList<>(traffic);
        Random random = new Random(SEED);
        for (int time = 0; time < TIMES; time++) {
          Collections.shuffle(again, random);
          for (Heard heard : again) {
            ear.publish(heard.topic(), heard.payload().toArray(), 0, false);
          }
        }
        // Each has taken all of it once it has taken what came last.
        ok(van, "task.add", notifyVan("after"));
        await(TIMEOUT).until(() -> done(base) == 4 && done(van) == 4);

        assertThat(Files.readAllLines(folder.resolve("van/notifications.log"), UTF_8))
            .hasSize(4)
            .startsWith(notes.toArray(String[]::new));
        for (Agent agent : List.of(base, van)) {
          assertThat(ok(agent, "task.list", Map.of()).rows("tasks")).containsAll(tasks);
        }
        assertThat(ok(base, "swarm.members", Map.of()).rows("members")).hasSize(2);
      }
      ear.disconnectForcibly(0, 0, false);
      ear.close(true);
    }
  }

  private static Map<String, Object> notifyVan(String text) {
    return Map.of("action", "notify", "on", "van", "params", Map.of("text", text));
  }

  private static MqttClient client(Mosquitto broker) throws MqttException {
    MqttClient client =
        new MqttClient("tcp://127.0.0.1:" + broker.port(), "ear", new MemoryPersistence());
    client.connect();
    return client;
  }

  private static long done(Agent agent) {
    return ok(agent, "task.list", Map.of("hide_internal", true)).rows("tasks").stream()
        .filter(row -> row.get("status").equals("done"))
        .count();
  }

  private static String ledger(Agent agent) {
    return ok(agent, "ledger.hash", Map.of()).text("ledger");
  }
}
