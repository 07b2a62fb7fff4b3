package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.api.problem.ReadingReasons;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.data.io.FileTrees;
import io.echofield.swarmkit.data.io.StateFile;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.carry.drive.VisitResult;
import io.echofield.swarmkit.wire.carry.FailedDrive;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Remembers that the last drive was not filled, also over a restart. Thread-safe. */
final class DriveFailure implements ExecutionHook {
  static final long PROBLEM_MILLIS = TimeUnit.DAYS.toMillis(1);

  /** Without a link, the problem must last until a van comes. */
  static final long CUT_OFF_PROBLEM_MILLIS = TimeUnit.DAYS.toMillis(30);

  /** Takes the problem to other nodes. It has no room for the cause. */
  static final Reading READING = new Reading("drive_not_filled", 1_000, HealthState.DEGRADED);

  private final NodeId self;
  private final Path path;
  private final Supplier<Now> clock;
  private volatile Optional<Shown> shown = Optional.empty();

  private record Shown(Reason problem, String cause, long untilMonoMillis) {}

  DriveFailure(NodeId self, Path dataDir, Supplier<Now> clock) {
    this.self = self;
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
  void record(DriveVisit.Ending ending, boolean isBaseOutOfReach) {
    if (ending.result() == VisitResult.FAILED) {
      FailedDrive failure =
          FailedDrive.newBuilder()
              .setCause(ending.reason())
              .setAdvice(ending.next())
              .setFailed(clock.get().wallMillis())
              .setCutOff(isBaseOutOfReach)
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
      // If the clock has gone back, the period begins again.
      long ageMillis = Math.max(0, now.wallMillis() - failure.getFailed());
      Reason problem =
          ReadingReasons.of(self.text(), READING)
              .with("cause", failure.getCause())
              .with("advice", failure.getAdvice())
              .with("journal", "echofield-drive");
      long lastsMillis = failure.getCutOff() ? CUT_OFF_PROBLEM_MILLIS : PROBLEM_MILLIS;
      shown =
          Optional.of(
              new Shown(problem, failure.getCause(), now.monoMillis() + lastsMillis - ageMillis));
    }
  }

  @Override
  public Optional<Findings> findings() {
    return current()
        .map(one -> new TreeMap<>(Map.of(READING.name(), one.cause())))
        .map(reasons -> new Findings(List.of(READING), List.of(), reasons));
  }

  Optional<Reason> problem() {
    return current().map(Shown::problem);
  }

  private Optional<Shown> current() {
    return shown.filter(one -> clock.get().monoMillis() < one.untilMonoMillis());
  }
}
