package io.echofield.swarmkit.tools.sim.alert;

import io.echofield.swarmkit.core.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** Collects the checkers' findings, each with its time and sender. */
final class AlertViolations {
  private final LongSupplier clock;
  private final List<String> lines = new ArrayList<>();

  AlertViolations(LongSupplier clock) {
    this.clock = clock;
  }

  void report(Station sender, String description) {
    lines.add(
        Texts.format("%.0f s: %s %s", clock.getAsLong() / 1e3, sender.node.id(), description));
  }

  List<String> lines() {
    return List.copyOf(lines);
  }
}
