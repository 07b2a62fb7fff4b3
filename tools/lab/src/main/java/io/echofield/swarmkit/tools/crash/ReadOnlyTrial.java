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

  private static final int BATCHES_BEFORE = 25;
  private static final int TRIES_AFTER = 5;

  private final SeededBatches load;
  private final SmallDisk disk;
  private final Path node;
  private final TrialResults findings;

  ReadOnlyTrial(long seed, SmallDisk disk, TrialResults findings) {
    this.load = new SeededBatches(seed);
    this.disk = disk;
    this.node = disk.folder().resolve("node");
    this.findings = findings;
  }

  void run() throws InvariantViolation, IOException, InterruptedException {
    long acknowledged = 0;
    try (MapDbStore store = TestStore.in(node)) {
      store.open();
      while (acknowledged < BATCHES_BEFORE) {
        store.commit(load.batch(acknowledged + 1));
        acknowledged++;
      }
      disk.abort();
      for (int i = 0; i < TRIES_AFTER; i++) {
        refuses(store, acknowledged + 1);
      }
    } catch (StoreException e) {
      throw new InvariantViolation("the store failed on a healthy disk: " + e.getMessage(), node);
    }
    try (MapDbStore store = TestStore.in(node)) {
      long readable = store.open().arrivals();
      if (readable < acknowledged) {
        throw new InvariantViolation(
            "only " + readable + " of " + acknowledged + " entries are readable", node);
      }
      refuses(store, acknowledged + 1);
      findings.count("opened to read");
    } catch (StoreException e) {
      throw new InvariantViolation("cannot read the store on a read-only disk: " + e, node);
    }
    disk.unmount();
    disk.mount();
    Inspection inspection =
        Inspection.of(TestStore.in(node), node, load, acknowledged, acknowledged + 1);
    findings.opened(inspection.withoutLoss(node));
    findings.count("read-only in the middle");
  }

  private void refuses(MapDbStore store, long batch) throws InvariantViolation {
    try {
      store.commit(load.batch(batch));
      throw new InvariantViolation("the store on a read-only disk accepted batch " + batch, node);
    } catch (StoreException e) {
      findings.count("refused: " + e.reason());
    }
  }
}
