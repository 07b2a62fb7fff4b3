package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.wire.EntryWire;
import java.nio.file.Path;

/**
 * Creates the store under test: the real one, with limits so small that it flushes and merges
 * constantly.
 */
final class TestStore {
  static final EntryCodec CODEC =
      new EntryWire(new SwarmHash(new SwarmId(Bytes.copyOf(new byte[SwarmId.BYTES]))));

  /** A segment is flushed every few batches, and runs are merged every few runs. */
  private static final StoreSettings SETTINGS = new StoreSettings("crash-test", 8_192, 4_096, 1);

  private TestStore() {}

  /** Creates a store as in an agent: a separate thread merges runs. */
  static MapDbStore create(Path folder) {
    return new MapDbStore(folder, CODEC, SETTINGS);
  }

  /**
   * Creates a store that does everything in the caller's thread, so that a seed always gives the
   * same operations.
   */
  static MapDbStore createDeterministic(Disk disk, Path folder) {
    return new MapDbStore(folder, CODEC, SETTINGS, disk, Runnable::run);
  }
}
