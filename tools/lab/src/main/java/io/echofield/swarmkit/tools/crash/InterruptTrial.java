package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Interrupts the writing thread continuously. The store may then postpone its maintenance and
 * finally refuse batches, but it must not lose data, fail or need a repair.
 */
final class InterruptTrial {
  private static final int BATCHES = 120;
  private static final int PAUSE_MICROS_MAX = 400;

  /**
   * Number of batches written without interrupts after each open, so that the store can catch up on
   * maintenance.
   */
  private static final int UNINTERRUPTED_BATCHES = 2;

  /**
   * Maximum number of refused batches. The store refuses some, because it cannot write sorted runs
   * while it is being interrupted.
   */
  private static final int REFUSALS_MAX = 40;

  private final SeededBatches load;
  private final Path storeFolder;
  private final TrialResults findings;
  private final SplittableRandom random;
  private volatile boolean stopped;
  private long acknowledgedBatches;
  private long startedBatches;
  private int refusals;

  InterruptTrial(long seed, Path storeFolder, TrialResults findings) {
    this.load = new SeededBatches(seed);
    this.storeFolder = storeFolder;
    this.findings = findings;
    this.random = new SplittableRandom(seed);
  }

  void run() throws InvariantViolation, InterruptedException {
    while (acknowledgedBatches < BATCHES) {
      if (refusals > REFUSALS_MAX) {
        throw new InvariantViolation("the store makes no progress under interrupts", storeFolder);
      }
      write();
    }
    inspect();
    findings.count("batches acknowledged under interrupts", acknowledgedBatches);
  }

  /**
   * Opens without interrupts, then writes under interrupts until all is written or a batch is
   * refused.
   */
  private void write() throws InvariantViolation, InterruptedException {
    Thread writer = Thread.currentThread();
    stopped = false;
    Thread interrupter = new Thread(() -> interruptRepeatedly(writer), "storm");
    try (MapDbStore store = TestStore.create(storeFolder)) {
      Restored restored = store.open();
      if (SeededBatches.batchesIn(restored) < acknowledgedBatches
          || SeededBatches.batchesIn(restored) > startedBatches) {
        throw new InvariantViolation(
            Texts.format(
                "%d batches were acknowledged, but the store has %d",
                acknowledgedBatches, SeededBatches.batchesIn(restored)),
            storeFolder);
      }
      acknowledgedBatches = SeededBatches.batchesIn(restored);
      long lastUninterrupted = acknowledgedBatches + UNINTERRUPTED_BATCHES;
      while (acknowledgedBatches < BATCHES) {
        if (acknowledgedBatches == lastUninterrupted) {
          interrupter.start();
        }
        startedBatches = acknowledgedBatches + 1;
        store.commit(load.batch(startedBatches));
        acknowledgedBatches = startedBatches;
      }
    } catch (StoreException e) {
      refusals++;
      findings.count("refused under interrupts: " + e.reason());
    } catch (RuntimeException e) {
      throw new InvariantViolation(
          Texts.format("the store failed under interrupts at batch %d: %s", startedBatches, e),
          storeFolder);
    } finally {
      stopped = true;
      var _ = Thread.interrupted();
      join(interrupter);
    }
  }

  private void inspect() throws InvariantViolation {
    Inspection inspection =
        Inspection.of(
            TestStore.create(storeFolder),
            storeFolder,
            load,
            acknowledgedBatches,
            acknowledgedBatches);
    findings.recordOpen(inspection.requireNoLoss(storeFolder));
  }

  private void interruptRepeatedly(Thread writer) {
    while (!stopped) {
      writer.interrupt();
      try {
        TimeUnit.MICROSECONDS.sleep(random.nextInt(PAUSE_MICROS_MAX));
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  /** Joins the interrupting thread, whose last interrupt may arrive during the join. */
  private static void join(Thread interrupter) throws InterruptedException {
    try {
      interrupter.join();
    } catch (InterruptedException e) {
      interrupter.join();
    }
  }
}
