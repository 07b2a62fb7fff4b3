package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.lab.StoreComparison;
import io.echofield.swarmkit.lab.StoreModel;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * The state of a folder when it is opened after a crash.
 *
 * @param batches the number of stored batches
 * @param openMicros how long the open took
 * @param notices the store's notices for the operator
 */
record Inspection(long batches, long openMicros, List<String> notices) {
  /**
   * Maximum CPU time for opening one of these small stores. Wall time is not used, because it
   * depends on the machine's load.
   */
  private static final long OPEN_CPU_MILLIS_MAX = 5_000;

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /**
   * Opens a store, compares everything in it with the model, and closes it.
   *
   * @param batchesMin batches that were acknowledged
   * @param batchesMax batches that were started
   * @throws InvariantViolation if the store cannot be opened, or something is missing, wrong or
   *     unexpected
   */
  static Inspection of(
      MapDbStore store, Path folder, SeededBatches load, long batchesMin, long batchesMax)
      throws InvariantViolation {
    try (store) {
      long cpuBefore = THREADS.getCurrentThreadCpuTime();
      long before = System.nanoTime();
      Restored restored = store.open();
      long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - before);
      long cpuMillis = TimeUnit.NANOSECONDS.toMillis(THREADS.getCurrentThreadCpuTime() - cpuBefore);
      long batches = SeededBatches.batchesIn(restored);
      Optional<String> difference =
          checkBatchCount(batches, batchesMin, batchesMax)
              .or(() -> difference(store, restored, load, batches));
      if (difference.isPresent()) {
        throw new InvariantViolation(difference.get() + noticesOf(store), folder);
      }
      if (cpuMillis > OPEN_CPU_MILLIS_MAX) {
        throw new InvariantViolation("opening took " + cpuMillis + " ms of CPU time", folder);
      }
      return new Inspection(batches, micros, store.notices());
    } catch (StoreException | RuntimeException e) {
      throw new InvariantViolation(
          "cannot open and read the store: " + e + noticesOf(store), folder);
    }
  }

  /** Returns the first difference between an open store and the model after this many batches. */
  static Optional<String> difference(
      MapDbStore store, Restored restored, SeededBatches load, long batches) {
    StoreModel model = load.model(batches);
    return StoreComparison.compareRestored(restored, model.restored())
        .or(() -> StoreComparison.compareRestored(store.restored(), model.restored()))
        .or(() -> StoreComparison.compareAll(store.reader(), model))
        .or(() ->
            StoreComparison.compareRandomQueries(
                store.reader(), model, load.source(), new SplittableRandom(batches)));
  }

  /** Checks that the notices report nothing worse than an incomplete batch. */
  Inspection requireNoLoss(Path folder) throws InvariantViolation {
    for (String notice : notices) {
      if (!isHarmless(notice)) {
        throw new InvariantViolation("unexpected notice after a crash: " + notice, folder);
      }
    }
    return this;
  }

  boolean hasTruncatedBatch() {
    return notices.stream().anyMatch(Inspection::isTruncation);
  }

  private static boolean isTruncation(String notice) {
    return notice.startsWith("cut ") && notice.contains("of an incomplete batch");
  }

  /** Whether a notice only reports that a full disk delays writing and merging runs. */
  private static boolean isHarmless(String notice) {
    boolean waits = notice.contains("could not be merged") || notice.contains("nothing is lost");
    return isTruncation(notice) || (waits && notice.contains("No space left"));
  }

  private static Optional<String> checkBatchCount(long batches, long batchesMin, long batchesMax) {
    if (batches < batchesMin) {
      return Optional.of(
          Texts.format(
              "batch %d was acknowledged, but the store has only %d", batchesMin, batches));
    }
    return batches <= batchesMax
        ? Optional.empty()
        : Optional.of(
            Texts.format(
                "only %d batches were started, but the store has %d", batchesMax, batches));
  }

  private static String noticesOf(MapDbStore store) {
    return store.notices().isEmpty() ? "" : "; notices: " + String.join("; ", store.notices());
  }
}
