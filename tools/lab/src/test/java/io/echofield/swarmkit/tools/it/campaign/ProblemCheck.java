package io.echofield.swarmkit.tools.it.campaign;

import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Settings never wait for a script. Work that is stuck or has failed is one problem. */
final class ProblemCheck implements Check {
  @Override
  public void eventually(SeedTrial trial) throws Exception {
    trial.findings.await(FaultKind.SETTINGS_WAIT, () -> withoutSettings(trial));
    trial.findings.await(FaultKind.BLOCKED_UNTOLD, () -> untoldBlockers(trial));
  }

  private static List<String> withoutSettings(SeedTrial trial) {
    return trial.fleet.base.ask("config.shared", Map.of()).docs("settings").stream()
        .flatMap(settings -> settings.docs("nodes").stream())
        .filter(node ->
            trial.fleet.isConnected(node.text("node")) && !node.text("state").equals("applied"))
        .map(node -> node.text("node") + " " + node.text("state") + " " + node.text("detail"))
        .toList();
  }

  /** Returns the hanging runs behind which an order waits, and which no problem names. */
  private static List<RecordedRun> untoldBlockers(SeedTrial trial) {
    return trial.fleet.all(Machine::isConnected).stream()
        .flatMap(machine -> trial.story.alive(machine).stream())
        .filter(run -> trial.scripts.hangs(run) && holdsUpAnOrder(trial, run))
        .filter(run -> about(trial, run.script()).stream().noneMatch(ProblemCheck::isBlockage))
        .toList();
  }

  private static boolean holdsUpAnOrder(SeedTrial trial, RecordedRun run) {
    return trial.orders.stream()
        .filter(order -> !order.action.equals(run.script()) && order.after.isEmpty())
        .flatMap(order -> trial.operator.show(order.id).parts().stream())
        .anyMatch(part -> run.isOn(part.machine()) && part.isUnderWay());
  }

  /**
   * Returns the work that has not ended, including scripts that a replacement took over. A task may
   * wait for a consent that was withdrawn, if a problem names it.
   */
  static List<Answer> unfinished(SeedTrial trial) {
    Stream<Answer> moved =
        trial.orders.stream()
            .filter(order -> order.after.isEmpty())
            .flatMap(order -> trial.operator.unfinishedTasks(order.action).stream());
    return Stream.concat(trial.work().stream().map(work -> trial.operator.show(work.id)), moved)
        .filter(answer -> answer.is("open|claimed|running") || answer.isCancelling())
        .filter(answer -> !isToldAsUntaken(trial, answer.task().text("id")))
        .toList();
  }

  private static boolean isToldAsUntaken(SeedTrial trial, String id) {
    return trial.fleet.vans().stream().anyMatch(van -> van.withdrawn("scripts").isPresent())
        && trial.operator.problems().stream()
            .filter(problem -> problem.text("code").equals("task-untaken"))
            .anyMatch(problem -> problem.text("command").endsWith(id.substring(0, 8)));
  }

  @Override
  public void atTheEnd(SeedTrial trial) throws Exception {
    trial.findings.await(
        FaultKind.STALE_PROBLEM,
        () -> trial.operator.problems().stream().filter(ProblemCheck::isBlockage).toList());
    for (Order order : trial.orders) {
      if (!trial.fleet.all().containsAll(order.machines)) {
        continue; // a task that has moved to a replacement has an outcome of its own
      }
      Answer answer = trial.operator.show(order.id);
      if (answer.is("done|cancelled")) {
        trial.findings.await(FaultKind.STALE_PROBLEM, () -> about(trial, order.action));
      } else if (answer.is("failed") && order.after.isEmpty()) {
        trial.findings.await(
            FaultKind.FAILURE_UNTOLD,
            () -> about(trial, order.action).isEmpty() ? List.of(answer) : List.of());
        trial.findings.await(
            FaultKind.FAILURE_TOLD_TWICE,
            () -> {
              List<String> told =
                  about(trial, order.action).stream().map(one -> one.text("what")).toList();
              return told.size() > 1 ? told : List.of();
            });
      }
    }
  }

  private static boolean isBlockage(AnswerFields problem) {
    return problem.text("code").contains("blocked");
  }

  private static List<AnswerFields> about(SeedTrial trial, String script) {
    return trial.operator.problems().stream()
        .filter(problem -> (problem.text("what") + problem.text("why")).contains(script))
        .toList();
  }
}
