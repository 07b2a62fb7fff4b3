package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.io.FileTree;
import java.util.function.Consumer;
import java.util.function.Predicate;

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

  /** Ends the pause after the last sweep. */
  void allowSweep() {
    earliestSweepMillis = 0;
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
    queue.retain(item -> {
      if (item.value() <= nowMillis) {
        action.accept(item.path());
        return false;
      }
      earliestDueMillis = Math.min(earliestDueMillis, item.value());
      return true;
    });
  }

  /** Removes the paths that fail a test, whether or not they are due. */
  void retain(Predicate<String> wanted) {
    queue.retain(item -> wanted.test(item.path()));
  }

  /** Lets the next sweep begin with the path that is due first. */
  void sort() {
    queue.sort();
  }

  long size() {
    return queue.size();
  }
}
