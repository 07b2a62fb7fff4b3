package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is said to be known on one node is known on the other, until the problem is over. */
@Needs.Time
class KnownProblemsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @TempDir Path folder;

  @Test
  void aProblemThatEndsAndReturnsNeedsAPersonAgain() throws Exception {
    String link = "file:" + folder.resolve("drop");
    try (Agent base = TestAgents.start(folder, "base", link);
        Agent van = TestAgents.start(folder, "van", link)) {
      String until = Instant.now().plus(Duration.ofDays(2)).toString();
      TestAgents.ok(van, "agent.pause", Map.of());
      await(TIMEOUT).until(() -> who(base).equals(List.of("on-site")));
      ApiAnswer other = base.api().call("ack", Map.of("node", "van", "about", "x", "until", until));
      assertThat(other.exit()).isEqualTo(Exit.FAILED);

      TestAgents.ok(base, "ack", Map.of("node", "van", "about", "paused", "until", until));
      assertThat(who(base)).containsExactly("nobody");
      await(TIMEOUT).until(() -> who(van).equals(List.of("nobody")));

      TestAgents.ok(van, "agent.resume", Map.of());
      await("van takes the record back", TIMEOUT).until(() -> records(base) == 2);
      TestAgents.ok(van, "agent.pause", Map.of());
      assertThat(who(van)).containsExactly("you");
      await(TIMEOUT).until(() -> who(base).equals(List.of("on-site")));
    }
  }

  private static List<Object> who(Agent agent) {
    return TestAgents.ok(agent, "overview", Map.of()).rows("problems").stream()
        .filter(row -> row.get("code").equals("paused"))
        .map(row -> row.get("who"))
        .toList();
  }

  private static long records(Agent agent) {
    return TestAgents.ok(agent, "task.list", Map.of()).rows("tasks").stream()
        .filter(task -> String.valueOf(task.get("parameters")).contains("is=known"))
        .count();
  }
}
