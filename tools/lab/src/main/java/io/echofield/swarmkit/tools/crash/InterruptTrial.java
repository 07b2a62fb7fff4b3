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
  private static final int BATCHES_IN_PEACE = 2;

  /**
   * Maximum number of refused batches. The store refuses some, because it cannot write sorted runs
   * while it is being interrupted.
   */
  private static final int REFUSALS_MAX = 40;

  private final SeededBatches load;
  private final Path node;
  private final TrialResults findings;
  private final SplittableRandom random;
  private volatile boolean over;
  private long acknowledged;
  private long begun;
  private int refusals;

  InterruptTrial(long seed, Path node, TrialResults findings) {
    this.load = new SeededBatches(seed);
    this.node = node;
    this.findings = findings;
    this.random = new SplittableRandom(seed);
  }

  void run() throws InvariantViolation, InterruptedException {
    while (acknowledged < BATCHES) {
      if (refusals > REFUSALS_MAX) {
        throw new InvariantViolation("the store makes no progress under interrupts", node);
      }
      write();
    }
    inspect();
    findings.count("batches acknowledged under interrupts", acknowledged);
  }

  /**
   * Opens without interrupts, then writes under interrupts until all is written or a batch is
   * refused.
   */
  private void write() throws InvariantViolation, InterruptedException {
    Thread writer = Thread.currentThread();
    over = false;
    Thread storm = new Thread(() -> storm(writer), "storm");
    try (MapDbStore store = TestStore.in(node)) {
      Restored restored = store.open();
      if (SeededBatches.batchesIn(restored) < acknowledged
          || SeededBatches.batchesIn(restored) > begun) {
        throw new InvariantViolation(
            Texts.format(
                "%d batches were acknowledged, but the store has %d",
                acknowledged, SeededBatches.batchesIn(restored)),
            node);
      }
      acknowledged = SeededBatches.batchesIn(restored);
      long inPeace = acknowledged + BATCHES_IN_PEACE;
      while (acknowledged < BATCHES) {
        if (acknowledged == inPeace) {
          storm.start();
        }
        begun = acknowledged + 1;
        store.commit(load.batch(begun));
        acknowledged = begun;
      }
    } catch (StoreException e) {
      refusals++;
      findings.count("refused under interrupts: " + e.reason());
    } catch (RuntimeException e) {
      throw new InvariantViolation(
          Texts.format("the store failed under interrupts at batch %d: %s", begun, e), node);
    } finally {
      over = true;
      boolean unused = Thread.interrupted();
      join(storm);
    }
  }

  private void inspect() throws InvariantViolation {
    Inspection inspection =
        Inspection.of(TestStore.in(node), node, load, acknowledged, acknowledged);
    findings.opened(inspection.withoutLoss(node));
  }

  private void storm(Thread writer) {
    while (!over) {
      writer.interrupt();
      try {
        TimeUnit.MICROSECONDS.sleep(random.nextInt(PAUSE_MICROS_MAX));
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  /** Joins the interrupting thread, whose last interrupt may arrive during the join. */
  private static void join(Thread storm) throws InterruptedException {
    try {
      storm.join();
    } catch (InterruptedException e) {
      storm.join();
    }
  }
}
