package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.wire.collect.CollectHold;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Opens the {@link BatchPublisher} of each source when it is needed, and records its failures. Not
 * thread-safe.
 */
final class BatchPublishers {
  /** Maximum number of open publishers. Others are read from the disk again. */
  private static final int OPEN_MAX = 1_024;

  private final FileTree tree;
  private final MessageOutlet outlet;
  private final SourceRegistry registry;
  private final LongSupplier clock;
  private final Map<SourceKey, BatchPublisher> open = BoundedMap.lru(OPEN_MAX);

  BatchPublishers(
      FileTree tree, MessageOutlet outlet, SourceRegistry registry, LongSupplier clock) {
    this.tree = tree;
    this.outlet = outlet;
    this.registry = registry;
    this.clock = clock;
  }

  /**
   * Returns the result of work with a source's publisher; empty if the broker or the disk has
   * failed.
   */
  <R> Optional<R> attempt(SourceKey key, CallQueue.Work<BatchPublisher, R> work) {
    boolean starting = outlet.isStarting();
    try {
      if (!open.containsKey(key)) {
        open.put(key, new BatchPublisher(key, tree, outlet, registry, clock));
      }
      return Optional.of(work.apply(open.get(key)));
    } catch (IOException e) {
      open.remove(key);
      if (!starting && !Thread.currentThread().isInterrupted()) {
        registry.recordHold(
            key.station(), key.source(), CollectHold.NOT_PUBLISHED, FileErrors.of(e));
      }
      return Optional.empty();
    }
  }
}
