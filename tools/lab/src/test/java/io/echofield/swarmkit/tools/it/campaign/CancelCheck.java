package io.echofield.swarmkit.tools.it.campaign;

import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A cancelled order has stopped or says that it has not, and a connected machine stops it. */
final class CancelCheck implements Check {
  private record Stopped(String script, String machine) {}

  /** The line of the story at which a machine itself showed an order as cancelled and ended. */
  private final Map<Stopped, Integer> confirmed = new HashMap<>();

  @Override
  public void always(SeedTrial trial) {
    for (Order order : trial.orders) {
      for (Answer.Part part : cancelled(trial, order)) {
        if (!trial.operator.show(part.id()).isCancelling()) {
          order.cancelledRuns.stream()
              .filter(run -> isOf(order, part, run.machine()) && run.isAlive())
              .forEach(run -> trial.findings.add(FaultKind.CANCELLED_BUT_RUNS, run.toString()));
        }
      }
    }
    for (RecordedRun run : trial.story.runs()) {
      Integer line = confirmed.get(new Stopped(run.script(), run.machine()));
      if (line != null && run.start() >= line) {
        trial.findings.add(FaultKind.CANCELLED_BUT_RUNS, run + " started afterwards");
      }
    }
  }

  @Override
  public void eventually(SeedTrial trial) throws Exception {
    trial.findings.await(
        FaultKind.CANCEL_NEVER_ENDS,
        () -> {
          List<String> unfinished = new ArrayList<>();
          for (Order order : trial.orders) {
            for (Answer.Part part : cancelled(trial, order)) {
              for (Machine machine : trial.fleet.all(Machine::isConnected)) {
                if (isOf(order, part, machine.name) && !confirms(trial, order, part, machine)) {
                  unfinished.add(order.action + " on " + machine.name);
                }
              }
            }
          }
          return unfinished;
        });
  }

  private boolean confirms(SeedTrial trial, Order order, Answer.Part part, Machine machine) {
    boolean mayAwaitAnother = order.kind == Order.Kind.ANY && !trial.fleet.isComplete();
    if ((!mayAwaitAnother && trial.operator.show(part.id()).isCancelling())
        || trial.story.alive(machine).stream().anyMatch(run -> run.script().equals(order.action))) {
      return false;
    }
    // The machine may have forgotten the task.
    Answer own =
        new Answer(
            new AnswerFields(
                machine.agent().api().call("task.show", Map.of("id", part.id())).document()));
    if (own.is("cancelled") && !own.isCancelling()) {
      confirmed.putIfAbsent(new Stopped(order.action, machine.name), trial.story.now());
    }
    return true;
  }

  private static boolean isOf(Order order, Answer.Part part, String machine) {
    return order.kind == Order.Kind.ANY || part.machine().equals(machine);
  }

  private static List<Answer.Part> cancelled(SeedTrial trial, Order order) {
    return order.isCancelled
        ? trial.operator.show(order.id).parts().stream()
            .filter(part -> part.is("cancelled") && !part.id().isEmpty())
            .toList()
        : List.of();
  }
}
