package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Uses a disk that its kernel makes read-only while the store writes, as after an error. Not
 * thread-safe.
 */
final class ReadOnlyTrial {
  static final long DISK_BYTES = 64L << 20;

  private static final int INITIAL_BATCHES = 25;
  private static final int READ_ONLY_ATTEMPTS = 5;

  private final SeededBatches load;
  private final SmallDisk disk;
  private final Path storeFolder;
  private final TrialResults findings;

  ReadOnlyTrial(long seed, SmallDisk disk, TrialResults findings) {
    this.load = new SeededBatches(seed);
    this.disk = disk;
    this.storeFolder = disk.folder().resolve("node");
    this.findings = findings;
  }

  void run() throws InvariantViolation, IOException, InterruptedException {
    long acknowledged = 0;
    try (MapDbStore store = TestStore.create(storeFolder)) {
      store.open();
      while (acknowledged < INITIAL_BATCHES) {
        store.commit(load.batch(acknowledged + 1));
        acknowledged++;
      }
      disk.forceReadOnly();
      for (int i = 0; i < READ_ONLY_ATTEMPTS; i++) {
        requireRefusal(store, acknowledged + 1);
      }
    } catch (StoreException e) {
      throw new InvariantViolation(
          "the store failed on a healthy disk: " + e.getMessage(), storeFolder);
    }
    try (MapDbStore store = TestStore.create(storeFolder)) {
      long readable = store.open().arrivals();
      if (readable < acknowledged) {
        throw new InvariantViolation(
            "only " + readable + " of " + acknowledged + " entries are readable", storeFolder);
      }
      requireRefusal(store, acknowledged + 1);
      findings.count("opened to read");
    } catch (StoreException e) {
      throw new InvariantViolation("cannot read the store on a read-only disk: " + e, storeFolder);
    }
    disk.unmount();
    disk.mount();
    Inspection inspection =
        Inspection.of(
            TestStore.create(storeFolder), storeFolder, load, acknowledged, acknowledged + 1);
    findings.recordOpen(inspection.requireNoLoss(storeFolder));
    findings.count("read-only in the middle");
  }

  private void requireRefusal(MapDbStore store, long batch) throws InvariantViolation {
    try {
      store.commit(load.batch(batch));
      throw new InvariantViolation(
          "the store on a read-only disk accepted batch " + batch, storeFolder);
    } catch (StoreException e) {
      findings.count("refused: " + e.reason());
    }
  }
}
