package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.List;
import java.util.Optional;

/**
 * Reads when a task's last attempt ran. {@link TaskView#updated} does not tell: it is the latest
 * time on the clocks of several machines. Has no side effects.
 */
public final class AttemptTimes {
  /** Maximum number of a task's entries that are searched for its last attempt. */
  public static final int HISTORY_MAX = 64;

  private AttemptTimes() {}

  /**
   * Returns when a done or failed task ended; empty if its last step is dated before an entry that
   * led to it, because the machine's clock is behind.
   */
  public static Optional<Long> endMillis(SwarmNode node, TaskView task) {
    HybridTime end = lastStep(node, task).map(Entry::hlc).orElse(task.updated());
    return end.compareTo(task.updated()) < 0 ? Optional.empty() : Optional.of(end.wallMillis());
  }

  /** Returns the entry with which the holder brought the last attempt to its current phase. */
  public static Optional<Entry> lastStep(SwarmNode node, TaskView task) {
    return lastStep(task, node.ledger().reader().history(task.id().key(), 0, HISTORY_MAX));
  }

  /** As {@link #lastStep(SwarmNode, TaskView)}, among the given entries of the task. */
  public static Optional<Entry> lastStep(TaskView task, List<StoredEntry> history) {
    return history.stream()
        .map(StoredEntry::entry)
        .filter(entry -> task.holder().equals(Optional.of(entry.author())))
        .filter(entry ->
            entry.body() instanceof Body.Life step
                && step.gen() == task.gen()
                && step.term() == task.term()
                && step.phase() == task.phase())
        .findFirst();
  }

  /**
   * Returns the duration of an attempt; empty if its start and end cannot be by the same clock. A
   * time before the task's creation comes from a clock that is behind.
   */
  public static Optional<Long> seconds(long createdMillis, long startMillis, long endMillis) {
    boolean onlyStartIsBehind = startMillis < createdMillis && endMillis >= createdMillis;
    return onlyStartIsBehind || endMillis < startMillis
        ? Optional.empty()
        : Optional.of((endMillis - startMillis + 500) / 1_000);
  }
}
