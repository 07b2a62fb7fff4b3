package io.echofield.swarmkit.feature.carry;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.feature.carry.drive.VisitResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriveFailureTest {
  private static final long FAILED_MILLIS = 1_800_000_000_000L;

  @TempDir Path folder;
  private long monoMillis;

  private DriveFailure start(long wallMillis) {
    monoMillis = 0;
    return new DriveFailure(
        new NodeId("station"), folder, () -> new Now(wallMillis + monoMillis, monoMillis));
  }

  @Test
  void aRestartNeitherEndsNorProlongsTheProblem() {
    DriveFailure first = start(FAILED_MILLIS);
    first.record(DriveVisit.Ending.failed("it is read-only", "use another one"), false);

    DriveFailure restarted = start(FAILED_MILLIS + DriveFailure.PROBLEM_MILLIS - 1);

    assertThat(restarted.problem()).isPresent().isEqualTo(first.problem());
    monoMillis++;
    assertThat(restarted.problem()).isEmpty();
  }

  @Test
  void aFilledDriveEndsItButNoInterruptedVisitOrLostClock() {
    start(FAILED_MILLIS).record(DriveVisit.Ending.failed("it is read-only", ""), false);
    start(0).record(DriveVisit.Ending.NOT_YET, false);
    assertThat(start(0).problem()).isPresent();

    start(0).record(new DriveVisit.Ending(VisitResult.FULL, "", ""), false);

    assertThat(start(0).problem()).isEmpty();
  }

  @Test
  void withoutALinkItWaitsForAVan() {
    start(FAILED_MILLIS).record(DriveVisit.Ending.failed("it is read-only", ""), true);

    DriveFailure restarted = start(FAILED_MILLIS + DriveFailure.CUT_OFF_PROBLEM_MILLIS - 1);

    assertThat(restarted.problem()).isPresent();
    monoMillis++;
    assertThat(restarted.problem()).isEmpty();
  }
}
