package io.echofield.swarmkit.tools.it.campaign;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What an operator does with files. Each is private to its owner. */
final class FileSteps {
  static final String PRIVATE = "rw-------";

  private static final List<Integer> SIZES = List.of(20, 5_000, 500_000);

  private FileSteps() {}

  static boolean put(SeedTrial trial, Dice dice) throws Exception {
    Machine van = dice.prefer(trial.fleet.vans(), one -> !one.isConnected());
    send(trial, dice, van, dice.oneIn(3));
    if (dice.oneIn(3)) {
      send(trial, dice, van, false);
    }
    return true;
  }

  static boolean putThenOrder(SeedTrial trial, Dice dice) throws Exception {
    Machine van = dice.pick(trial.fleet.vans());
    boolean asGroup = dice.oneIn(2);
    String id = send(trial, dice, van, asGroup);
    String options = on(van, asGroup) + " --after " + id;
    if (asGroup && !trial.operator.type("task add collect-diagnostics " + options).isOk()) {
      trial.findings.add(FaultKind.AFTER_GROUP_REFUSED, id);
    } else if (JobSteps.add(trial, dice, Order.Kind.ONE, List.of(van), options)) {
      trial.orders.getLast().after = Optional.of(id);
    }
    return true;
  }

  /** The vans share a file system, so a group has only one of them. */
  private static String on(Machine van, boolean asGroup) {
    return "--on " + (asGroup ? "*" : "") + van.name;
  }

  @CanIgnoreReturnValue
  private static String send(SeedTrial trial, Dice dice, Machine van, boolean asGroup)
      throws IOException {
    String name = dice.oneIn(4) ? "routes" : "maps";
    String content = dice.letters(dice.pick(SIZES));
    Path source = TrialFiles.write(trial.operator.desk.resolve(name), content, PRIVATE);
    int typed = trial.story.now();
    String id =
        trial
            .operator
            .add("file put %s %s --to %s".formatted(source, on(van, asGroup), van.files()))
            .orElseThrow();
    trial.transfers.add(
        new FileWork(id, FileWork.PUT, van, van.files().resolve(name), content, typed));
    return id;
  }

  /** Adds the task of {@code file get}, as if the operator did not wait for the command. */
  static boolean get(SeedTrial trial, Dice dice) throws Exception {
    Machine van = dice.pick(trial.fleet.vans());
    String content = dice.letters(dice.pick(SIZES));
    Path file =
        TrialFiles.write(van.files().resolve("log-" + trial.transfers.size()), content, PRIVATE);
    int typed = trial.story.now();
    Map<String, Object> task =
        Map.of(
            "action",
            FileWork.GET,
            "on",
            van.name,
            "params",
            Map.of("path", file.toString()),
            "unchecked",
            true);
    String id = trial.fleet.base.ask("task.add", task).text("id");
    trial.story.tell("base$ file get %s %s, added %s".formatted(van.name, file, id));
    trial.transfers.add(new FileWork(id, FileWork.GET, van, file, content, typed));
    return true;
  }
}
