package io.echofield.swarmkit.tools.it.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The step in which a van starts with a wrong clock. That neither revives nor expires an order. */
final class WrongClocks implements Check {
  /** The files to which expired orders would write. */
  private final List<Path> expired = new ArrayList<>();

  boolean startWithWrongClock(SeedTrial trial, Dice dice) throws Exception {
    Machine van = dice.pick(trial.fleet.vans());
    if (!van.isCalmSince(trial.story.now())) {
      return false;
    }
    Duration to1970 = Duration.ofMillis(-System.currentTimeMillis());
    Duration error = dice.pick(List.of(Duration.ofDays(-3), Duration.ofDays(365), to1970));
    MachineSteps.shutDown(trial, van);
    Path late = trial.operator.desk.resolve("late-" + expired.size());
    Path timely = trial.operator.desk.resolve("timely-" + expired.size());
    expired.add(late);
    String lateId = order(trial, van, late, "1s");
    trial.findings.await(FaultKind.STUCK_UNTOLD, () -> unless(trial, lateId, "expired|failed"));

    trial.story.tell("the clock of %s is off by %s days".formatted(van.name, error.toDays()));
    van.setClockError(error);
    MachineSteps.bringBack(trial, van);
    String timelyId = order(trial, van, timely, "1h");
    trial.findings.await(FaultKind.STOPPED_BY_CLOCK, () -> unless(trial, timelyId, "done|failed"));
    if (Files.size(timely) == 0) {
      trial.findings.add(FaultKind.STOPPED_BY_CLOCK, trial.operator.show(timelyId).toString());
    }

    MachineSteps.shutDown(trial, van);
    trial.story.tell("the clock of " + van.name + " is right");
    van.setClockError(Duration.ZERO);
    MachineSteps.bringBack(trial, van);
    return true;
  }

  /** Orders a command that adds a byte to a new file. */
  private static String order(SeedTrial trial, Machine van, Path file, String expiry)
      throws IOException {
    TrialFiles.write(file, "", "rw-rw-rw-");
    return trial
        .operator
        .add(
            "run --unchecked --no-wait --on %s --expires %s -- truncate -s +1 %s"
                .formatted(van.name, expiry, file))
        .orElseThrow();
  }

  private static List<Answer> unless(SeedTrial trial, String id, String statuses) {
    return Stream.of(trial.operator.show(id)).filter(task -> !task.is(statuses)).toList();
  }

  @Override
  public void always(SeedTrial trial) throws IOException {
    for (Path file : expired) {
      if (Files.size(file) > 0) {
        trial.findings.add(FaultKind.RAN_AFTER_EXPIRY, file.toString());
      }
    }
  }

  @Override
  public void atTheEnd(SeedTrial trial) throws Exception {
    trial.findings.await(
        FaultKind.STALE_PROBLEM,
        () ->
            trial.operator.problems().stream()
                .filter(problem -> problem.text("code").contains("clock"))
                .toList());
  }
}
