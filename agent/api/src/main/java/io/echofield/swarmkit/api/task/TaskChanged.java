package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.api.ReasonParts;
import java.util.Optional;

/**
 * The answer of {@code task.cancel}, {@code task.retry}, {@code task.approve} and {@code
 * task.reopen}.
 *
 * @param group what changed in the group; empty for a single task
 * @param cancelling whether a machine may still be running the cancelled task
 * @param state the state of a single task after it was cancelled
 * @param why the state after a cancel, as a sentence
 */
public record TaskChanged(
    String id,
    Optional<OfGroup> group,
    Optional<Boolean> cancelling,
    Optional<ReasonParts> state,
    Optional<String> why) {
  /**
   * What changed in a group.
   *
   * @param tasks the number of tasks that changed
   * @param continued whether a retry resumed the group's rollout
   */
  public record OfGroup(int tasks, Optional<Boolean> continued) implements Inlined {}
}
