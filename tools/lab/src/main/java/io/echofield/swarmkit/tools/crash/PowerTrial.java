package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/**
 * Simulates repeated power losses on one store. Deterministic for a given seed. Not thread-safe.
 */
final class PowerTrial implements PowerDisk.Moment {
  /** Number of different folders tested per power loss. */
  private static final int STATES_PER_LOSS = 3;

  /** The power fails before one operation in this many. */
  private static final int LOSS_ONE_IN = 30;

  /**
   * The power fails before one in this many rare operations, that is, all except write and force.
   */
  private static final int LOSS_ONE_IN_RARE = 10;

  /**
   * The first power loss comes after at most this many operations: early, or after some runs and
   * merges.
   */
  private static final int FIRST_LOSS_AFTER_MAX = 250;

  private static final Set<String> OFTEN = Set.of("write", "force");

  private static final int BATCHES_PER_LIFE_MAX = 30;
  private static final String NODE = "node";

  // Set at construction.
  private final Path folder;
  private final UnaryOperator<Disk> flaw;
  private final Trials trials;
  private final SeededBatches load;
  private final SplittableRandom random;

  // Mutable state.
  private int operationsToFirstLoss;
  private int lossesLeft;
  private int states;
  private long acknowledged;
  private long begun;

  /** A violation that was found while the store was running. */
  private Optional<InvariantViolation> broken = Optional.empty();

  // The folder for the next session, and its expected content.
  private Optional<Path> next = Optional.empty();
  private long nextAcknowledged;
  private long nextBegun;

  PowerTrial(long seed, int losses, Path folder, UnaryOperator<Disk> flaw, Trials trials)
      throws IOException {
    this.folder = folder.toRealPath();
    this.flaw = flaw;
    this.trials = trials;
    this.load = new SeededBatches(seed);
    this.random = new SplittableRandom(seed);
    this.operationsToFirstLoss = random.nextInt(FIRST_LOSS_AFTER_MAX);
    this.lossesLeft = losses;
  }

  void run() throws InvariantViolation, IOException {
    Path top = Files.createDirectories(folder.resolve("session-1"));
    for (int session = 2; lossesLeft > 0; session++) {
      live(top, new PowerDisk(top, folder.resolve("removed-" + session), this));
      if (next.isPresent()) {
        top = Files.move(next.get(), folder.resolve("session-" + session));
        acknowledged = nextAcknowledged;
        begun = nextBegun;
        next = Optional.empty();
      }
    }
  }

  /** Opens, writes for some time and closes; power losses are simulated meanwhile. */
  private void live(Path top, PowerDisk disk) throws InvariantViolation, IOException {
    try (MapDbStore store = TestStore.on(flaw.apply(disk), top.resolve(NODE))) {
      Restored restored = store.open();
      long found = SeededBatches.batchesIn(restored);
      if (found < acknowledged || found > begun) {
        throw new InvariantViolation(
            Texts.format(
                "%d to %d batches were written, but the store has %d", acknowledged, begun, found),
            top);
      }
      acknowledged = found;
      begun = found;
      for (int i = random.nextInt(BATCHES_PER_LIFE_MAX); i >= 0 && goesOn(); i--) {
        begun++;
        store.commit(load.batch(begun));
        acknowledged++;
      }
    } catch (StoreException | RuntimeException e) {
      throw new InvariantViolation("the store failed on a healthy disk: " + e, top);
    }
    if (broken.isPresent()) {
      throw broken.get();
    }
  }

  private boolean goesOn() {
    return lossesLeft > 0 && broken.isEmpty();
  }

  @Override
  public void before(PowerDisk disk, String operation) throws IOException {
    int oneIn = OFTEN.contains(operation) ? LOSS_ONE_IN : LOSS_ONE_IN_RARE;
    operationsToFirstLoss--;
    if (operationsToFirstLoss < 0 && goesOn() && random.nextInt(oneIn) == 0) {
      lossesLeft--;
      trials.findings().count("before " + operation);
      for (int i = 0; i < STATES_PER_LOSS && broken.isEmpty(); i++) {
        try {
          inspect(disk, random.nextLong());
        } catch (InvariantViolation e) {
          broken =
              Optional.of(
                  new InvariantViolation(
                      "power lost before %s: %s".formatted(operation, e.getMessage()), e.folder()));
        }
      }
      trials.tick();
    }
  }

  private void inspect(PowerDisk disk, long luck) throws InvariantViolation, IOException {
    states++;
    Path left = folder.resolve("left-" + states);
    disk.materialize(left, new UnsyncedDataLoss(luck));
    MapDbStore store = TestStore.on(flaw.apply(Disk.real()), left.resolve(NODE));
    try {
      Inspection inspection = Inspection.of(store, left, load, acknowledged, begun);
      trials.findings().opened(inspection.withoutLoss(left));
      trials.findings().count("folders opened");
    } catch (InvariantViolation e) {
      // Keep the folder as the power loss left it, not as the open changed it.
      Path evidence = folder.resolve("evidence-" + states);
      disk.materialize(evidence, new UnsyncedDataLoss(luck));
      throw new InvariantViolation(e.getMessage(), evidence);
    }
    FolderRemoval.remove(left);
    if (random.nextInt(STATES_PER_LOSS) == 0) {
      if (next.isPresent()) {
        FolderRemoval.remove(next.get());
      }
      disk.materialize(left, new UnsyncedDataLoss(luck));
      next = Optional.of(left);
      nextAcknowledged = acknowledged;
      nextBegun = begun;
    }
  }
}
