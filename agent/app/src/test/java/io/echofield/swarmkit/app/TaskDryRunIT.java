package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The call {@code task.check} answers as {@code task.add} would, and adds nothing. */
@Needs.Nothing
class TaskDryRunIT {
  @TempDir Path folder;

  @Test
  void aDryRunRefusesTheSameTasksAsAddingAndAddsNothing() throws Exception {
    Map<String, Object> text = Map.of("text", "x");
    Map<String, Object> five = Map.of("a", "1", "b", "2", "c", "3", "d", "4", "e", "5");
    List<Map<String, Object>> wrong =
        List.of(
            Map.of("action", "notify", "check", true),
            Map.of("action", "Not Legal"),
            Map.of("action", "notify", "params", text, "on", "nobody"),
            Map.of("action", "notify", "params", text, "after", "0123"),
            Map.of("action", "notify", "params", text, "labels", five),
            Map.of("action", "notify", "params", text, "any", true, "exclusive", true));
    try (Agent agent = TestAgents.start(folder, "base", "file:" + folder.resolve("shared"))) {
      for (Map<String, Object> task : wrong) {
        ApiAnswer checked = agent.api().call("task.check", task);
        ApiAnswer added = agent.api().call("task.add", task);
        assertThat(checked.exit()).as("%s", task).isNotEqualTo(Exit.OK).isEqualTo(added.exit());
        assertThat(checked.text("error")).isEqualTo(added.text("error"));
      }
      Map<String, Object> right = Map.of("action", "notify", "params", text, "check", true);
      assertThat(ok(agent, "task.check", right).document()).doesNotContainKey("id");
      assertThat(ok(agent, "task.list", Map.of()).rows("tasks")).isEmpty();
      assertThat(ok(agent, "task.add", right).document()).containsKey("id");
    }
  }
}
