package io.echofield.swarmkit.api.task;

import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code task.actions}.
 *
 * @param remediation the node's mode, if it has reported one
 * @param complete false if the node has further actions
 */
public record ActionList(
    String node, Optional<String> remediation, boolean complete, List<ActionRow> actions) {
  /** {@code operators}: whether only they may order it. */
  public record ActionRow(
      String action,
      String help,
      boolean operators,
      boolean order,
      List<ParameterRow> parameters,
      String example) {}

  /** {@code allowed}: its values, in words. */
  public record ParameterRow(
      String name, String allowed, boolean needed, Optional<String> default_, String help) {}
}
