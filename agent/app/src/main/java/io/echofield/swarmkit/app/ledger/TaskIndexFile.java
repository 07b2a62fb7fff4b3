package io.echofield.swarmkit.app.ledger;

import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the computed task states of a large ledger in a file, so that the next process need not
 * compute all of them again. A missing, old, damaged or unwritable file only costs time.
 */
public final class TaskIndexFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TaskIndexFile.class);
  private static final long CHECK_INTERVAL_SECONDS = 10;

  /** Timeout for a query on the driver thread. */
  private static final long QUERY_TIMEOUT_SECONDS = 5;

  /**
   * Minimum ledger size for which the file is written. Fewer entries take only 0.1 s to compute.
   */
  private static final long ENTRIES_MIN = 1_000;

  /**
   * While the node runs, the file is rewritten once 1/N of the ledger is new, because it is several
   * megabytes large.
   */
  private static final long REWRITE_DIVISOR = 20;

  /**
   * Number of new entries that always triggers a rewrite, because a start after a crash must
   * compute their tasks first.
   */
  private static final long UNSAVED_ENTRIES_MAX = 4_000;

  // Set at construction.
  private final NodeDriver driver;
  private final TaskFileFolder files;
  private final ScheduledExecutorService scheduler = Daemons.timer("folded-tasks");

  private volatile SavedState savedState = new SavedState(0, 0, 0, List.of(), false);

  /**
   * The ledger state that the saved file reflects.
   *
   * @param removedEntries the number of entries that retention floors have removed in this process
   * @param trustFingerprint a fingerprint of the roster and verifiable signatures; the next process
   *     rejects the file if it differs
   * @param files the task files that the saved file refers to
   * @param hashed whether all task hashes were computed
   */
  private record SavedState(
      long arrivals, long removedEntries, long trustFingerprint, List<Long> files, boolean hashed) {
    static SavedState of(Ledger ledger, long arrivals) {
      return new SavedState(
          arrivals,
          ledger.removedEntries(),
          ledger.trustFingerprint(),
          ledger.indexSnapshots().taskFiles(),
          ledger.index().hashCost() == 0);
    }
  }

  private record Snapshot(SavedState savedState, ByteBuffer memory) {
    static Snapshot of(SwarmNode node) {
      Ledger ledger = node.ledger();
      return new Snapshot(
          SavedState.of(ledger, ledger.arrivals()), ledger.indexSnapshots().snapshot());
    }
  }

  /** Creates the cache without accessing the file. */
  public TaskIndexFile(NodeDriver driver, Path file) {
    this.driver = driver;
    this.files = new TaskFileFolder(file, taskFolderOf(file));
  }

  /** Returns the folder with the finished tasks that an index file refers to. */
  public static Path taskFolderOf(Path file) {
    return file.resolveSibling(file.getFileName() + ".d");
  }

  /**
   * Loads the saved task states. Call before the node starts, so that this is the first thing that
   * it does.
   */
  public void load() {
    var _ = driver.query(this::load);
  }

  private long load(SwarmNode node) {
    savedState = SavedState.of(node.ledger(), node.ledger().indexSnapshots().attachFiles(files));
    LOG.debug("folded-tasks=recalled arrivals={}", savedState.arrivals());
    return savedState.arrivals();
  }

  /** Starts updating the file periodically. */
  public void start() {
    var _ =
        scheduler.scheduleWithFixedDelay(
            () -> save(false), CHECK_INTERVAL_SECONDS, CHECK_INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  /** Writes the file a last time before the node stops, if it is out of date. */
  @Override
  public void close() {
    scheduler.shutdownNow();
    save(true);
  }

  /**
   * Writes the file if it is out of date. Synchronised: {@link #close} does not wait for the
   * thread.
   */
  private synchronized void save(boolean closing) {
    try {
      if (query(node -> isOutdated(node.ledger(), closing))) {
        // List the files before querying the node, which may add more at any time.
        List<Path> obsolete = new ArrayList<>(files.list());
        Snapshot snapshot = query(Snapshot::of);
        snapshot.savedState().files().forEach(file -> obsolete.remove(files.path(file)));
        write(snapshot, obsolete);
      }
    } catch (IOException | ExecutionException | TimeoutException e) {
      LOG.debug("folded-tasks=not-kept reason=\"{}\"", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Writes the file and deletes obsolete task files. Deletes them even if the write fails, because
   * they may be filling the disk.
   */
  private void write(Snapshot snapshot, List<Path> obsolete) throws IOException {
    List<Long> added = new ArrayList<>(snapshot.savedState().files());
    added.removeAll(savedState.files());
    try {
      files.save(snapshot.memory(), added);
      savedState = snapshot.savedState();
    } finally {
      for (Path file : obsolete) {
        Files.deleteIfExists(file);
      }
    }
  }

  private <T> T query(Function<SwarmNode, T> function)
      throws ExecutionException, TimeoutException, InterruptedException {
    return driver.query(function).get(QUERY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private boolean isOutdated(Ledger ledger, boolean closing) {
    if (ledger.arrivals() < ENTRIES_MIN) {
      return false;
    }
    SavedState now = SavedState.of(ledger, ledger.arrivals());
    long newEntries = Math.abs(now.arrivals() - savedState.arrivals());
    long threshold = Math.clamp(now.arrivals() / REWRITE_DIVISOR, ENTRIES_MIN, UNSAVED_ENTRIES_MAX);
    return newEntries >= (closing ? 1 : threshold)
        || now.removedEntries() != savedState.removedEntries()
        || now.trustFingerprint() != savedState.trustFingerprint()
        || !now.files().equals(savedState.files())
        || (now.hashed() && !savedState.hashed());
  }
}
