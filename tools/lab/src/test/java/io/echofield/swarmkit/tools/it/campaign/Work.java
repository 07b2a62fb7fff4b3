package io.echofield.swarmkit.tools.it.campaign;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A task or group that the operator has added, and what the operator did with it since. */
abstract class Work {
  final String id;
  final String action;
  final List<Machine> machines;

  /** The line of the story in which it was typed. */
  final int typed;

  /** The second operator, if it was typed there. */
  Optional<Machine> typedOn = Optional.empty();

  int retries;
  boolean isCancelled;

  Work(String id, String action, List<Machine> machines, int typed) {
    this.id = id;
    this.action = action;
    this.machines = machines;
    this.typed = typed;
  }

  /** Whether nothing has happened to its machines since it was typed. */
  boolean isUndisturbed() {
    return Stream.concat(machines.stream(), typedOn.stream())
        .allMatch(machine -> machine.isCalmSince(typed));
  }
}
