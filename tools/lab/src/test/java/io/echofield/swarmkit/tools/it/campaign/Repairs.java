package io.echofield.swarmkit.tools.it.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * The step in which a van gets a rule and a fault. The repair is slow, so that later steps disturb
 * it. However it ends, the rule repairs the next fault.
 */
final class Repairs implements Check {
  private static final String ACTION = "repair-pump";

  private final List<Machine> vans = new ArrayList<>();

  boolean breakPump(SeedTrial trial, Dice dice) throws Exception {
    Machine van = dice.pick(trial.fleet.vans());
    // Once in a seed, because a rule backs off if its fault keeps returning.
    if (!van.isConnected() || !vans.isEmpty()) {
      return false;
    }
    vans.add(van);
    trial.scripts.release();
    Path pump = TrialFiles.permit(TrialFiles.folder(pump(van)), "rwxrwxrwx");
    Path check =
        TrialFiles.write(
            van.place.resolve("check-pump"),
            "#!/bin/sh\n[ ! -e '%s/broken' ] || exit 2\n".formatted(pump),
            "rwxr-xr-x");
    Path repair =
        TrialFiles.write(
            van.place.resolve(ACTION),
            """
            #!/bin/sh
            cd '%s' || exit 9
            touch started
            for second in $(seq 15); do [ -e hold ] && [ -e ../power ] && sleep 1; done
            [ -e ../power ] && rm -f broken
            """
                .formatted(pump),
            "rwxr-xr-x");
    Files.createFile(pump.resolve("hold"));
    van.addRule(
        "plugin: {pump: '" + check + "'}",
        """
        remediation:
          mode: auto
          verify: 10s
          actions: {%1$s: {handler: command, command: '%2$s', disruptive: false}}
          rules: [{when: pump down for 1 cycles, do: %1$s}]
        """
            .formatted(ACTION, repair));
    van.editConfig();
    trial.operator.type(van, "agent reload").require();
    causeFault(trial, van);
    if (dice.oneIn(2)) {
      trial.fleet.awaitConnected();
      for (Answer task : trial.operator.unfinishedTasks(ACTION)) {
        trial.operator.type("task cancel " + task.task().text("id")).require();
      }
    }
    return true;
  }

  private static Path pump(Machine van) {
    return van.place.resolve("pump");
  }

  /** Returns when the repair has started. */
  private static void causeFault(SeedTrial trial, Machine van) throws Exception {
    trial.story.tell("the pump of " + van.name + " breaks");
    Path started = pump(van).resolve("started");
    Files.deleteIfExists(started);
    Files.createFile(pump(van).resolve("broken"));
    Callable<Boolean> hasStarted = () -> Files.exists(started);
    boolean isPrompt = trial.patience.until(hasStarted);
    // After an attempt that did not help, the rule backs off for a minute.
    if (!isPrompt && !trial.patience.until(hasStarted)) {
      trial.findings.add(FaultKind.NOT_REPAIRED, trial.operator.quietly(van, "why health").out());
    }
  }

  /** Ends the fault, and lets its repair finish. */
  void release() throws IOException {
    for (Machine van : vans) {
      Files.deleteIfExists(pump(van).resolve("broken"));
      Files.deleteIfExists(pump(van).resolve("hold"));
    }
  }

  @Override
  public void atTheEnd(SeedTrial trial) throws Exception {
    for (Machine van : trial.fleet.all(vans::contains)) {
      awaitRepaired(trial, van);
      causeFault(trial, van);
      awaitRepaired(trial, van);
    }
  }

  private static void awaitRepaired(SeedTrial trial, Machine van) throws Exception {
    trial.findings.await(
        FaultKind.NOT_REPAIRED,
        () ->
            van.ask("health.show", Map.of()).docs("readings").stream()
                .filter(reading ->
                    reading.text("name").contains("pump") && !reading.text("state").equals("ok"))
                .toList());
    trial.findings.await(FaultKind.REPAIR_NEVER_ENDS, () -> trial.operator.unfinishedTasks(ACTION));
  }
}
