package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.io.FileTree;
import java.util.function.Consumer;

/**
 * An unsorted queue of paths with due times. Each sweep reads the whole queue, so there is a
 * minimum interval between sweeps. Not thread-safe.
 */
final class DueQueue {
  private final PathQueue queue;
  private final long sweepGapMillis;
  private long earliestDueMillis = Long.MAX_VALUE;
  private long earliestSweepMillis;

  DueQueue(FileTree tree, String name, long sweepGapMillis) {
    this.queue = new PathQueue(tree, name);
    this.sweepGapMillis = sweepGapMillis;
  }

  void add(String path, long dueMillis) {
    queue.add(new PathQueue.Item(path, dueMillis));
    earliestDueMillis = Math.min(earliestDueMillis, dueMillis);
  }

  /** Returns the time of the next useful sweep; {@link Long#MAX_VALUE} if the queue is empty. */
  long nextSweepMillis() {
    return Math.max(earliestDueMillis, earliestSweepMillis);
  }

  boolean hasOverflowed() {
    return queue.hasOverflowed();
  }

  /** Removes the paths that are due and passes them to an action, which may add them again. */
  void sweep(long nowMillis, Consumer<String> action) {
    if (nowMillis < nextSweepMillis()) {
      return;
    }
    earliestDueMillis = Long.MAX_VALUE;
    earliestSweepMillis = nowMillis + sweepGapMillis;
    for (long left = queue.size(); left > 0; left--) {
      PathQueue.Item item = queue.peek().orElseThrow();
      queue.remove();
      if (item.dueMillis() <= nowMillis) {
        action.accept(item.path());
      } else {
        add(item.path(), item.dueMillis());
      }
    }
  }
}
