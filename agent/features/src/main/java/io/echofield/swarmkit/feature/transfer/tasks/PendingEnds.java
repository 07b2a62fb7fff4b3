package io.echofield.swarmkit.feature.transfer.tasks;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.event.Command.EndTransfers.End;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Collects the results of finished transfers while further files arrive. Written one by one, each
 * would cost a message and a flush of the disk. Not thread-safe.
 */
final class PendingEnds {
  static final long BATCH_INTERVAL_MILLIS = 1_000;

  /** Writes results to the store, and returns whether it accepted them. */
  private final Predicate<List<End>> writer;

  private final Map<TaskKey, End> pending = new LinkedHashMap<>();
  private List<End> lastWritten = List.of();
  private long dueMillis = Long.MIN_VALUE;

  PendingEnds(Predicate<List<End>> writer) {
    this.writer = writer;
  }

  /** Queues a result. Callers repeat this until the ledger shows it. */
  void add(End end) {
    if (!lastWritten.contains(end)) {
      pending.putIfAbsent(end.task(), end);
    }
  }

  /**
   * Writes the results that are due, and returns when to call again. {@code moreExpected} is true
   * if further files are expected.
   */
  @CanIgnoreReturnValue
  long write(boolean moreExpected, long nowMillis) {
    if (!pending.isEmpty() && (!moreExpected || nowMillis >= dueMillis)) {
      List<End> ends = List.copyOf(pending.values());
      pending.clear();
      dueMillis = nowMillis + BATCH_INTERVAL_MILLIS;
      lastWritten = writer.test(ends) ? ends : List.of();
    }
    return pending.isEmpty() ? Long.MAX_VALUE : dueMillis;
  }
}
