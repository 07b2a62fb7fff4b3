package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The task list as clients of an agent read it. */
@Needs.Nothing
class TaskListIT {
  @TempDir Path folder;

  private Agent agent;

  @Test
  void openTasksComeFirstThenTheNewestAndFiltersApply() throws Exception {
    try (Agent started = TestAgents.start(folder, "base", "file:" + folder.resolve("shared"))) {
      agent = started;
      String first = add("notify", "site");
      String second = add("reboot", "site");
      String third = add("notify", "node");
      String fourth = add("notify", "site");
      ok(agent, "task.cancel", Map.of("id", third));
      ok(agent, "task.cancel", Map.of("id", second));

      assertThat(list(Map.of())).containsExactly(fourth, first, third, second);
      assertThat(list(Map.of("limit", 1))).containsExactly(fourth, first, third, second);
      assertThat(list(Map.of("status", "cancelled"))).containsExactly(third, second);
      assertThat(list(Map.of("action", "reboot"))).containsExactly(second);
      assertThat(list(Map.of("node", "away"))).containsExactly(third);
      assertThat(list(Map.of("node", "away", "status", "open"))).isEmpty();
      assertThat(list(Map.of("node", "base"))).isEmpty();
      assertThat(error(Map.of("node", "bse"))).startsWith("there is no node \"bse\"");
      assertThat(error(Map.of("after", "x"))).isNotEmpty();
      assertThat(error(Map.of("status", "lost"))).startsWith("unknown status \"lost\"");
    }
  }

  @Test
  void wordsAreFoundInActionsParametersNodesAndIds() throws Exception {
    try (Agent started = TestAgents.start(folder, "base", "file:" + folder.resolve("shared"))) {
      agent = started;
      String pump = add("notify", Map.of("text", "Check the PUMP of barn-3"));
      String fan = add("notify", Map.of("text", "check the fan"));
      String reboot = add("reboot", Map.of());
      assertThat(list(Map.of("search", "pump"))).containsExactly(pump);
      assertThat(list(Map.of("search", "Check the"))).containsExactly(fan, pump);
      assertThat(list(Map.of("search", "check the", "limit", 1))).containsExactly(fan, pump);
      assertThat(list(Map.of("search", "reb"))).containsExactly(reboot);
      assertThat(list(Map.of("search", "site=away fan"))).containsExactly(fan);
      assertThat(list(Map.of("search", "base"))).as("who added it").hasSize(3);
      assertThat(list(Map.of("search", fan.substring(0, 6)))).containsExactly(fan);
      assertThat(list(Map.of("search", fan.toUpperCase(Locale.ROOT)))).containsExactly(fan);
      assertThat(list(Map.of("search", "pump", "action", "reboot"))).isEmpty();
      assertThat(list(Map.of("search", "nothing"))).isEmpty();
      assertThat(list(Map.of("search", " "))).hasSize(3);

      ok(agent, "task.cancel", Map.of("id", fan));
      assertThat(list(Map.of("search", "check"))).containsExactly(pump, fan);
      assertThat(list(Map.of("search", "check", "status", "open"))).containsExactly(pump);
      assertThat(ok(agent, "task.list", Map.of("search", "pump")).document().get("counts"))
          .isEqualTo(
              Map.of(
                  "open",
                  2L,
                  "claimed",
                  0L,
                  "running",
                  0L,
                  "failed",
                  0L,
                  "done",
                  0L,
                  "cancelled",
                  1L,
                  "given_up",
                  0L,
                  "expired",
                  0L,
                  "blocked",
                  0L,
                  "under_way",
                  2L));
    }
  }

  @Test
  void internalTasksAreHiddenBeforeLimitsAndCountsApply() throws Exception {
    try (Agent started = TestAgents.start(folder, "base", "file:" + folder.resolve("shared"))) {
      agent = started;
      String script = record("swarm-update", Map.of());
      String stays = record("swarm-presence", Map.of("is", "stays"));
      String sends = record("swarm-notices", Map.of("sends", "no"));

      ApiAnswer hidden = ok(agent, "task.list", Map.of("hide_internal", true, "limit", 1));
      assertThat(hidden.rows("tasks")).extracting(row -> row.get("id")).containsExactly(script);
      assertThat(hidden.document()).doesNotContainKey("next");
      assertThat(hidden.text("counts", "done")).isEqualTo("1");
      assertThat(list(Map.of("hide_internal", true, "search", "swarm"))).containsExactly(script);
      assertThat(list(Map.of("hide_internal", true, "node", "base"))).containsExactly(script);

      ApiAnswer all = ok(agent, "task.list", Map.of());
      assertThat(list(Map.of())).containsExactly(sends, stays, script);
      assertThat(all.text("counts", "done")).isEqualTo("3");
      assertThat(all.rows("tasks").get(0))
          .containsEntry("parameters", Map.of("sends", "no"))
          .containsEntry("summary", "base sends no alerts");
      assertThat(all.rows("tasks").get(2)).doesNotContainKey("summary");
    }
  }

  private String record(String action, Map<String, String> parameters) {
    Command record = new Command.RecordTask(new ActionName(action), new TreeMap<>(parameters));
    Reply.Result result = agent.node().driver().command(record).join();
    return ((Reply.Accepted) result).task().orElseThrow().toString();
  }

  /** The node that the last one is for may come back. */
  @Test
  void expiredAndBlockedTasksDoNotCountAsUnderWay() throws Exception {
    try (Agent started = TestAgents.start(folder, "base", "file:" + folder.resolve("shared"))) {
      agent = started;
      Map<String, Object> away = Map.of("site", "away");
      ok(agent, "task.add", Map.of("action", "reboot", "labels", away, "expires_s", 1L));
      String cancelled = add("reboot", "site");
      ok(agent, "task.cancel", Map.of("id", cancelled));
      ok(agent, "task.add", Map.of("action", "notify", "labels", away, "after", cancelled));
      add("notify", Map.of("text", "check the pump"));
      await(Duration.ofSeconds(20))
          .untilAsserted(() -> {
            for (String call : List.of("task.list", "overview")) {
              String counts = call.equals("overview") ? "tasks" : "counts";
              ApiAnswer answer = ok(agent, call, Map.of());
              assertThat(answer.text(counts, "open")).as(call).isEqualTo("3");
              assertThat(answer.text(counts, "expired")).as(call).isEqualTo("1");
              assertThat(answer.text(counts, "blocked")).as(call).isEqualTo("1");
              assertThat(answer.text(counts, "under_way")).as(call).isEqualTo("1");
            }
          });
      assertThat(ok(agent, "task.list", Map.of()).rows("tasks").get(0))
          .containsEntry("parameters", Map.of("text", "check the pump"));
    }
  }

  private String add(String action, Map<String, Object> parameters) {
    Map<String, Object> task =
        Map.of("action", action, "labels", Map.of("site", "away"), "params", parameters);
    return ok(agent, "task.add", task).text("id");
  }

  /** For any node with the label {@code away}, which none has: nobody begins it. */
  private String add(String action, String label) {
    Map<String, Object> labels = Map.of(label, "away");
    return ok(agent, "task.add", Map.of("action", action, "labels", labels)).text("id");
  }

  /** Ids on all pages. */
  private List<String> list(Map<String, Object> arguments) {
    List<String> ids = new ArrayList<>();
    Map<String, Object> page = new HashMap<>(arguments);
    do {
      ApiAnswer answer = ok(agent, "task.list", page);
      answer.rows("tasks").forEach(row -> ids.add((String) row.get("id")));
      page.put("after", answer.document().get("next"));
    } while (page.get("after") != null);
    return ids;
  }

  private String error(Map<String, Object> arguments) {
    return String.valueOf(agent.api().call("task.list", arguments).document().get("error"));
  }
}
