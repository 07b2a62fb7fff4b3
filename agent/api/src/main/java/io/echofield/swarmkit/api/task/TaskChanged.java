package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.api.ReasonParts;
import java.util.Optional;

/**
 * The answer of {@code task.cancel}, {@code task.retry}, {@code task.approve} and {@code
 * task.reopen}.
 *
 * @param group empty for a single task
 * @param cancelling a machine may still run what was cancelled
 * @param state that of a single task after a cancel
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
   * @param tasks how many of its tasks
   * @param continued whether a retry continued its roll
   */
  public record OfGroup(int tasks, Optional<Boolean> continued) implements Inlined {}
}
