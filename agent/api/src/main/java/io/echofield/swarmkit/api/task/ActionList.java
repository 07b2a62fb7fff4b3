package io.echofield.swarmkit.api.task;

import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code task.actions}.
 *
 * @param remediation the node's remediation mode, if it has reported one
 * @param complete false if the list of actions is truncated
 */
public record ActionList(
    String node, Optional<String> remediation, boolean complete, List<ActionRow> actions) {
  /** An action that the node offers. {@code operators} is true if only operators may request it. */
  public record ActionRow(
      String action,
      String help,
      boolean operators,
      boolean order,
      List<ParameterRow> parameters,
      String example) {}

  /** A parameter of an action. {@code allowed} describes its valid values. */
  public record ParameterRow(
      String name, String allowed, boolean needed, Optional<String> default_, String help) {}
}
