package io.echofield.swarmkit.api.task;

import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code task.add} and {@code task.check}. For several machines, see {@link OfGroup}.
 *
 * @param addedBefore whether an earlier call with the same request ID added the task; empty without
 *     a request ID
 */
public record TaskAdded(
    Optional<String> id, Optional<String> notice, Optional<Boolean> addedBefore) {
  /**
   * The answer when a task is added for several machines.
   *
   * @param nodes the machines, in the order in which they get their tasks
   * @param batch how many machines run the task at a time; empty if all do
   */
  public record OfGroup(
      List<String> nodes,
      Optional<Integer> batch,
      Optional<String> notice,
      Optional<String> id,
      Optional<Boolean> addedBefore) {}
}
