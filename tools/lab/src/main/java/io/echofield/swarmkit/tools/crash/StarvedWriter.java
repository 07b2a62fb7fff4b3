package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A process that takes all but a few file descriptors from its store, and later returns them.
 * Prints the same lines as {@link CrashWriter}, and {@code refused REASON}.
 */
public final class StarvedWriter {
  private static final int WARM_UP_BATCHES = 60;
  private static final int BATCHES_STARVED = 60;
  private static final int BATCHES_AFTER_RECOVERY = 30;

  /** Number of refused batches after which writing stops. */
  private static final int REFUSALS_MAX = 5;

  private StarvedWriter() {}

  /** Arguments: folder, seed, number of descriptors left. */
  public static void main(String[] arguments) throws Exception {
    CrashWriter.haltAtEndOfInput();
    Path folder = Path.of(arguments[0]);
    // Load all classes first: loading one needs a descriptor too.
    warmUp(folder.resolveSibling("warm-" + ProcessHandle.current().pid()));
    SeededBatches load = new SeededBatches(Long.parseLong(arguments[1]));
    Deque<FileInputStream> taken = new ArrayDeque<>();
    try (MapDbStore store = TestStore.create(folder)) {
      long written = SeededBatches.batchesIn(store.open());
      CrashWriter.printLine("begin " + written);
      exhaustDescriptors(taken, Integer.parseInt(arguments[2]));
      write(store, load, written, BATCHES_STARVED, REFUSALS_MAX);
    }
    try (MapDbStore store = TestStore.create(folder)) {
      store.open();
      CrashWriter.printLine("opened without descriptors");
    } catch (StoreException e) {
      CrashWriter.printLine("refused " + e.reason());
    }
    while (!taken.isEmpty()) {
      taken.pop().close();
    }
    try (MapDbStore store = TestStore.create(folder)) {
      write(store, load, SeededBatches.batchesIn(store.open()), BATCHES_AFTER_RECOVERY, 0);
    }
    Runtime.getRuntime().halt(0);
  }

  private static void warmUp(Path folder) throws Exception {
    SeededBatches load = new SeededBatches(1);
    try (MapDbStore store = TestStore.create(folder)) {
      store.open();
      write(store, load, 0, WARM_UP_BATCHES, 0);
    }
    try (MapDbStore store = TestStore.create(folder.resolve("format"))) {
      store.open();
      throw new IllegalStateException("opening a regular file as a store should have failed");
    } catch (StoreException e) {
      FolderRemoval.remove(folder);
    }
  }

  /** Continues to write; retries refused batches, unless the store must be closed first. */
  private static void write(
      MapDbStore store, SeededBatches load, long written, int batches, int refusalsMax)
      throws StoreException {
    int refusals = 0;
    for (long next = written + 1; next <= written + batches; ) {
      try {
        store.commit(load.batch(next));
        CrashWriter.printLine("ack " + next);
        next++;
      } catch (StoreException e) {
        CrashWriter.printLine("refused " + e.reason());
        refusals++;
        if (refusals > refusalsMax) {
          throw e;
        }
        if (refusals == refusalsMax) {
          return;
        }
      }
    }
  }

  private static void exhaustDescriptors(Deque<FileInputStream> taken, int left)
      throws IOException {
    try {
      while (true) {
        taken.push(new FileInputStream("/dev/null"));
      }
    } catch (IOException e) {
      for (int i = 0; i < left && !taken.isEmpty(); i++) {
        taken.pop().close();
      }
    }
  }
}
