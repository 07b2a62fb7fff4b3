package io.echofield.swarmkit.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.ledger.RosterEntries;
import io.echofield.swarmkit.testing.Needs;
import org.junit.jupiter.api.Test;

@Needs.Time
class RemovalsRunTest {
  @Test
  void aRosterWithoutALiveListSurvivesARestartAndReachesALateMember() {
    RemovalsRun.Result result = new RemovalsRun(new RemovalsRun.Options(300, 3, 15, 1)).run();
    assertThat(result.entries()).isGreaterThan(RosterEntries.LIVE_LIST_MAX);
    assertThat(result.converged()).isTrue();
    assertThat(result.last().bytes()).isPositive().isLessThan(2 * result.first().bytes());
  }
}
