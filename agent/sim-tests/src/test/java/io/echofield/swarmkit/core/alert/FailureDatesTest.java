package io.echofield.swarmkit.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.node.FailureDates;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Failed tasks of a machine whose clock is behind. */
@Needs.Time
@Gate
class FailureDatesTest extends WatchedSwarm {
  private static final long DAY = 1_440 * MINUTE;

  @BeforeEach
  @Override
  void start() {
    start(0);
    pass(8 * DAY);
  }

  @Test
  void aFailureIsDatedByItsArrivalEvenIfTheClockWasSetMeanwhile() {
    mast.cut(near);
    failBehind();
    mast.clock.skewMillis = 0;
    mast.heal(near);
    run(15);
    assertThat(told).containsExactly("BEGUN STUCK  [mast] []");

    pass(6 * DAY);
    assertThat(shown()).hasSize(1);
    pass(DAY);
    assertThat(shown()).isEmpty();
    assertThat(told).containsOnlyOnce("BEGUN STUCK  [mast] []");
  }

  @Test
  void failuresWithLaterDatesDoNotHideIt() {
    for (int task = 0; task < 51; task++) {
      base.add(base, "broken", 1);
    }
    run(10);
    failBehind();
    assertThat(shown()).anyMatch(task -> task.machine().equals(mast.author()));
  }

  @Test
  void anUpgradeRaisesOnlyLaterFailures() {
    failBehind();
    base.restart(); // An earlier release has saved no dates.
    run(5);
    assertThat(shown()).isEmpty();
    failBehind();
    assertThat(shown()).hasSize(1);
  }

  @Test
  void aRestoreRaisesOnlyLaterFailures() {
    List<List<Write>> backup = base.backup();
    FailureDates.Saved dates = base.core().failureDates().saved().orElseThrow();
    failBehind();
    run(10);
    pass(10 * DAY);
    base.crash();
    base.restore(backup);
    startBase(dates);
    assertThat(StalledTask.all(base.core(), 0)).hasSize(1);
    assertThat(shown()).isEmpty();
    assertThat(told).containsOnlyOnce("BEGUN STUCK  [mast] []");
    failBehind();
    assertThat(shown()).hasSize(1);
  }

  private void failBehind() {
    mast.clock.skewMillis = -30 * DAY;
    mast.restart();
    run(1);
    mast.add(mast, "broken", 1);
    run(1);
  }

  private void pass(long millis) {
    base.core().failureDates().update(base.core());
    FailureDates.Saved dates = base.core().failureDates().saved().orElseThrow();
    base.crash();
    mast.crash();
    swarm.run(millis);
    mast.start();
    startBase(dates);
  }

  private void startBase(FailureDates.Saved dates) {
    base.start();
    base.core().failureDates().restore(dates);
    watch = new AlertWatch(IncidentSettings.DEFAULT, List.of());
    run(15);
  }

  private List<StalledTask> shown() {
    return StalledTask.all(base.core(), base.wallMillis() - StalledTask.FAILED_SHOWN_MILLIS);
  }
}
