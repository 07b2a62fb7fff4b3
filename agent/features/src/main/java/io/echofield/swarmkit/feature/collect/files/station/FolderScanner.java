package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.setting.NameFilter;
import io.echofield.swarmkit.wire.collect.SourceFault;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Finds the files of a source for its {@link FileTracker}, and decides when to scan. Not
 * thread-safe.
 */
final class FolderScanner {
  private static final long RESCAN_MILLIS = 86_400_000;

  /** Minimum pause between scans of a folder that cannot be watched or listed completely. */
  private static final long POLL_MILLIS = 30_000;

  // Minimum pauses after a scan, as multiples of its duration: for polling, and after lost events.
  private static final int POLL_PAUSE_FACTOR = 200;
  private static final int REQUEST_PAUSE_FACTOR = 5;

  /**
   * Number of stale index records, for files that no longer exist, that is always tolerated without
   * a purge.
   */
  private static final int STALE_RECORDS_TOLERATED = 100;

  private final FileTree folder;
  private final FileTracker tracker;
  private final Predicate<String> watcher;
  private final LongSupplier clock;
  private boolean requested = true;

  // Results of the latest complete scan, and of the changes since then.
  private long endedMillis;
  private long durationMillis;
  private long files;
  private long failures;
  private String failure = "";
  private SourceFault.Kind failureKind = SourceFault.Kind.UNREADABLE;
  private boolean unwatched;

  /** {@code watcher} starts to watch a folder for changes, and returns false if it cannot. */
  FolderScanner(
      FileTree folder, FileTracker tracker, Predicate<String> watcher, LongSupplier clock) {
    this.folder = folder;
    this.tracker = tracker;
    this.watcher = watcher;
    this.clock = clock;
  }

  /** Asks for a complete scan soon, because changes may have been missed. */
  void requestScan() {
    requested = true;
  }

  long nextScanMillis() {
    if (requested) {
      return endedMillis + REQUEST_PAUSE_FACTOR * durationMillis;
    } else if (needsRefill()) {
      return endedMillis + POLL_MILLIS + REQUEST_PAUSE_FACTOR * durationMillis;
    }
    long pollMillis = Math.max(POLL_MILLIS, POLL_PAUSE_FACTOR * durationMillis);
    return endedMillis
        + (unwatched || failures > 0 ? Math.min(RESCAN_MILLIS, pollMillis) : RESCAN_MILLIS);
  }

  /**
   * Whether a rescan is needed because files were skipped on a full disk and the ready queue is now
   * empty.
   */
  private boolean needsRefill() {
    return tracker.hasOverflowed() && !tracker.hasReady();
  }

  void scanIfDue() throws IOException {
    long start = clock.getAsLong();
    if (start < nextScanMillis()) {
      return;
    }
    if (needsRefill()) {
      tracker.reset();
    }
    boolean trusted = scanAll();
    if (trusted && tracker.indexedFiles() > 2 * files + STALE_RECORDS_TOLERATED) {
      tracker.purge(this::scanAll);
    }
    endedMillis = clock.getAsLong();
    durationMillis = endedMillis - start;
  }

  /**
   * Scans the whole folder, and returns whether missing files can be treated as deleted. An empty
   * folder may only mean that its disk is not mounted.
   */
  private boolean scanAll() {
    requested = false;
    unwatched = false;
    files = 0;
    failures = 0;
    scan("");
    return failures == 0 && files > 0;
  }

  private void scan(String path) {
    // Watch first, so that no file can appear unnoticed between the listing and the watch.
    unwatched |= !watcher.test(path);
    try {
      folder.list(path, this::visit);
    } catch (IOException e) {
      fail(path, e);
    }
  }

  /** Examines a path that may have appeared, changed or vanished. A folder is scanned. */
  void visit(String path) {
    if (NameFilter.isIgnored(TreePaths.name(path))) {
      return;
    }
    if (!TreePaths.isLegal(path)) {
      fail(
          SourceFault.Kind.UNSENDABLE,
          SourceFaults.detail(path, "the path is not UTF-8, too long or too deep; rename it"));
      return;
    }
    try {
      Optional<FileTree.Stat> stat = folder.stat(path);
      if (tracker.observe(path, stat)) {
        files++;
      } else if (stat.filter(FileTree.Stat::isFolder).isPresent()) {
        scan(path);
      }
    } catch (IOException e) {
      fail(path, e);
    }
  }

  private void fail(String path, IOException error) {
    fail(SourceFault.Kind.UNREADABLE, SourceFaults.detail(path, error));
  }

  private void fail(SourceFault.Kind kind, String detail) {
    failureKind = kind;
    // Do not count a repeated error again, because a changing file is visited many times.
    if (failures == 0 || !detail.equals(failure)) {
      failures++;
    }
    failure = detail;
  }

  Optional<SourceFault> fault() {
    return failures == 0
        ? Optional.empty()
        : Optional.of(SourceFaults.of(failureKind, failures, failure));
  }
}
