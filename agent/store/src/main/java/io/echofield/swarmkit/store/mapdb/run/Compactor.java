package io.echofield.swarmkit.store.mapdb.run;

import com.google.common.collect.AbstractIterator;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.store.mapdb.cell.Cell;
import io.echofield.swarmkit.store.mapdb.cell.MergedCells;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Merges runs in the background. It only reads immutable runs and writes a new one; the store then
 * replaces the old ones. Called under the store's lock, except {@link #mergeAll}.
 */
public final class Compactor {
  /**
   * Heap bytes required per Bloom filter key of a merged run. Storing the filter takes up to four
   * times its 10 bits per key, so a merge stays within a fifth of the heap.
   */
  static final int HEAP_BYTES_PER_KEY = 25;

  /**
   * All runs are merged when one in this many cells is an entry's tombstone. A removed entry has
   * about 9 cells with its indexes and their tombstones, so a fifth of all cells is then garbage.
   */
  private static final int CELLS_PER_REMOVED_ENTRY = 45;

  private final RunFiles files;
  private final long heapBytes;
  private final Executor executor;
  private final Consumer<String> warnings;

  /** Lock held for the duration of a merge. */
  private final Lock mergeLock = new ReentrantLock();

  private Optional<CompletableFuture<Optional<BatchRange>>> activeMerge = Optional.empty();
  private volatile boolean cancelled;

  /**
   * Number of runs when the last merge failed, or -1. The merge is retried when the number changes.
   */
  private volatile int runCountAtFailure = -1;

  public Compactor(RunFiles files, Executor executor, Consumer<String> warnings) {
    this(files, executor, warnings, Runtime.getRuntime().maxMemory());
  }

  Compactor(RunFiles files, Executor executor, Consumer<String> warnings, long heapBytes) {
    this.heapBytes = heapBytes;
    this.files = files;
    this.executor = executor;
    this.warnings = warnings;
  }

  /**
   * Starts a merge if there are enough runs of one size and none is in progress. Runs that are too
   * large for the heap stay as they are: that slows lookups a little, whereas the merge would
   * exhaust the heap after every restart.
   */
  public void mergeIfNeeded(List<Run> runs, long unitBytes) {
    if (activeMerge.isPresent() || runs.size() == runCountAtFailure) {
      return;
    }
    int first =
        isWasteful(runs) && fitsHeap(runs)
            ? 0
            : Tiers.firstToMerge(runs.stream().map(Run::bytes).toList(), unitBytes);
    if (first < runs.size() && fitsHeap(runs.subList(first, runs.size()))) {
      List<BatchRange> chosen = runs.subList(first, runs.size()).stream().map(Run::span).toList();
      activeMerge =
          Optional.of(
              CompletableFuture.supplyAsync(
                  () -> mergeOrWarn(chosen, first == 0, runs.size()), executor));
    }
  }

  /**
   * Whether removed entries waste enough space for a full merge. Only a merge that includes the
   * oldest run frees it.
   */
  private static boolean isWasteful(List<Run> runs) {
    return runs.size() > 1
        && runs.stream().mapToLong(Run::removedEntries).sum() * CELLS_PER_REMOVED_ENTRY
            > runs.stream().mapToLong(Run::count).sum();
  }

  private boolean fitsHeap(List<Run> runs) {
    return runs.stream().mapToLong(Run::bloomKeys).sum() * HEAP_BYTES_PER_KEY <= heapBytes;
  }

  /** Returns the run made since the last call, if any. */
  public Optional<BatchRange> pollMergedRun() {
    if (activeMerge.isEmpty() || !activeMerge.get().isDone()) {
      return Optional.empty();
    }
    Optional<BatchRange> made = activeMerge.get().join();
    activeMerge = Optional.empty();
    return made;
  }

  /**
   * Cancels a merge in progress and waits for its end. The next open finds a run that was already
   * sealed.
   */
  public void stop() {
    cancelled = true;
    activeMerge.ifPresent(CompletableFuture::join);
    activeMerge = Optional.empty();
    awaitMerge();
  }

  /** Waits until no merge is in progress. */
  private void awaitMerge() {
    mergeLock.lock();
    try {
      cancelled = false;
    } finally {
      mergeLock.unlock();
    }
  }

  /**
   * Merges all runs into one, in the caller's thread, without the store's lock.
   *
   * @param closed whether the store that owns these runs was closed
   * @return the new run's span; empty if {@link #stop} was called or the store was closed meanwhile
   */
  public Optional<BatchRange> mergeAll(
      List<BatchRange> spans, BooleanSupplier closed, Progress progress) throws IOException {
    mergeLock.lock();
    try {
      if (closed.getAsBoolean()) {
        return Optional.empty();
      }
      return merge(files, spans, true, () -> cancelled || closed.getAsBoolean(), progress);
    } finally {
      mergeLock.unlock();
    }
  }

  private Optional<BatchRange> mergeOrWarn(
      List<BatchRange> chosen, boolean includesOldest, int runCount) {
    mergeLock.lock();
    try {
      runCountAtFailure = -1;
      return merge(files, chosen, includesOldest, () -> cancelled, Progress.NONE);
    } catch (IOException | RuntimeException | Error e) {
      // Catch Error too: a merge that runs out of memory must not fail a batch that is already
      // durable.
      runCountAtFailure = runCount;
      warnings.accept(
          "runs of the ledger in %s could not be merged: %s"
              .formatted(files.folder().runs(), e.getMessage()));
      return Optional.empty();
    } finally {
      mergeLock.unlock();
    }
  }

  /**
   * Merges neighbouring runs into a new one; the old ones stay.
   *
   * @param includesOldest whether there is no older run: removed keys can then be dropped
   * @return the new run's span; empty if cancelled
   */
  static Optional<BatchRange> merge(
      RunFiles files,
      List<BatchRange> neighbours,
      boolean includesOldest,
      BooleanSupplier cancelled,
      Progress progress)
      throws IOException {
    BatchRange mergedRange =
        new BatchRange(neighbours.getFirst().first(), neighbours.getLast().last());
    List<Run> runs = new ArrayList<>();
    try {
      long count = 0;
      long bloomKeys = 0;
      for (BatchRange span : neighbours) {
        // Otherwise the merged run would have the damage, and valid checksums.
        Optional<String> damage =
            new Scrubber(files.disk(), false, flipped -> {}).checkRun(files, span);
        if (damage.isPresent()) {
          throw new IOException(
              "%s is damaged: %s; restart the agent".formatted(files.data(span), damage.get()));
        }
        Run run = Run.openToMerge(files, span);
        runs.add(run);
        count += run.count();
        bloomKeys += run.bloomKeys();
      }
      Collections.reverse(runs);
      List<Iterator<Cell>> newestFirst = new ArrayList<>();
      runs.forEach(run -> newestFirst.add(run.iteratorFrom(new byte[0], true)));
      Iterator<Cell> cells =
          retainedCells(new MergedCells(newestFirst), includesOldest, count, progress);
      boolean built = RunBuilder.build(files, mergedRange, cells, bloomKeys, cancelled);
      return built ? Optional.of(mergedRange) : Optional.empty();
    } finally {
      runs.forEach(Run::close);
    }
  }

  /** Returns the cells for a merged run, with or without removed keys. */
  private static Iterator<Cell> retainedCells(
      Iterator<Cell> cells, boolean withoutRemoved, long total, Progress progress) {
    return new AbstractIterator<>() {
      private long processedCount;

      @Override
      protected Cell computeNext() {
        while (cells.hasNext()) {
          Cell cell = cells.next();
          progress.report("merging runs", ++processedCount, total);
          if (!withoutRemoved || !cell.isTombstone()) {
            return cell;
          }
        }
        return endOfData();
      }
    };
  }
}
