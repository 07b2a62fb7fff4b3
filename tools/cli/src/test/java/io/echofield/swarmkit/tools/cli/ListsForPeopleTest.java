package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tables hide internal tasks and word what is stored; JSON has both as they are. */
class ListsForPeopleTest {
  private static final String PRESENCE =
      """
      {"id":"aaaa0000","action":"swarm-presence","status":"done","summary":"van keeps running",
       "parameters":{"is":"stays","machine":"0a0b0c0d0e0f"}}
      """;
  private static final String TASKS =
      """
      {"counts":{},"tasks":[%s,
       {"id":"bbbb0000","action":"swarm-update","status":"failed",
        "reason":"swarm-update: it did not help: nginx_up 0, no process"},
       {"id":"cccc0000","action":"notify","status":"open","code":"task-expired",
        "why":"It expired at 2026-11-23T07:59:09.123Z."}]}
      """
          .formatted(PRESENCE);

  private final ScriptedAgent agent = new ScriptedAgent();

  @Test
  void aTableAsksForNoInternalTasksAndWordsTheOthers() throws IOException {
    assertThat(agent.answers("task.list", TASKS).run("task", "list")).isZero();
    assertThat(agent.asked).singleElement().asString().contains("hide_internal=true");
    assertThat(agent.out())
        .contains("swarm-update", "nginx is down, no process", "2026-11-23 07:59:09Z");
  }

  @Test
  void internalTasksAreShownOnRequestAndInJson() throws IOException {
    agent.answers("task.list", TASKS);
    for (String words : List.of("task list --all", "task list --action swarm-presence")) {
      assertThat(agent.run(words.split(" "))).isZero();
      assertThat(agent.out()).contains("van keeps running").doesNotContain("stays");
    }
    for (String format : List.of("json", "jsonl")) {
      assertThat(agent.run("task", "list", "-o", format)).isZero();
      assertThat(agent.out()).contains("\"is\":\"stays\"", "nginx_up 0");
    }
    assertThat(agent.asked).hasSize(4).noneMatch(call -> call.contains("hide_internal"));
  }

  @Test
  void aLimitDoesNotCountTheHiddenFetchesOfOutput() {
    ScriptedAgent paging =
        new ScriptedAgent() {
          @Override
          public ApiAnswer call(String command, Map<String, Object> arguments) {
            int at = (Integer) arguments.getOrDefault("after", 0);
            String action = at < 3 ? TransferKind.OUTPUT.action().text() : "notify";
            Map<String, Object> row =
                Map.of(
                    "id",
                    "id" + at,
                    "action",
                    action,
                    "status",
                    "done",
                    "parameters",
                    Map.of(Transfer.TASK, "a"));
            return new ApiAnswer(Exit.OK, Map.of("tasks", List.of(row), "next", at + 1));
          }
        };
    assertThat(paging.run("task", "list", "--limit", "2")).isZero();
    assertThat(paging.out().lines().map(line -> line.split(" ", 2)[0]))
        .containsExactly("ID", "id3", "id4", "more:");
  }

  @Test
  void theCheckCountsNoInternalTasks() throws IOException {
    agent.answers("overview", "{\"tasks\":{\"done\":18}}");
    agent.answers("task.list", "{\"counts\":{\"done\":7}}");
    assertThat(agent.run("check", "tasks")).isZero();
    assertThat(agent.asked).last().asString().contains("hide_internal=true");
    assertThat(agent.out()).contains("done=7;");
  }

  @Test
  void anInternalTaskSaysWhatItMeans() throws IOException {
    agent.answers("task.show", "{\"task\":" + PRESENCE + "}");
    assertThat(agent.run("task", "show", "aaaa")).isZero();
    assertThat(agent.out()).contains("van keeps running").doesNotContain("stays", "0a0b0c0d0e0f");
  }

  @Test
  void aServiceIsUpOrDown() throws IOException {
    String down = "{\"name\":\"nginx_up\",\"value\":0,\"state\":\"critical\",\"rules\":[]}";
    agent.answers("health.show", "{\"state\":\"critical\",\"readings\":[" + down + "]}");
    agent.answers("why.health", "{\"state\":\"critical\",\"troubles\":[" + down + "]}");
    agent.run("health", "show");
    assertThat(agent.out()).containsPattern("nginx_up +down +critical");
    agent.run("why", "health");
    assertThat(agent.out()).contains("nginx is down, critical", "no rule covers nginx_up");
  }

  @Test
  void theLinkToTheOwnBrokerIsNoPlace() throws IOException {
    agent.answers(
        "overview",
        "{\"nodes\":[{\"node\":\"van\",\"state\":\"ok\",\"age_s\":3,\"link\":\"local\"}]}");
    agent.answers("health.show", "{\"node\":\"van\",\"state\":\"ok\"}");
    assertThat(agent.run("why", "node", "van")).isZero();
    assertThat(agent.out()).contains("Its last report came 3 s ago.");
  }
}
