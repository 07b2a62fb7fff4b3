package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs.Mosquitto
class DataUseIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir Path folder;

  @Test
  void aNodeRemembersAUsedUpBudgetAndStillSendsItsTasks() throws Exception {
    try (Mosquitto broker = Mosquitto.start(folder)) {
      String place = "mqtt://127.0.0.1:" + broker.port();
      try (Agent first = TestAgents.start(folder, "a", place + "?name=lte&metered=50MB a month")) {
        assertThat(traffic(first)).containsEntry("budget", 50_000_000L).containsEntry("slower", 1);
      }
      Path file = folder.resolve("a/traffic.json");
      Files.writeString(
          file,
          """
          {"lte":{"begun":"2026-12-01T00:00:00Z","slower":1,"days":{"%s":[60000000,60000000]}}}
          """
              .formatted(LocalDate.now(ZoneId.systemDefault())));
      try (Agent again = TestAgents.start(folder, "a", place + "?name=lte&metered=50MB a month");
          Agent other = TestAgents.start(folder, "b", place)) {
        await(TIMEOUT)
            .untilAsserted(() ->
                assertThat(traffic(again)).containsEntry("left", 0L).containsEntry("slower", 4));
        TestAgents.ok(
            again,
            "task.add",
            Map.of("action", "notify", "on", "a", "params", Map.of("text", "x")));
        await(TIMEOUT)
            .untilAsserted(() ->
                assertThat(TestAgents.ok(other, "task.list", Map.of()).rows("tasks")).hasSize(1));
      }
      assertThat(file).content().contains("\"slower\":4");
    }
  }

  private static Map<Object, Object> traffic(Agent agent) {
    return new HashMap<>(
        (Map<?, ?>)
            TestAgents.ok(agent, "link.list", Map.of()).rows("links").get(0).get("traffic"));
  }
}
