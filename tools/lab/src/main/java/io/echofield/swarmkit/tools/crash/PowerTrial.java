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
final class PowerTrial implements PowerDisk.OperationListener {
  /** Number of different folders tested per power loss. */
  private static final int STATES_PER_LOSS = 3;

  /** Inverse probability of a power loss before an operation. */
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

  private static final Set<String> FREQUENT_OPERATIONS = Set.of("write", "force");

  private static final int BATCHES_PER_SESSION_MAX = 30;
  private static final String NODE = "node";

  // Set at construction.
  private final Path folder;
  private final UnaryOperator<Disk> diskDecorator;
  private final Trials trials;
  private final SeededBatches load;
  private final SplittableRandom random;

  // Mutable state.
  private int operationsToFirstLoss;
  private int lossesLeft;
  private int states;
  private long acknowledgedBatches;
  private long startedBatches;

  /** A violation that was found while the store was running. */
  private Optional<InvariantViolation> violation = Optional.empty();

  // The folder for the next session, and its expected content.
  private Optional<Path> nextFolder = Optional.empty();
  private long nextAcknowledgedBatches;
  private long nextStartedBatches;

  PowerTrial(long seed, int losses, Path folder, UnaryOperator<Disk> diskDecorator, Trials trials)
      throws IOException {
    this.folder = folder.toRealPath();
    this.diskDecorator = diskDecorator;
    this.trials = trials;
    this.load = new SeededBatches(seed);
    this.random = new SplittableRandom(seed);
    this.operationsToFirstLoss = random.nextInt(FIRST_LOSS_AFTER_MAX);
    this.lossesLeft = losses;
  }

  void run() throws InvariantViolation, IOException {
    Path root = Files.createDirectories(folder.resolve("session-1"));
    for (int session = 2; lossesLeft > 0; session++) {
      runSession(root, new PowerDisk(root, folder.resolve("removed-" + session), this));
      if (nextFolder.isPresent()) {
        root = Files.move(nextFolder.get(), folder.resolve("session-" + session));
        acknowledgedBatches = nextAcknowledgedBatches;
        startedBatches = nextStartedBatches;
        nextFolder = Optional.empty();
      }
    }
  }

  /** Opens, writes for some time and closes; power losses are simulated meanwhile. */
  private void runSession(Path root, PowerDisk disk) throws InvariantViolation, IOException {
    try (MapDbStore store =
        TestStore.createDeterministic(diskDecorator.apply(disk), root.resolve(NODE))) {
      Restored restored = store.open();
      long found = SeededBatches.batchesIn(restored);
      if (found < acknowledgedBatches || found > startedBatches) {
        throw new InvariantViolation(
            Texts.format(
                "%d to %d batches were written, but the store has %d",
                acknowledgedBatches, startedBatches, found),
            root);
      }
      acknowledgedBatches = found;
      startedBatches = found;
      for (int i = random.nextInt(BATCHES_PER_SESSION_MAX); i >= 0 && shouldContinue(); i--) {
        startedBatches++;
        store.commit(load.batch(startedBatches));
        acknowledgedBatches++;
      }
    } catch (StoreException | RuntimeException e) {
      throw new InvariantViolation("the store failed on a healthy disk: " + e, root);
    }
    if (violation.isPresent()) {
      throw violation.get();
    }
  }

  private boolean shouldContinue() {
    return lossesLeft > 0 && violation.isEmpty();
  }

  @Override
  public void beforeOperation(PowerDisk disk, String operation) throws IOException {
    int oneIn = FREQUENT_OPERATIONS.contains(operation) ? LOSS_ONE_IN : LOSS_ONE_IN_RARE;
    operationsToFirstLoss--;
    if (operationsToFirstLoss < 0 && shouldContinue() && random.nextInt(oneIn) == 0) {
      lossesLeft--;
      trials.findings().count("before " + operation);
      for (int i = 0; i < STATES_PER_LOSS && violation.isEmpty(); i++) {
        try {
          inspect(disk, random.nextLong());
        } catch (InvariantViolation e) {
          violation =
              Optional.of(
                  new InvariantViolation(
                      "power lost before %s: %s".formatted(operation, e.getMessage()), e.folder()));
        }
      }
      trials.tick();
    }
  }

  private void inspect(PowerDisk disk, long lossSeed) throws InvariantViolation, IOException {
    states++;
    Path crashImage = folder.resolve("left-" + states);
    disk.materialize(crashImage, new UnsyncedDataLoss(lossSeed));
    MapDbStore store =
        TestStore.createDeterministic(diskDecorator.apply(Disk.real()), crashImage.resolve(NODE));
    try {
      Inspection inspection =
          Inspection.of(store, crashImage, load, acknowledgedBatches, startedBatches);
      trials.findings().recordOpen(inspection.requireNoLoss(crashImage));
      trials.findings().count("folders opened");
    } catch (InvariantViolation e) {
      // Recreate the state right after the power loss as evidence, because opening the store
      // modified it.
      Path evidence = folder.resolve("evidence-" + states);
      disk.materialize(evidence, new UnsyncedDataLoss(lossSeed));
      throw new InvariantViolation(e.getMessage(), evidence);
    }
    FolderRemoval.remove(crashImage);
    if (random.nextInt(STATES_PER_LOSS) == 0) {
      if (nextFolder.isPresent()) {
        FolderRemoval.remove(nextFolder.get());
      }
      disk.materialize(crashImage, new UnsyncedDataLoss(lossSeed));
      nextFolder = Optional.of(crashImage);
      nextAcknowledgedBatches = acknowledgedBatches;
      nextStartedBatches = startedBatches;
    }
  }
}
