package io.echofield.swarmkit.tools.it.campaign;

import java.util.List;

/** Until it is retried, a roll takes one text from machine to machine, and stops at a failure. */
final class RollCheck implements Check {
  @Override
  public void always(SeedTrial trial) {
    for (Order order : trial.orders) {
      if (order.kind == Order.Kind.ROLL && order.retries == 0) {
        // The task that a replacement takes over is no part of the roll.
        check(
            trial,
            order,
            trial.story.runs(order.action).stream()
                .filter(run -> order.machines.stream().anyMatch(one -> run.isOn(one.name)))
                .toList());
      }
    }
  }

  private static void check(SeedTrial trial, Order roll, List<RecordedRun> runs) {
    if (!runs.isEmpty()
        && roll.isUndisturbed()
        && roll.first.filter(van -> !runs.get(0).isOn(van.name)).isPresent()) {
      trial.findings.add(FaultKind.ROLL_OUT_OF_TURN, "it began with " + runs.get(0));
    }
    for (int turn = 1; turn < runs.size(); turn++) {
      RecordedRun run = runs.get(turn);
      RecordedRun before = runs.get(turn - 1);
      if (run.version() != before.version()) {
        trial.findings.add(FaultKind.ROLL_CHANGED_TEXT, runs.toString());
      }
      if (before.success().filter(line -> line < run.start()).isEmpty()) {
        trial.findings.add(
            FaultKind.ROLL_OUT_OF_TURN, run + " did not wait for a success of " + before);
      }
    }
  }
}
