package io.echofield.swarmkit.tools.it.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The step {@code echofield run}, and its checks: a command waits for no job, starts at most once
 * and only with consent, returns its output and exit code, and can be cancelled.
 */
final class CommandRuns implements Check {

  /** {@code starts}: a file with a line for each start, which has the machine and the process. */
  private record Typed(Machine van, int line, Path starts, Optional<String> hanging) {
    List<String> startsOnItsVan() throws IOException {
      return Files.readAllLines(starts).stream()
          .filter(start -> start.startsWith(van.name + " "))
          .toList();
    }

    List<ProcessHandle> alive() throws IOException {
      return startsOnItsVan().stream()
          .flatMap(start ->
              ProcessHandle.of(Long.parseLong(start.substring(van.name.length() + 1))).stream())
          .filter(process -> process.info().commandLine().orElse("").contains(starts + ".sh"))
          .toList();
    }
  }

  private final List<Typed> commands = new ArrayList<>();

  boolean run(SeedTrial trial, Dice dice) throws Exception {
    Machine van = dice.pick(trial.fleet.vans());
    Path starts =
        TrialFiles.write(
            trial.operator.desk.resolve("command-" + commands.size()), "", "rw-rw-rw-");
    Files.writeString(hold(trial), "");
    Path script =
        TrialFiles.write(
            Path.of(starts + ".sh"),
            """
            read -r machine <'%1$s/power' || exit 9
            echo "$machine $$" >>'%2$s'
            printf 'first\\tlast'
            while [ "$1" = hang ] && [ -e '%3$s' ] && [ -e '%1$s/power' ]; do sleep 0.3; done
            exit 7
            """
                .formatted(van.place, starts, hold(trial)),
            "rw-r--r--");
    int line = trial.story.now();
    String run = "run --unchecked --on " + van.name;
    if (dice.oneIn(3) || !van.isCalmSince(line)) {
      Optional<String> id = trial.operator.add(run + " --no-wait -- sh " + script + " hang");
      commands.add(new Typed(van, line, starts, Optional.of(id.orElseThrow())));
      return true;
    }
    commands.add(new Typed(van, line, starts, Optional.empty()));
    boolean wasReachable = trial.fleet.isReachable(van);
    Operator.Typed ended = trial.operator.type(run + " --expires 2m -- sh " + script);
    boolean isWhole = ended.out().equals("first\tlast") && !ended.err().contains("incomplete");
    // Just after its return, a van may send its entries before it can send files.
    boolean saysSo = !wasReachable && ended.err().contains("the output is incomplete");
    if (ended.exit() != 7 || !(isWhole || saysSo)) {
      trial.findings.add(FaultKind.WRONG_OUTPUT, ended.toString());
    }
    return true;
  }

  private static Path hold(SeedTrial trial) {
    return trial.operator.desk.resolve("commands.hold");
  }

  /** Call when all machines are back. */
  void cancelAll(SeedTrial trial) throws Exception {
    for (Typed command : commands) {
      if (command.hanging().isPresent()) {
        // It is refused if the task has ended.
        var _ = trial.operator.type("task cancel " + command.hanging().get());
        trial.findings.await(FaultKind.CANCELLED_BUT_RUNS, command::alive);
      }
    }
    Files.deleteIfExists(hold(trial)); // for those that a replacement has taken over
  }

  @Override
  public void always(SeedTrial trial) throws IOException {
    for (Typed command : commands) {
      List<String> starts = command.startsOnItsVan();
      if (starts.size() > 1) {
        trial.findings.add(FaultKind.RAN_TOO_OFTEN, command + ": " + starts);
      } else if (!starts.isEmpty()
          && command
              .van()
              .withdrawn("scripts")
              .filter(one -> one.covers(command.line()))
              .isPresent()) {
        trial.findings.add(FaultKind.STARTED_WITHOUT_CONSENT, command.toString());
      }
    }
  }

  @Override
  public void atTheEnd(SeedTrial trial) throws Exception {
    trial.findings.await(
        FaultKind.STUCK_UNTOLD, () -> trial.operator.unfinishedTasks("run-command"));
  }
}
