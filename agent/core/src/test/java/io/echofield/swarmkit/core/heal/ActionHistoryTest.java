package io.echofield.swarmkit.core.heal;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The limits that all rules share. */
class ActionHistoryTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final Precautions OFTEN =
      new Precautions(true, true, Optional.empty(), false, List.of(new Allowance(100, HOUR)));
  private static final Precautions RARE =
      new Precautions(true, true, Optional.empty(), true, List.of(new Allowance(2, 24 * HOUR)));

  private ActionHistory actionRuns = new ActionHistory(List.of(), ActionHistory.DEFAULT_NODE_LIMIT);

  private void done(String rule, String action, long run, boolean helped) {
    actionRuns.add(new ActionRun(rule, new ActionName(action), run, helped));
  }

  private Optional<String> held(String rule, String action, Precautions precautions, long run) {
    return actionRuns
        .blockingLimit(rule, new ActionName(action), precautions, false, run)
        .map(ActionHistory.ReachedLimit::label);
  }

  @Test
  void attemptsThatDidNotHelpHoldOnlyTheirOwnRuleBack() {
    done("leak", "restart-leak", 0, true);
    for (int i = 1; i <= 6; i++) {
      done("web", "restart-web", i * MINUTE, false);
    }
    assertThat(held("leak", "restart-leak", OFTEN, 7 * MINUTE)).isEmpty();
    assertThat(held("web", "restart-web", OFTEN, 7 * MINUTE)).contains("all repairs of this node");
  }

  @Test
  void repairsThatHelpedCountForAllRules() {
    done("leak", "restart-leak", 0, true);
    for (int i = 1; i <= 5; i++) {
      done("web", "restart-web", i * MINUTE, true);
    }
    assertThat(held("leak", "restart-leak", OFTEN, 7 * MINUTE))
        .contains("all repairs of this node");
    assertThat(held("other", "restart-other", OFTEN, 7 * MINUTE)).isEmpty();
  }

  @Test
  void theOwnerSetsTheLimitOfAllRules() {
    actionRuns = new ActionHistory(List.of(), new Allowance(1, HOUR));
    done("leak", "restart-leak", 0, true);
    assertThat(held("leak", "restart-leak", OFTEN, MINUTE)).isPresent();
    actionRuns = new ActionHistory(List.of(), new Allowance(0, HOUR));
    assertThat(held("leak", "restart-leak", OFTEN, MINUTE)).isPresent();
  }

  @Test
  void aRareActionKeepsItsLimitHoweverOftenOthersRun() {
    done("wan", "reboot", 0, false);
    done("wan", "reboot", 1, false);
    for (int i = 0; i < 2 * ActionHistory.RUNS_MAX; i++) {
      done("web", "restart-web", 2 + i, false);
    }
    assertThat(actionRuns.all()).hasSize(ActionHistory.RUNS_MAX);
    assertThat(held("wan", "reboot", RARE, HOUR)).contains("reboot");
  }
}
