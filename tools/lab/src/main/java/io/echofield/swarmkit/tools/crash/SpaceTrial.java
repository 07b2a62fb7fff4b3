package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Fills a disk, frees space, and fills it again before the next start. Not thread-safe. */
final class SpaceTrial {
  static final long DISK_BYTES = 40L << 20;

  /** Size of the filler file that is later deleted to free space. */
  private static final int FILLER_BYTES = 20 << 20;

  /** The disk is full long before this many batches. */
  private static final int BATCHES_MAX = 20_000;

  private static final int TRIES_WHEN_FULL = 5;
  private static final int BATCHES_AFTER_RECOVERY = 20;

  private final SeededBatches load;
  private final Path disk;
  private final Path storeFolder;
  private final TrialResults findings;
  private long acknowledgedBatches;

  SpaceTrial(long seed, Path disk, TrialResults findings) {
    this.load = new SeededBatches(seed);
    this.disk = disk;
    this.storeFolder = disk.resolve("node");
    this.findings = findings;
  }

  void run() throws InvariantViolation, IOException {
    Path filler = Files.write(disk.resolve("filler"), new byte[FILLER_BYTES]);
    Path rest = disk.resolve("rest");
    try (MapDbStore store = TestStore.create(storeFolder)) {
      store.open();
      while (commit(store)) {
        if (acknowledgedBatches == BATCHES_MAX) {
          throw new InvariantViolation("the store refused no batch on a full disk", storeFolder);
        }
      }
      // Another file takes the last space: reserved space remains usable, and nothing fails.
      SmallDisk.fill(rest);
      for (int i = 0; i < TRIES_WHEN_FULL; i++) {
        var _ = commit(store);
      }
      compare(store, "on a full disk");
      Files.delete(rest);
      Files.delete(filler);
      for (int i = 0; i < BATCHES_AFTER_RECOVERY; i++) {
        if (!commit(store)) {
          throw new InvariantViolation(
              "the store still refuses batches after space was freed", storeFolder);
        }
      }
      compare(store, "after space was freed");
      findings.count("full, then space again");
    } catch (StoreException e) {
      throw new InvariantViolation("cannot open the store: " + e.getMessage(), storeFolder);
    }
    inspect();
    SmallDisk.fill(rest);
    inspect();
    findings.count("opened on a full disk");
    Files.delete(rest);
    inspect();
  }

  /** Writes the next batch; returns false if there is no space, the only allowed reason. */
  private boolean commit(MapDbStore store) throws InvariantViolation {
    try {
      store.commit(load.batch(acknowledgedBatches + 1));
      acknowledgedBatches++;
      return true;
    } catch (StoreException e) {
      if (e.reason() != StoreException.Reason.NO_SPACE) {
        throw new InvariantViolation(
            "lack of space is reported as " + e.reason() + ": " + e.getMessage(), storeFolder);
      }
      findings.count("refused: NO_SPACE");
      return false;
    } catch (RuntimeException | Error e) {
      throw new InvariantViolation("the store failed for lack of space: " + e, storeFolder);
    }
  }

  private void compare(MapDbStore store, String when) throws InvariantViolation {
    Optional<String> difference =
        Inspection.difference(store, store.restored(), load, acknowledgedBatches);
    if (difference.isPresent()) {
      throw new InvariantViolation(when + ": " + difference.get(), storeFolder);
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
}
