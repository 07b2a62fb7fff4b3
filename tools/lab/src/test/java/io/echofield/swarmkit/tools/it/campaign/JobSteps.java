package io.echofield.swarmkit.tools.it.campaign;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What an operator does with scripts. */
final class JobSteps {
  private JobSteps() {}

  static boolean order(SeedTrial trial, Dice dice) throws Exception {
    if (dice.oneIn(2)) {
      Machine machine = dice.prefer(trial.fleet.all(), trial.fleet.vans()::contains);
      return add(trial, dice, Order.Kind.ONE, List.of(machine), "--on " + machine.name);
    }
    return dice.oneIn(3)
        ? add(trial, dice, Order.Kind.ANY, trial.fleet.all(), "--any")
        : add(trial, dice, Order.Kind.ALL, trial.fleet.all(), "--all");
  }

  static boolean roll(SeedTrial trial, Dice dice) throws Exception {
    List<Machine> machines = dice.shuffled(dice.oneIn(2) ? trial.fleet.all() : trial.fleet.vans());
    String names = machines.stream().map(one -> one.name).collect(Collectors.joining(","));
    String expiry = dice.oneIn(5) ? " --expires 3s" : "";
    return add(trial, dice, Order.Kind.ROLL, machines, "--on " + names + " --batch 1" + expiry);
  }

  static boolean add(
      SeedTrial trial, Dice dice, Order.Kind kind, List<Machine> machines, String options)
      throws Exception {
    if (!trial.scripts.hasUnused()) {
      return false;
    }
    String script = trial.scripts.unused(dice);
    Optional<Machine> first =
        machines.stream()
            .filter(trial.fleet.vans()::contains)
            .findFirst()
            .filter(trial.fleet::isReachable);
    int typed = trial.story.now();
    String line = "task add " + script + " " + options;
    // Whether the base knows a machine's actions yet depends on timing; the next steps must not.
    String id =
        trial.operator.add(line).or(() -> trial.operator.add(line + " --unchecked")).orElseThrow();
    Order order = new Order(id, script, trial.scripts.version(script), kind, machines, typed);
    order.first = first.filter(trial.fleet::isReachable);
    trial.orders.add(order);
    if (dice.oneIn(2)) {
      trial.patience.briefly(() -> !trial.story.runs(script).isEmpty());
    }
    return true;
  }

  static boolean changeScript(SeedTrial trial, Dice dice) throws Exception {
    List<Order> shared = trial.orders.stream().filter(one -> Scripts.isShared(one.action)).toList();
    if (shared.isEmpty()) {
      return false;
    }
    Order order = dice.prefer(shared, one -> one.kind == Order.Kind.ROLL);
    trial.scripts.change(order.action, dice.pick(List.of(Scripts.Manner.values())));
    return true;
  }

  static boolean cancel(SeedTrial trial, Dice dice) throws Exception {
    List<Work> left = trial.work().stream().filter(one -> !one.isCancelled).toList();
    if (left.isEmpty()) {
      return false;
    }
    Work work =
        dice.prefer(left, one -> one instanceof Order && trial.scripts.manner(one.action).hangs());
    List<RecordedRun> runs = trial.story.runs(work.action);
    Answer before = trial.operator.show(work.id);
    work.isCancelled = true;
    if (!trial.operator.type("task cancel " + work.id).isOk()) {
      Answer after = trial.operator.show(work.id);
      if (after.parts().stream().anyMatch(Answer.Part::isUnderWay)) {
        trial.findings.add(FaultKind.CANCEL_REFUSED, after.toString());
      }
    } else if (work instanceof Order order) {
      for (Answer.Part part : before.parts()) {
        runs.stream()
            .filter(run -> part.is("running") && run.isOn(part.machine()))
            .forEach(order.cancelledRuns::add);
      }
      // Also the task that a replacement has taken over.
      trial.findings.await(
          FaultKind.CANCEL_MISSES_TASK, () -> trial.operator.unfinishedTasks(order.action));
    }
    return true;
  }

  /** Retries some work, mostly an order that fails, and mostly after correcting its script. */
  static boolean retry(SeedTrial trial, Dice dice) throws Exception {
    Predicate<Work> fails =
        one -> one instanceof Order && trial.scripts.manner(one.action) == Scripts.Manner.FAILS;
    List<Work> suspects =
        trial.work().stream()
            .filter(one -> !one.isCancelled && (fails.test(one) || !one.isUndisturbed()))
            .toList();
    if (suspects.isEmpty()) {
      return false;
    }
    Work work = dice.prefer(suspects, fails);
    trial.patience.briefly(() -> trial.operator.show(work.id).is("failed|done"));
    if (fails.test(work) && Scripts.isShared(work.action) && !dice.oneIn(4)) {
      trial.scripts.change(work.action, Scripts.Manner.WORKS);
    }
    Answer before = trial.operator.show(work.id);
    int typed = trial.story.now();
    if (trial.operator.type("task retry " + work.id).isOk()) {
      work.retries++;
      for (Answer.Part part : before.parts()) {
        if (part.is("failed") && work instanceof Order order) {
          order.corrections.add(
              new Order.Due(part.machine(), typed, trial.scripts.version(order.action)));
        }
      }
    }
    return true;
  }

  static boolean schedule(SeedTrial trial, Dice dice) throws Exception {
    if (trial.scripts.isScheduled()) {
      trial.scripts.unschedule();
    } else {
      trial.scripts.schedule(dice.pick(List.of(Scripts.Manner.values())));
    }
    return true;
  }

  static boolean release(SeedTrial trial, Dice unused) throws Exception {
    if (trial.orders.stream().noneMatch(order -> trial.scripts.manner(order.action).hangs())) {
      return false;
    }
    trial.scripts.release();
    return true;
  }
}
