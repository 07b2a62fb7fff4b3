package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.lab.StoreComparison;
import io.echofield.swarmkit.lab.StoreModel;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Runs a workload of two opens and some batches on a disk with one fault. Not thread-safe. */
final class IoTrial {
  /** Enough batches for several runs and a merge of all of them. */
  private static final int BATCHES = 24;

  /** The store is closed and opened again after this many batches. */
  private static final int BATCHES_BEFORE_REOPEN = 18;

  /** After this many batches refused for lack of space, the writer closes the store. */
  private static final int REFUSALS_MAX = 2;

  /**
   * The failure reasons that a disk fault may cause. The store must not report it as damaged
   * content.
   */
  private static final Set<StoreException.Reason> ALLOWED_REASONS =
      EnumSet.of(
          StoreException.Reason.IO,
          StoreException.Reason.NO_SPACE,
          StoreException.Reason.NOT_WRITABLE);

  private final FaultyDisk disk;
  private final SeededBatches load;
  private final Path storeFolder;
  private final TrialResults findings;
  private long acknowledgedBatches;
  private long startedBatches;

  IoTrial(FaultyDisk disk, SeededBatches load, Path storeFolder, TrialResults findings) {
    this.disk = disk;
    this.load = load;
    this.storeFolder = storeFolder;
    this.findings = findings;
  }

  void run() throws InvariantViolation {
    write(TestStore.createDeterministic(disk, storeFolder), BATCHES_BEFORE_REOPEN);
    write(TestStore.createDeterministic(disk, storeFolder), BATCHES);
    if (acknowledgedBatches < BATCHES && disk.firstFailure().isEmpty()) {
      throw new InvariantViolation(
          "no fault was injected, but the store stopped at batch " + acknowledgedBatches,
          storeFolder);
    }
    MapDbStore store = TestStore.createDeterministic(Disk.real(), storeFolder);
    Inspection inspection =
        Inspection.of(store, storeFolder, load, acknowledgedBatches, startedBatches);
    findings.recordOpen(inspection.requireNoLoss(storeFolder));
    acknowledgedBatches = inspection.batches();
    startedBatches = acknowledgedBatches;
    // The store must recover: it must accept new batches and keep them after reopening.
    write(TestStore.createDeterministic(Disk.real(), storeFolder), acknowledgedBatches + 2);
    write(TestStore.createDeterministic(Disk.real(), storeFolder), acknowledgedBatches);
    if (acknowledgedBatches != startedBatches) {
      throw new InvariantViolation("the store still fails on a healthy disk", storeFolder);
    }
  }

  /**
   * Opens the store, writes until batch {@code last} or the first failure, and closes the store.
   */
  private void write(MapDbStore store, long last) throws InvariantViolation {
    try (store) {
      Restored restored = store.open();
      long found = SeededBatches.batchesIn(restored);
      if (found < acknowledgedBatches || found > startedBatches) {
        throw new InvariantViolation(
            Texts.format(
                "%d to %d batches were written, but the store has %d",
                acknowledgedBatches, startedBatches, found),
            storeFolder);
      }
      acknowledgedBatches = found;
      startedBatches = found;
      int refusalsLeft = REFUSALS_MAX;
      while (acknowledgedBatches < last) {
        startedBatches = acknowledgedBatches + 1;
        try {
          store.commit(load.batch(startedBatches));
          acknowledgedBatches = startedBatches;
        } catch (StoreException e) {
          refusalsLeft = checkRefusal(store, e, refusalsLeft);
        }
      }
    } catch (StoreException e) {
      if (!ALLOWED_REASONS.contains(e.reason())) {
        throw new InvariantViolation(
            "a disk error was reported as damaged data: " + e.getMessage(), storeFolder);
      }
      findings.count("refused: " + e.reason());
    } catch (UncheckedIOException e) {
      findings.count("look-up failed");
    } catch (RuntimeException | Error e) {
      throw new InvariantViolation("the store failed: " + e, storeFolder);
    }
  }

  /**
   * Checks a refused batch and returns the remaining retries. A driver retries after NO_SPACE, so
   * the store must hold all earlier batches and nothing of this one.
   */
  private int checkRefusal(MapDbStore store, StoreException refusal, int refusalsLeft)
      throws StoreException, InvariantViolation {
    if (refusal.reason() != StoreException.Reason.NO_SPACE) {
      throw refusal;
    }
    startedBatches = acknowledgedBatches;
    StoreModel model = load.model(startedBatches);
    Optional<String> difference =
        StoreComparison.compareRestored(store.restored(), model.restored())
            .or(() ->
                StoreComparison.compareEntries(
                    "arrivals",
                    store.reader().arrivals(0, Integer.MAX_VALUE),
                    model.ledger().all()));
    if (difference.isPresent()) {
      throw new InvariantViolation(
          "after a batch was refused for lack of space: " + difference.get(), storeFolder);
    }
    if (refusalsLeft == 0) {
      throw refusal;
    }
    return refusalsLeft - 1;
  }
}
