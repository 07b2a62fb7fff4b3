package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.testing.Needs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What is printed while a remote command has not started. */
@Needs.Time
class RunWaitTest {
  private static final String ID = "7c1e04b2".repeat(4);

  /** Reasons are printed from this answer on. */
  private static final int FIRST_PRINTED = 6;

  private final List<Row> states =
      List.of(
          waiting("target-absent", "It waits for hut, which is silent.", Map.of()),
          waiting("target-absent", "It waits for a van.", Map.of("carried", "yes")),
          waiting("target-not-started", "It waits for hut.", Map.of()),
          waiting("target-not-started", "It waits behind backup.", Map.of("job", "backup")));
  private int polls;
  private boolean isRestarting;

  private final ScriptedAgent agent =
      new ScriptedAgent() {
        @Override
        public ApiAnswer call(String command, Map<String, Object> arguments) {
          if (command.equals("node.list") && isRestarting) {
            isRestarting = false;
            return ApiAnswer.error(Exit.UNAVAILABLE, "the agent is not running", "");
          } else if (command.equals("node.list")) {
            Row hut = new Row().with("node", "hut").with("state", step() < 2 ? "silent" : "ok");
            return new Row().with("nodes", List.of(hut)).ok();
          }
          polls++;
          return step() < states.size() ? states.get(step()).ok() : super.call(command, arguments);
        }
      };

  @Test
  void aSilenceIsReportedOnceAndOtherReasonsStillAre() {
    assertThat(agent.run("task", "output", ID)).as("the answers run out").isNotZero();

    assertThat(agent.err().lines())
        .startsWith(
            "echofield: hut is silent; waiting for it",
            "It waits for a van.",
            "echofield: hut is back",
            "It waits behind backup.");
  }

  @Test
  void theQuestionWhetherAMachineIsSilentWaitsForARestartingAgent() {
    isRestarting = true;

    agent.run("task", "output", ID);

    assertThat(agent.err().lines())
        .startsWith(
            "The agent does not answer; waiting for it.",
            "echofield: hut is silent; waiting for it");
  }

  private int step() {
    return Math.max(0, polls - FIRST_PRINTED);
  }

  private static Row waiting(String code, String why, Map<String, Object> fields) {
    Row task =
        new Row()
            .with("id", ID)
            .with("action", "run-command")
            .with("parameters", Map.of("command", "date"))
            .with("target", "hut")
            .with("status", "open");
    return new Row().with("task", task.with("code", code).with("why", why).with("fields", fields));
  }
}
