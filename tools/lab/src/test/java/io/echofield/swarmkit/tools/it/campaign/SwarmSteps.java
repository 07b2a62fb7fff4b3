package io.echofield.swarmkit.tools.it.campaign;

import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What an operator does with the whole swarm. */
final class SwarmSteps {
  /** With the smallest {@code keep}, so many tasks make the swarm forget all before them. */
  private static final int ROUTINE_TASKS = 130;

  private SwarmSteps() {}

  static boolean replace(SeedTrial trial, Dice dice) throws Exception {
    Machine old = dice.prefer(trial.fleet.vans(), van -> !van.isConnected());
    if (old.isOn()) {
      MachineSteps.kill(trial, old);
    }
    trial.fleet.scrap(old);
    Machine spare = new Machine(trial.fleet.nextName(), old.place);
    trial.operator.type("swarm replace " + old.name + " " + spare.name).require();
    trial.fleet.join(spare, trial.scripts);
    return true;
  }

  /** Sets a small {@code keep}, and adds routine tasks until the swarm forgets older ones. */
  static boolean forget(SeedTrial trial, Dice dice) throws Exception {
    Machine base = trial.fleet.base;
    // The dearest step, so it is rarely taken twice.
    if (trial.work().size() < 3 || (keep(base).number("keep") > 0 && !dice.oneIn(4))) {
      return false;
    }
    trial.operator.type("swarm keep 100").require();
    boolean allAnswer = trial.fleet.isComplete();
    if (allAnswer) {
      trial.findings.await(FaultKind.NOTHING_FORGOTTEN, () -> keep(base).docs("waiting_for"));
    }
    if (dice.oneIn(3)) {
      boolean unused = MachineSteps.cut(trial, dice);
    }
    long floor = keep(base).number("floor");
    trial.story.tell(ROUTINE_TASKS + " routine tasks");
    for (int task = 0; task < ROUTINE_TASKS; task++) {
      base.ask("task.add", Map.of("action", "notify", "params", Map.of("text", "routine")));
    }
    if (allAnswer) {
      trial.findings.await(
          FaultKind.NOTHING_FORGOTTEN,
          () -> Stream.of(keep(base)).filter(now -> now.number("floor") == floor).toList());
    }
    return true;
  }

  private static AnswerFields keep(Machine base) {
    return base.ask("swarm.keep", Map.of());
  }

  /** Makes the calls of {@code swarm encrypt}, which itself would wait 30 s by the clock. */
  static boolean encrypt(SeedTrial trial, Dice unused) throws Exception {
    trial.story.tell("base$ swarm encrypt");
    trial.findings.await(
        FaultKind.NOT_ENCRYPTED,
        () -> {
          AnswerFields answer = trial.fleet.base.ask("swarm.encrypt", Map.of());
          if (!answer.flag("encrypted") && answer.docs("waiting_for").isEmpty()) {
            trial.findings.add(FaultKind.NOT_ENCRYPTED, "it names nobody: " + answer);
          }
          return answer.flag("encrypted") || !trial.fleet.isComplete()
              ? List.of()
              : List.of(answer);
        });
    return true;
  }

  static boolean settle(SeedTrial trial, Dice unused) throws Exception {
    trial.settle();
    return true;
  }
}
