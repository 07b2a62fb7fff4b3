package io.echofield.swarmkit.feature.collect.messages.base;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.data.delivery.Confined;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.data.io.FileFailures;
import io.echofield.swarmkit.feature.collect.messages.MessageBatch;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.RowStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.LongSupplier;

/**
 * Gathers the small batches of one source for the {@link RowStore}, which saves flushes, and
 * reports the state of its rows. No receipt covers a queued batch, so it may be dropped. Not
 * thread-safe.
 */
final class RowQueue {
  private static final int BATCHES_MAX = 16;

  /** Pause after a failed write, and between two checks of whether a problem has ended. */
  private static final long RETRY_MILLIS = 30_000;

  private final SourceKey key;
  private final Confined<RowStore> store;
  private final SourceRegistry registry;
  private final LongSupplier clock;
  private final long publishedEnd;
  private final List<OfferedRows> queued = new ArrayList<>();
  private long gatherEndMillis = Long.MIN_VALUE;
  private long recheckMillis = Long.MIN_VALUE;
  private boolean canStore = true;

  // A failure that only a write shows is reported until another write succeeds.
  private String writeFailure = "";
  private long retryMillis = Long.MIN_VALUE;

  /** See {@link RowIndex#loseBefore} for {@code publishedEnd}. */
  RowQueue(
      SourceKey key,
      Confined<RowStore> store,
      SourceRegistry registry,
      LongSupplier clock,
      long publishedEnd) {
    this.key = key;
    this.store = store;
    this.registry = registry;
    this.clock = clock;
    this.publishedEnd = publishedEnd;
  }

  /** Whether storing is worth trying, as of the last flush. */
  boolean canStore() {
    return canStore;
  }

  void add(OfferedRows batch) {
    queued.add(
        canStore
            ? batch
            : new OfferedRows(
                batch.offer(), Optional.empty(), batch.parcel(), batch.awaitsBroker()));
  }

  /** Returns when the next flush is due; {@code Long.MAX_VALUE} if none is. */
  long dueMillis() {
    if (queued.isEmpty()) {
      return recheckMillis;
    }
    return queued.size() < BATCHES_MAX ? gatherEndMillis : Long.MIN_VALUE;
  }

  /** Stores what is queued, if possible. Returns the synced index; empty if it cannot be read. */
  @CanIgnoreReturnValue
  Optional<RowIndex> flush() {
    List<OfferedRows> batches = List.copyOf(queued);
    queued.clear();
    boolean writes = batches.stream().anyMatch(batch -> batch.content().isPresent());
    KnownSource source = registry.get(key);
    try {
      RowStore.Stored stored = store.call(rows -> rows.store(source, publishedEnd, batches));
      if (batches.stream().map(OfferedRows::offer).anyMatch(stored.index()::hasRows)
          && clock.getAsLong() >= retryMillis) {
        writeFailure = "";
      }
      if (writes) {
        gatherEndMillis = clock.getAsLong() + MessageBatch.SYNC_MILLIS;
      }
      report(stored.status());
      return Optional.of(stored.index());
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw new CancellationException("the node is stopping");
      } else if (writes) {
        writeFailure = FileFailures.reason(e);
        retryMillis = clock.getAsLong() + RETRY_MILLIS;
        // This removes a torn row, and shows whether the cause can be seen without writing.
        return flush();
      }
      report(
          source.getRows().toBuilder().clearWarning().setFailure(FileFailures.reason(e)).build());
      return Optional.empty();
    }
  }

  private void report(RowStatus status) {
    long now = clock.getAsLong();
    if (!status.getFailure().isEmpty()) {
      writeFailure = "";
      retryMillis = now;
    }
    canStore = status.getFailure().isEmpty() && now >= retryMillis;
    recheckMillis = canStore && status.getWarning().isEmpty() ? Long.MAX_VALUE : now + RETRY_MILLIS;
    registry.recordRows(
        key, writeFailure.isEmpty() ? status : status.toBuilder().setFailure(writeFailure).build());
  }
}
