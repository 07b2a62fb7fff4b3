package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.lab.CoreLikeWrites;
import io.echofield.swarmkit.lab.CoreLikeWrites.Turn;
import io.echofield.swarmkit.store.NodeStore;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The process for {@link LedgerOpen}: opens a store, does one thing with it, and reports the
 * measurements.
 */
final class LedgerChild {
  static final String FILL = "fill";
  static final String OPEN = "open";
  static final String COMPACT = "compact";

  /** Names of the reported numbers. */
  static final String SECONDS = "seconds";

  static final String ENTRIES = "entries";
  static final String HEAP_BYTES = "heap-bytes";
  static final String DISK_BYTES = "disk-bytes";
  static final String DISK_BYTES_BEFORE = "disk-bytes-before";

  /** Entries per commit while filling: as on a busy link. */
  private static final int ENTRIES_PER_COMMIT = 100;

  private static final double NANOS_PER_SECOND = 1e9;

  private LedgerChild() {}

  /** Arguments: what to do, the store's folder and, for filling, the number of entries. */
  public static void main(String[] arguments) throws IOException, StoreException {
    try (MapDbStore store = StoreLog.store(Path.of(arguments[1]))) {
      long start = System.nanoTime();
      Restored restored = store.open();
      double openSeconds = (System.nanoTime() - start) / NANOS_PER_SECOND;
      switch (arguments[0]) {
        case FILL -> fill(store, Integer.parseInt(arguments[2]));
        case COMPACT -> compact(store);
        default -> {
          report(SECONDS, openSeconds);
          report(ENTRIES, restored.arrivals());
        }
      }
      report(HEAP_BYTES, heapBytes());
      System.out.println(MeasuredJvm.DONE);
      awaitEndOfInput();
    }
  }

  /** Measures only the commits; entries are created between them. */
  private static void fill(MapDbStore store, int entries) throws StoreException {
    CoreLikeWrites source = SampleEntries.source();
    long nanos = 0;
    for (int made = 0; made < entries; ) {
      List<Turn> group = new ArrayList<>(ENTRIES_PER_COMMIT);
      for (; group.size() < ENTRIES_PER_COMMIT && made < entries; made++) {
        group.add(source.next());
      }
      long start = System.nanoTime();
      store.commit(StoreLog.writes(group));
      nanos += System.nanoTime() - start;
    }
    report(SECONDS, nanos / NANOS_PER_SECOND);
    report(DISK_BYTES, store.sizeBytes());
  }

  private static void compact(MapDbStore store) throws StoreException {
    long start = System.nanoTime();
    NodeStore.CompactionResult compacted = store.compact();
    report(SECONDS, (System.nanoTime() - start) / NANOS_PER_SECOND);
    report(DISK_BYTES_BEFORE, compacted.bytesBefore());
    report(DISK_BYTES, compacted.bytesAfter());
  }

  /** Returns the used heap after garbage collection, with the store open. */
  private static long heapBytes() {
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }

  private static void report(String name, Number value) {
    System.out.println(name + " " + value);
  }

  private static void awaitEndOfInput() throws IOException {
    while (System.in.read() >= 0) {
      // Discard the input and wait for EOF.
    }
  }
}
