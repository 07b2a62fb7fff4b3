package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.data.io.FileTrees;
import io.echofield.swarmkit.data.io.StateFile;
import io.echofield.swarmkit.feature.carry.drive.VisitResult;
import io.echofield.swarmkit.wire.carry.FailedDrive;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Remembers for a day that the last drive was not filled, also over a restart. Thread-safe. */
final class DriveFailure {
  static final long PROBLEM_MILLIS = TimeUnit.DAYS.toMillis(1);

  private final Path path;
  private final Supplier<Now> clock;
  private volatile Optional<Shown> shown = Optional.empty();

  private record Shown(Reason problem, long untilMonoMillis) {}

  DriveFailure(Path dataDir, Supplier<Now> clock) {
    this.path = dataDir.resolve("carry/failed-drive");
    this.clock = clock;
    if (Files.exists(path)) {
      file().read().ifPresent(this::show);
    }
  }

  private StateFile<FailedDrive> file() {
    return new StateFile<>(FileTrees.REAL, path, FailedDrive.parser());
  }

  /** Records the end of a visit. One that a shutdown has interrupted changes nothing. */
  void record(DriveVisit.Ending ending) {
    if (ending.result() == VisitResult.FAILED) {
      FailedDrive failure =
          FailedDrive.newBuilder()
              .setCause(ending.reason())
              .setAdvice(ending.next())
              .setFailed(clock.get().wallMillis())
              .build();
      show(failure);
      file().save(failure);
    } else if (ending.result() != VisitResult.COPYING && shown.isPresent()) {
      shown = Optional.empty();
      file().save(FailedDrive.getDefaultInstance());
    }
  }

  private void show(FailedDrive failure) {
    if (failure.hasFailed()) {
      Now now = clock.get();
      // If the clock has gone back, the day begins again.
      long ageMillis = Math.max(0, now.wallMillis() - failure.getFailed());
      Reason problem =
          CarryProblem.DRIVE_NOT_FILLED
              .reason()
              .with("cause", failure.getCause())
              .with("advice", failure.getAdvice());
      shown = Optional.of(new Shown(problem, now.monoMillis() + PROBLEM_MILLIS - ageMillis));
    }
  }

  Optional<Reason> problem() {
    return shown
        .filter(one -> clock.get().monoMillis() < one.untilMonoMillis())
        .map(Shown::problem);
  }
}
