package io.echofield.swarmkit.tools.it.campaign;

import java.util.List;
import java.util.Optional;

/** An order runs once, where it should and with the right text; its result is that of its run. */
final class RunCheck implements Check {
  @Override
  public void always(SeedTrial trial) {
    for (Order order : trial.orders) {
      // The answer first: all that it tells has then been recorded.
      Answer answer = trial.operator.show(order.id);
      List<RecordedRun> runs = trial.story.runs(order.action);
      runs.forEach(run -> checkStart(trial, order, run, runs));
      runs.forEach(run -> checkTurn(trial, order, run));
      answer.parts().forEach(part -> checkResult(trial, order, part, runs));
    }
  }

  private static void checkStart(
      SeedTrial trial, Order order, RecordedRun run, List<RecordedRun> runs) {
    boolean isMeant =
        order.machines.stream()
            .anyMatch(one -> run.isOn(one.name) || !trial.fleet.all().contains(one));
    long starts = runs.stream().filter(other -> other.isOn(run.machine())).count();
    if (!isMeant || starts > 1 + order.retries) {
      trial.findings.add(FaultKind.RAN_TOO_OFTEN, runs + " after " + order.retries + " retries");
    }
    int due =
        order.corrections.stream()
            .filter(one -> one.from() <= run.start())
            .filter(one ->
                run.isOn(one.machine()) || (order.kind == Order.Kind.ANY && order.isUndisturbed()))
            .mapToInt(Order.Due::version)
            .max()
            .orElse(order.version);
    if (run.version() < due) {
      trial.findings.add(FaultKind.RAN_OLD_TEXT, run + ", but v" + due + " was shared before");
    }
  }

  /** The oldest order goes first. Only the base is sure to have received them in that order. */
  private static void checkTurn(SeedTrial trial, Order order, RecordedRun run) {
    if (!run.isOn(trial.fleet.base.name) || !order.waitsOnlyForItsTurn()) {
      return;
    }
    trial.orders.stream()
        .filter(later -> later.typed > order.typed && later.waitsOnlyForItsTurn())
        .flatMap(later -> trial.story.runs(later.action).stream())
        .filter(other -> other.isOn(run.machine()) && other.start() < run.start())
        .forEach(
            other -> trial.findings.add(FaultKind.RAN_OUT_OF_TURN, other + " overtook " + run));
  }

  private static void checkResult(
      SeedTrial trial, Order order, Answer.Part part, List<RecordedRun> runs) {
    Optional<RecordedRun> last =
        runs.stream().filter(run -> run.isOn(part.machine())).reduce((earlier, later) -> later);
    if (part.is("done") && last.flatMap(RecordedRun::success).isEmpty()) {
      trial.findings.add(FaultKind.DONE_WITHOUT_RUN, part + " after " + runs);
    } else if (part.is("done")
        && part.text().contains("output of")
        && !part.text().contains(last.orElseThrow().output())) {
      trial.findings.add(
          FaultKind.DONE_WITHOUT_RUN, part + " lacks the output of " + last.orElseThrow());
    } else if (part.is("failed") && !part.text().contains("expired") && !mayFail(trial, order)) {
      trial.findings.add(FaultKind.FAILED_WITHOUT_CAUSE, order.action + ": " + part);
    }
  }

  private static boolean mayFail(SeedTrial trial, Order order) {
    return !order.isUndisturbed()
        || trial.scripts.hasEverFailed(order.action)
        || (order.kind == Order.Kind.ROLL && trial.scripts.version(order.action) > order.version);
  }

  /** Two machines may take an any-node task if they cannot reach each other, but it must say so. */
  @Override
  public void atTheEnd(SeedTrial trial) {
    for (Order order : trial.orders) {
      List<RecordedRun> runs =
          trial.story.runs(order.action).stream()
              .filter(run -> trial.fleet.isConnected(run.machine()))
              .toList();
      if (order.kind == Order.Kind.ANY
          && runs.size() > 1 + order.retries
          && !shows(trial.operator.show(order.id), runs)) {
        trial.findings.add(FaultKind.RAN_TOO_OFTEN, runs + ", and the task does not say so");
      }
    }
  }

  /** A run in a later term than a failed one is no double run (M-13), but a further attempt. */
  private static boolean shows(Answer answer, List<RecordedRun> runs) {
    return answer.task().flag("double_run")
        || (runs.stream().filter(run -> run.success().isPresent()).count() <= 1
            && answer.task().number("attempts") >= runs.size());
  }
}
