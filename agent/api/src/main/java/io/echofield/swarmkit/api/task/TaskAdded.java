package io.echofield.swarmkit.api.task;

import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code task.add} and {@code task.check}. That for several machines is {@link
 * OfGroup}.
 *
 * @param addedBefore whether an earlier call with the same request added it; empty without a
 *     request
 */
public record TaskAdded(
    Optional<String> id, Optional<String> notice, Optional<Boolean> addedBefore) {
  /**
   * The answer for several machines.
   *
   * @param nodes in the order in which they get their tasks
   * @param batch how many of them at a time; empty if all
   */
  public record OfGroup(
      List<String> nodes,
      Optional<Integer> batch,
      Optional<String> notice,
      Optional<String> id,
      Optional<Boolean> addedBefore) {}
}
