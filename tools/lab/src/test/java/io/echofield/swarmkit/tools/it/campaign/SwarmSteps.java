package io.echofield.swarmkit.tools.it.campaign;

import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    trial.fleet.base.discard(old);
    trial.fleet.base.editConfig();
    trial.operator.type("agent reload").require();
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
      var _ = MachineSteps.cut(trial, dice);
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

  /** Makes a van an operator, which then orders a script of the base for one machine. */
  static boolean orderAsSecondOperator(SeedTrial trial, Dice dice) throws Exception {
    Machine van = dice.pick(trial.fleet.vans());
    if (!van.isConnected() || !trial.scripts.hasUnused()) {
      return false;
    }
    if (!van.isOperator) {
      trial.operator.type("swarm operator " + van.name).require();
      van.isOperator = true;
    }
    Machine target = dice.pick(trial.fleet.all());
    String script = trial.scripts.unused(dice);
    trial.fleet.awaitConnected();
    int typed = trial.story.now();
    String id =
        trial
            .operator
            .add(van, "task add %s --on %s --unchecked".formatted(script, target.name))
            .orElseThrow();
    Order order =
        new Order(
            id, script, trial.scripts.version(script), Order.Kind.ONE, List.of(target), typed);
    order.typedOn = Optional.of(van);
    trial.fleet.awaitConnected(); // the checks ask the base
    trial.orders.add(order);
    return true;
  }

  /**
   * The base dies while an order waits for an absent van, and a new machine takes over with the
   * recovery file of the first day. This ends a seed, because the other checks ask the old base.
   */
  static void recover(SeedTrial trial, Dice dice) throws Exception {
    Machine absent = dice.pick(trial.fleet.vans());
    if (absent.withdrawn("scripts").isPresent() || trial.fleet.vans().size() < 2) {
      return;
    }
    trial.story.tell(absent.name + " is cut off");
    absent.cut();
    trial.scripts.change(Scripts.SCHEDULED, Scripts.Manner.WORKS);
    int typed = trial.story.now();
    String id =
        trial
            .operator
            .add("task add %s --on %s --unchecked".formatted(Scripts.SCHEDULED, absent.name))
            .orElseThrow();
    trial.fleet.awaitConnected();

    trial.story.tell("the base dies, and a new machine takes over");
    Machine heir = trial.fleet.takeOver();
    trial.fleet.awaitConnected();
    if (dice.oneIn(2)) {
      trial.collected.recordAgain(trial, dice);
    }
    trial.operator.type("swarm remove base").require();
    MachineSteps.bringBack(trial, absent);
    trial.fleet.awaitConnected();
    trial.findings.await(
        FaultKind.WORK_LOST_BY_RECOVERY,
        () -> Stream.of(trial.operator.show(id)).filter(order -> !order.is("done")).toList());
    List<Integer> versions =
        trial.story.runs(Scripts.SCHEDULED).stream()
            .filter(run -> run.start() >= typed && run.isOn(absent.name))
            .map(RecordedRun::version)
            .toList();
    if (!versions.equals(List.of(trial.scripts.version(Scripts.SCHEDULED)))) {
      trial.findings.add(
          FaultKind.WORK_LOST_BY_RECOVERY,
          "after " + heir.name + " took over, these ran: " + versions);
    }
  }

  static boolean settle(SeedTrial trial, Dice unused) throws Exception {
    trial.settle();
    return true;
  }
}
