package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.setting.NameFilter;
import io.echofield.swarmkit.wire.collect.SourceFault;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the files of a source for its {@link FileTracker}, and decides when to scan. Not
 * thread-safe.
 */
final class FolderScanner {

  // Minimum pauses between scans. A watched folder is scanned too, because the kernel does not
  // report writes through a memory mapping, a hard link or another layer of a file system.
  private static final long POLL_MILLIS = 30_000;
  private static final long WATCHED_POLL_MILLIS = 45_000;

  /** A watched folder with more entries is scanned less often: one with 100,000 every hour. */
  private static final int ORDINARY_ENTRIES_MAX = 10_000;

  private static final long POLL_MILLIS_PER_FURTHER_ENTRY = 40;

  // Minimum pauses after a scan, as multiples of its duration.
  private static final int LARGE_PAUSE_FACTOR = 200;
  private static final int ORDINARY_PAUSE_FACTOR = 20;
  private static final int REQUEST_PAUSE_FACTOR = 5;

  private static final long PAUSE_MILLIS_MAX = 86_400_000;

  private final SourceFiles files;
  private final FileTree folder;
  private final FileTracker tracker;
  private final Predicate<String> watcher;
  private final LongSupplier clock;

  /** The hashes of the paths of watched folders. If one is moved, no event names its files. */
  private final Set<Integer> watchedFolders = new HashSet<>();

  private boolean requested = true;
  private boolean mounted;
  private boolean hasScanned;
  private long visits;

  // Results of the latest complete scan, and of the changes since then.
  private long endedMillis;
  private long durationMillis;
  private long entries;
  private boolean complete;
  private long failures;
  private String failure = "";
  private SourceFault.Kind failureKind = SourceFault.Kind.UNREADABLE;
  private boolean unwatched;

  /** {@code watcher} starts to watch a folder for changes, and returns false if it cannot. */
  FolderScanner(SourceFiles files, FileTracker tracker, Predicate<String> watcher) {
    this.files = files;
    this.folder = files.folder();
    this.tracker = tracker;
    this.watcher = watcher;
    this.clock = files.clock();
  }

  /** Asks for a complete scan soon, because changes may have been missed. */
  void requestScan() {
    requested = true;
  }

  /** Makes a scan due if no watcher reports new files, unless the last scan has only just ended. */
  void catchUp() {
    requested |=
        unwatched && clock.getAsLong() >= endedMillis + REQUEST_PAUSE_FACTOR * durationMillis;
  }

  /** Asks for a scan that examines each file anew, because a card may have been exchanged. */
  void onMounted() {
    requested = true;
    mounted = true;
  }

  /**
   * Whether a scan must come before more files are sent, because they may only have been renamed.
   */
  boolean isBehind() {
    return requested || files.missing().isOverloaded();
  }

  long nextScanMillis() {
    if (files.missing().isOverloaded()) {
      return endedMillis + 1 + durationMillis;
    } else if (requested) {
      return endedMillis + REQUEST_PAUSE_FACTOR * durationMillis;
    } else if (tracker.needsRefill()) {
      return endedMillis + POLL_MILLIS + REQUEST_PAUSE_FACTOR * durationMillis;
    }
    long furtherEntries = Math.max(0, entries - ORDINARY_ENTRIES_MAX);
    long pollMillis =
        unwatched || failures > 0
            ? POLL_MILLIS
            : WATCHED_POLL_MILLIS + POLL_MILLIS_PER_FURTHER_ENTRY * furtherEntries;
    return Math.max(
        endedMillis
            + Math.min(
                PAUSE_MILLIS_MAX,
                (furtherEntries > 0 ? LARGE_PAUSE_FACTOR : ORDINARY_PAUSE_FACTOR) * durationMillis),
        Math.min(endedMillis + pollMillis, files.missing().nextSearchMillis()));
  }

  void scanIfDue() throws IOException {
    long start = clock.getAsLong();
    if (start < nextScanMillis()) {
      return;
    }
    if ((mounted && hasScanned) || (tracker.needsRefill() && !files.missing().isOverloaded())) {
      tracker.reset();
    }
    requested = false;
    mounted = false;
    hasScanned = true;
    unwatched = false;
    complete = true;
    failures = 0;
    visits = 0;
    watchedFolders.clear();
    Set<Integer> disks = mountedDisks();
    files.index().beginScan();
    scan("");
    tracker.afterScan();
    disks.retainAll(mountedDisks());
    files.lossDetector().afterScan(start, complete, disks);
    entries = visits;
    endedMillis = clock.getAsLong();
    durationMillis = endedMillis - start;
  }

  private Set<Integer> mountedDisks() {
    return files.disks().mounted().stream()
        .map(SourceDisks.Disk::id)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private void scan(String path) {
    // Watch first, so that no file can appear unnoticed between the listing and the watch.
    if (watcher.test(path)) {
      watchedFolders.add(path.hashCode());
    } else {
      unwatched = true;
    }
    try {
      folder.list(path, this::visit);
    } catch (IOException e) {
      fail(path, e);
    }
  }

  /** Examines a path that may have appeared, changed or vanished. A folder is scanned. */
  void visit(String path) {
    visits++;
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
      tracker.observe(path, stat);
      requested |= stat.isEmpty() && watchedFolders.remove(path.hashCode());
      if (stat.filter(FileTree.Stat::isFolder).isPresent()) {
        scan(path);
      }
    } catch (IOException e) {
      fail(path, e);
    }
  }

  private void fail(String path, IOException error) {
    complete = false;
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
