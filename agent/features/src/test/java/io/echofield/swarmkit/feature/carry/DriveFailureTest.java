package io.echofield.swarmkit.feature.carry;

import static org.assertj.core.api.Assertions.assertThat;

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
    return new DriveFailure(folder, () -> new Now(wallMillis + monoMillis, monoMillis));
  }

  @Test
  void aRestartNeitherEndsNorProlongsTheProblem() {
    DriveFailure first = start(FAILED_MILLIS);
    first.record(DriveVisit.Ending.failed("it is read-only", "use another one"));

    DriveFailure restarted = start(FAILED_MILLIS + DriveFailure.PROBLEM_MILLIS - 1);

    assertThat(restarted.problem()).isPresent().isEqualTo(first.problem());
    monoMillis++;
    assertThat(restarted.problem()).isEmpty();
  }

  @Test
  void aFilledDriveEndsItButNoInterruptedVisitOrLostClock() {
    start(FAILED_MILLIS).record(DriveVisit.Ending.failed("it is read-only", ""));
    start(0).record(DriveVisit.Ending.NOT_YET);
    assertThat(start(0).problem()).isPresent();

    start(0).record(new DriveVisit.Ending(VisitResult.FULL, "", ""));

    assertThat(start(0).problem()).isEmpty();
  }
}
