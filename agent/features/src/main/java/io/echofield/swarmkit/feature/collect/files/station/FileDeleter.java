package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Mark;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Stage;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.wire.collect.SourceFault;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** Deletes confirmed files when they are old enough, or their disk needs room. Not thread-safe. */
final class FileDeleter {
  private static final int SWEEPS_PER_DELAY = 10;
  private static final long RETRY_MILLIS_MIN = 10_000;
  private static final long RETRY_MILLIS_MAX = 3_600_000;

  // Pauses between two looks at the files that were in use.
  private static final long RECHECK_MILLIS_MIN = 3_000;
  private static final long RECHECK_MILLIS_MAX = 60_000;

  /** How long a full disk waits for a new receipt. After that, the earlier ones must do. */
  private static final long RECEIPT_MILLIS_MAX = 3_000;

  /** How many of the oldest files one pass over the queue selects. */
  private static final int OLDEST_MAX = 2_000;

  /** The files' own dates decide only within an hour, so a wrong clock changes the order little. */
  private static final Comparator<Aged> OLDEST_FIRST =
      Comparator.comparingLong((Aged file) -> file.changedMillis() / 3_600_000)
          .thenComparingLong(Aged::modifiedNanos)
          .thenComparingLong(Aged::changedMillis)
          .thenComparing(Aged::path);

  private final Deletion rule;
  private final FileTree folder;
  private final SourceDisks disks;
  private final FileIndex index;
  private final LossDetector lossDetector;
  private final KeepRules keepRules;
  private final Changes changes;
  private final LongSupplier clock;
  private final DueQueue aging;
  private final DueQueue undeletable;
  private final PathQueue kept;
  private final NavigableSet<Aged> oldest = new TreeSet<>(OLDEST_FIRST);
  private final Map<String, TrackedFile> deleted = new HashMap<>();

  /** By the ID of a disk, the date of the next file to delete there, or an earlier one. */
  private final Map<Integer, Long> oldestNanosByDisk = new HashMap<>();

  /** The size of the largest recent file. */
  private long fileBytes;

  private long backedUpPiece = Long.MIN_VALUE;
  private boolean wantsRoom;
  private long askedMillis = Long.MAX_VALUE;
  private long activeMillis;
  private long recheckedMillis;
  private long undeletableSinceMillis;
  private long retryMillis;
  private String error = "";

  /** Learns what the last look at a file has shown. */
  interface Changes {
    void observe(String path, Optional<FileTree.Stat> stat);

    void onOtherContent(String path);
  }

  private record Aged(String path, long changedMillis, long modifiedNanos) {}

  FileDeleter(Deletion rule, SourceFiles files, Changes changes) {
    this.rule = rule;
    this.folder = files.folder();
    this.disks = files.disks();
    this.index = files.index();
    this.lossDetector = files.lossDetector();
    this.keepRules = files.keepRules();
    this.clock = files.clock();
    this.changes = changes;
    this.aging = new DueQueue(files.state(), "aging", rule.dueMillis() / SWEEPS_PER_DELAY);
    this.undeletable = new DueQueue(files.state(), "undeletable", RETRY_MILLIS_MIN);
    this.kept = new PathQueue(files.state(), "kept");
  }

  /** Takes over a file for which the receiver has signed. */
  void add(String path, TrackedFile file) {
    index.queue(path, file, Stage.AGING);
    aging.add(path, dueMillis(file));
    onFileReady(file);
    oldestNanosByDisk.merge(file.seen().disk(), file.seen().modifiedNanos(), Math::min);
    if (!oldest.isEmpty() && OLDEST_FIRST.compare(aged(path, file), oldest.last()) < 0) {
      oldest.add(aged(path, file));
      oldest.pollLast();
    }
  }

  /**
   * Takes note of how much room the next file may need, and that a kept file may have a successor.
   */
  void onFileReady(TrackedFile file) {
    fileBytes = Math.max(file.seen().size(), fileBytes - fileBytes / 16);
    activeMillis = clock.getAsLong();
  }

  private static Aged aged(String path, TrackedFile file) {
    return new Aged(path, file.changedMillis(), file.seen().modifiedNanos());
  }

  private long dueMillis(TrackedFile file) {
    return rule.isTimed() ? file.changedMillis() + rule.dueMillis() : Long.MAX_VALUE;
  }

  /**
   * Does the work that needs no new receipt.
   *
   * @param usesCarriers due files then stay for another journey, which must not fill their disk
   */
  void advance(boolean usesCarriers) {
    long now = clock.getAsLong();
    if (now >= nextRecheckMillis()) {
      recheckKept();
    }
    wantsRoom =
        deletesEarly()
            ? disks.lastMounted().stream().anyMatch(this::mustMakeRoom)
            : usesCarriers && needsRoomOfDueFiles(now);
    if (wantsRoom) {
      askedMillis = Math.min(askedMillis, now);
      if (now >= askedMillis + RECEIPT_MILLIS_MAX) {
        deleteDue();
      }
    }
  }

  private boolean needsRoomOfDueFiles(long now) {
    return now >= aging.nextSweepMillis()
        && disks.lastMounted().stream().anyMatch(disk -> disks.needsRoom(disk, fileBytes));
  }

  long nextAdvanceMillis() {
    return Math.min(
        nextRecheckMillis(), wantsRoom ? askedMillis + RECEIPT_MILLIS_MAX : Long.MAX_VALUE);
  }

  /**
   * Returns when a new receipt is needed, because the base may have been restored since the last
   * one.
   */
  long nextReceiptMillis() {
    return wantsRoom ? askedMillis : nextSweepMillis();
  }

  private long nextSweepMillis() {
    return Math.min(aging.nextSweepMillis(), undeletable.nextSweepMillis());
  }

  /**
   * Deletes what is due after a new receipt.
   *
   * @param backedUpPiece the files of later pieces stay while their disk has room. A carrier's
   *     receipt is as old as its journey, and the base may have failed before its next backup.
   */
  void onReceipt(long backedUpPiece) {
    this.backedUpPiece = backedUpPiece;
    askedMillis = Long.MAX_VALUE;
    deleteDue();
  }

  private void deleteDue() {
    SourceDisks.Uses uses = disks.uses();
    aging.sweep(
        clock.getAsLong(),
        path -> {
          // A file that changed after it was queued has a newer entry.
          TrackedFile file = index.get(path);
          if (!isAging(file) || clock.getAsLong() < dueMillis(file)) {
            return;
          }
          if (mayDeleteDue(path, file)) {
            delete(path, uses);
          } else {
            aging.add(path, dueMillis(file));
          }
        });
    undeletable.sweep(clock.getAsLong(), path -> retry(path, uses));
    if (deletesEarly()) {
      disks.mounted().forEach(disk -> makeRoom(disk, uses));
    }
    wantsRoom = false;
    recordDeleted();
  }

  /** A source that deletes early leaves a full disk to {@link #makeRoom}, which keeps the order. */
  private boolean mayDeleteDue(String path, TrackedFile file) {
    return file.delivered().piece() <= backedUpPiece
        || (!deletesEarly() && disks.needsRoom(disks.diskOf(path), fileBytes));
  }

  /**
   * A file in doubt is included, or a job that keeps changing its attributes would keep it for
   * ever.
   */
  private static boolean isAging(TrackedFile file) {
    return file.queue() == Stage.AGING || (file.isQueued() && file.isInDoubt());
  }

  private boolean deletesEarly() {
    return rule.minimumMillis() < rule.dueMillis();
  }

  private boolean mustMakeRoom(SourceDisks.Disk disk) {
    return disks.mustMakeRoom(
        disk, fileBytes, oldestNanosByDisk.getOrDefault(disk.id(), Long.MAX_VALUE));
  }

  private void makeRoom(SourceDisks.Disk disk, SourceDisks.Uses uses) {
    // Only a pass that has made progress is repeated.
    long candidates = Long.MAX_VALUE;
    while (mustMakeRoom(disk)) {
      if (oldest.isEmpty() || !disks.diskOf(oldest.first().path()).equals(disk)) {
        selectOldest(disk);
        if (oldest.isEmpty() || aging.size() >= candidates) {
          oldestNanosByDisk.remove(disk.id());
          continue;
        }
        candidates = aging.size();
      } else {
        Aged next = oldest.pollFirst();
        TrackedFile file = index.get(next.path());
        if (isAging(file) && file.changedMillis() == next.changedMillis()) {
          delete(next.path(), uses);
        }
      }
      if (!oldest.isEmpty()) {
        oldestNanosByDisk.put(disk.id(), oldest.first().modifiedNanos());
      }
    }
  }

  private void selectOldest(SourceDisks.Disk disk) {
    oldest.clear();
    aging.retain(path -> {
      TrackedFile file = index.get(path);
      if (isAging(file) && file.seen().disk() == disk.id()) {
        oldest.add(aged(path, file));
      }
      if (oldest.size() > OLDEST_MAX) {
        oldest.pollLast();
      }
      return isAging(file);
    });
  }

  private void retry(String path, SourceDisks.Uses uses) {
    TrackedFile file = index.get(path);
    if (file.queue() != Stage.UNDELETABLE) {
      return;
    }
    if (clock.getAsLong() >= dueMillis(file) && mayDeleteDue(path, file)) {
      delete(path, uses);
      return;
    }
    try {
      folder.requireWritable(TreePaths.parent(path));
      add(path, file);
    } catch (IOException e) {
      markUndeletable(path, e);
    }
  }

  private void delete(String path, SourceDisks.Uses uses) {
    try {
      changes.observe(path, folder.stat(path));
      TrackedFile file = index.get(path);
      if (!file.isQueued()
          || !(file.isDelivered() || file.isInDoubt())
          || !index.isConfirmed(file.delivered().piece())
          || keepIfInUse(path, file, uses)) {
        return;
      }
      folder.requireWritable(TreePaths.parent(path));
      if (!FileExaminer.hasContent(folder, path, file.delivered())) {
        changes.onOtherContent(path);
      } else if (!keepIfInUse(path, file, uses) && isUnchanged(path, file)) {
        folder.delete(path);
        index.put(FileIndex.Key.of(path), file.with(Mark.MISSING, true).with(Mark.GONE, true));
        deleted.put(path, file);
      }
    } catch (IOException e) {
      markUndeletable(path, e);
    }
    if (deleted.size() == LossRecord.FILES_AT_ONCE_MAX) {
      recordDeleted();
    }
  }

  private boolean isUnchanged(String path, TrackedFile file) throws IOException {
    Optional<FileTree.Stat> stat = folder.stat(path);
    boolean unchanged = stat.isPresent() && stat.get().fingerprint() == file.seen().fingerprint();
    if (!unchanged) {
      changes.observe(path, stat);
    }
    return unchanged;
  }

  /**
   * The folders are synced first, because a file that a power cut brings back would be counted
   * twice.
   */
  private void recordDeleted() {
    for (String parent : deleted.keySet().stream().map(TreePaths::parent).distinct().toList()) {
      try {
        folder.syncFolder(parent);
      } catch (IOException e) {
        // Another program may have removed the empty folder.
      }
    }
    deleted.forEach((path, file) -> lossDetector.conclude(FileIndex.Key.of(path), file));
    deleted.clear();
    lossDetector.flush();
  }

  private boolean keepIfInUse(String path, TrackedFile file, SourceDisks.Uses uses)
      throws IOException {
    boolean isKept = isInUse(path, file, uses);
    if (isKept && file.isDelivered()) {
      index.queue(path, file, Stage.KEPT);
      kept.add(new PathQueue.Item(path, file.seen().fingerprint()));
    }
    return isKept;
  }

  private boolean isInUse(String path, TrackedFile file, SourceDisks.Uses uses) throws IOException {
    boolean isEarly =
        deletesEarly() && clock.getAsLong() < file.changedMillis() + Deletion.DAILY.dueMillis();
    return keepRules.mayBeInUse(path, file, uses)
        || (isEarly && keepRules.isLiveDatabase(path, file));
  }

  private long nextRecheckMillis() {
    return kept.size() == 0
        ? Long.MAX_VALUE
        : recheckedMillis
            + kept.size() * 10
            + Backoff.afterWaiting(
                recheckedMillis - activeMillis, 4, RECHECK_MILLIS_MIN, RECHECK_MILLIS_MAX);
  }

  private void recheckKept() {
    SourceDisks.Uses uses = disks.uses();
    kept.retain(item -> {
      TrackedFile file = index.get(item.path());
      if (file.queue() != Stage.KEPT || file.seen().fingerprint() != item.value()) {
        return false;
      }
      try {
        if (isInUse(item.path(), file, uses)) {
          return true;
        }
      } catch (IOException e) {
        // The attempt to delete the file reports the error.
      }
      add(item.path(), file);
      return false;
    });
    recheckedMillis = clock.getAsLong();
  }

  /** All undeletable files get one time, with a backoff, because each retry needs a receipt. */
  private void markUndeletable(String path, IOException cause) {
    TrackedFile file = index.get(path);
    if (!file.isQueued() || !file.isDelivered()) {
      return;
    }
    long now = clock.getAsLong();
    if (index.tally().count(Stage.UNDELETABLE) == 0 && now > retryMillis + RETRY_MILLIS_MIN) {
      undeletableSinceMillis = now;
    }
    if (retryMillis <= now) {
      retryMillis =
          now
              + Backoff.afterWaiting(
                  now - undeletableSinceMillis, 4, RETRY_MILLIS_MIN, RETRY_MILLIS_MAX);
    }
    undeletable.add(path, retryMillis);
    index.queue(path, file, Stage.UNDELETABLE);
    error = SourceFaults.detail(path, cause);
  }

  /** Whether the queues have dropped paths, or consist mostly of stale ones. */
  boolean needsRefill() {
    return aging.hasOverflowed()
        || undeletable.hasOverflowed()
        || kept.hasOverflowed()
        || aging.size() > 4 * index.count() + 100_000;
  }

  SourceFault fault() {
    return SourceFaults.of(
        SourceFault.Kind.UNDELETABLE, index.tally().count(Stage.UNDELETABLE), error);
  }
}
