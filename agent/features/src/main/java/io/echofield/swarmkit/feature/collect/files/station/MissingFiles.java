package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.NameConventions;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Mark;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Stage;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Marks the files that have left their paths, and searches for them under other names. A renamed
 * file keeps its past; the {@link LossDetector} deals with the others. Not thread-safe.
 */
final class MissingFiles {
  /** Longest time that a program gets to put a new file in the place of one that it has deleted. */
  private static final long GRACE_MILLIS_MAX = 30_000;

  /** How many renames between two scans outlive a power cut. Further files may be sent again. */
  private static final int SYNCED_RENAMES_MAX = 64;

  private final FolderSetting source;
  private final FileTree folder;
  private final FileIndex index;
  private final OfferedFiles offered;
  private final LongSupplier clock;
  private final RenameDetector renames;

  private long lastScanMillis;
  private long scanBeforeLastMillis;
  private long searchMillis = Long.MAX_VALUE;
  private long renamesSinceScan;

  MissingFiles(
      FolderSetting source,
      FileTree folder,
      FileIndex index,
      OfferedFiles offered,
      LongSupplier clock) {
    this.source = source;
    this.folder = folder;
    this.index = index;
    this.offered = offered;
    this.clock = clock;
    this.renames = new RenameDetector(folder);
  }

  /** Takes note that a record's path has no file. */
  void add(FileIndex.Key key, TrackedFile known) {
    if (known.is(Mark.MISSING) || known.equals(TrackedFile.UNKNOWN)) {
      return;
    }
    if (matters(known) && !(known.isQueued() && isMissingAlready(key, known))) {
      index.put(
          key,
          known
              .with(Mark.MISSING, true)
              .with(Mark.GONE, isGone(known))
              .with(Mark.HANDLED, false)
              .withTimes(clock.getAsLong(), known.waitingSinceMillis()));
      seek(key, known);
    } else {
      index.remove(key);
      if (!matters(known)) {
        // It may be a waiting file that seemed overwritten, but was renamed.
        renames.findDouble(known, scanBeforeLastMillis).ifPresent(this::addUnlessMissing);
      }
    }
  }

  /** Whether a waiting file was renamed without an event, and deleted before a scan showed that. */
  boolean isMissingAlready(FileIndex.Key key, TrackedFile file) {
    return file.homePiece() == 0
        && !offered.contains(key)
        && renames
            .findDouble(file, scanBeforeLastMillis)
            .filter(other -> !other.key().equals(key) && index.get(other.key()).is(Mark.MISSING))
            .isPresent();
  }

  private boolean matters(TrackedFile file) {
    // A file that replaced a waiting one has its place in the queue, and may be marked late.
    boolean hasSettled =
        file.stage() != Stage.SETTLING
            && clock.getAsLong() >= file.begunMillis() + source.settleMillis();
    return file.seen().hasDisk()
        && !file.is(Mark.COMPANION)
        && (file.is(Mark.LASTING) || file.homePiece() > 0 || hasSettled);
  }

  /** Begins the search for a file that is marked as missing. */
  void seek(FileIndex.Key key, TrackedFile file) {
    if (file.is(Mark.MISSING) && file.changedMillis() > clock.getAsLong()) {
      // A crash has taken the clock back, which would prolong the grace period.
      index.put(key, file.withTimes(clock.getAsLong(), file.waitingSinceMillis()));
    }
    // A carrier would leave during a second grace period, with a report that the file still waits.
    long sinceMillis = clock.getAsLong() - (file.is(Mark.GONE) ? graceMillis() : 0);
    RenameDetector.Sought sought = renames.add(new RenameDetector.Sought(key, file, sinceMillis));
    searchMillis = Math.min(searchMillis, sought.sinceMillis() + graceMillis());
  }

  /** Whether a file has been missing for too long to be overwritten by a new one at its path. */
  boolean isGone(TrackedFile file) {
    // A crash may have kept the source from recording its own deletion.
    return file.is(Mark.GONE)
        || (file.is(Mark.MISSING)
            ? clock.getAsLong() >= file.changedMillis() + graceMillis()
            : source.deletion().isPresent() && file.isDelivered() && !file.is(Mark.HANDLED));
  }

  private long graceMillis() {
    return Math.min(GRACE_MILLIS_MAX, source.settleMillis());
  }

  /**
   * Takes note that another file has taken a path.
   *
   * @param overwritten whether it is no loss if the earlier file is gone
   */
  void addReplaced(String path, TrackedFile earlier, boolean overwritten) {
    FileIndex.Key key = offered.keyOfReplaced(path, earlier);
    TrackedFile file =
        earlier
            .with(Mark.MISSING, false)
            .withDelivered(earlier.delivered().asRenamed(), earlier.homePiece());
    if (!overwritten) {
      add(key, file);
      // The new file's record is about to overwrite the only other one.
      syncRename();
    } else if (matters(file)) {
      renames.add(new RenameDetector.Sought(key, file, clock.getAsLong()));
    }
  }

  /**
   * Takes note of a file that the source leaves out. A waiting file that has got such a name was
   * not just overwritten.
   */
  void onExcluded(String path, FileTree.Stat stat) {
    TrackedFile file =
        TrackedFile.UNKNOWN
            .withSighting(Sighting.of(stat, 0, 0))
            .with(Mark.COMPRESSED, NameConventions.isCompressed(path));
    find(path, file).ifPresent(this::addUnlessMissing);
  }

  private void addUnlessMissing(RenameDetector.Sought sought) {
    if (sought.file().homePiece() == 0
        && sought.file().seen().size() > 0
        && !index.get(sought.key()).is(Mark.MISSING)) {
      add(sought.key(), sought.file());
    }
  }

  /** Takes note that a missing file's path has a file again. */
  void remove(FileIndex.Key key) {
    renames.remove(key);
  }

  /**
   * Returns the record of a file, with the past of a missing one if it is that one under a new
   * name.
   */
  TrackedFile recognise(String path, TrackedFile file) {
    Optional<RenameDetector.Sought> found = find(path, file);
    if (found.isEmpty()) {
      return file;
    }
    RenameDetector.Sought sought = found.get();
    TrackedFile stored = index.get(sought.key());
    TrackedFile earlier = stored.is(Mark.MISSING) ? stored : sought.file();
    boolean isAtHomeUnderOldName =
        file.homePiece() == 0 && earlier.homePiece() > 0 && file.seen().endsLike(earlier.seen());
    TrackedFile renamed =
        file.is(Mark.LASTING) && !isAtHomeUnderOldName
            ? file
            : inherit(path, file, earlier, sought.file().changedMillis());
    // After a crash, two records are merged again, but without one the file's past would be lost.
    index.put(FileIndex.Key.of(path), renamed);
    syncRename();
    renames.remove(sought.key());
    index.remove(sought.key());
    offered.onRenamed(sought.key(), FileIndex.Key.of(path), earlier);
    // A crash within an earlier rename may have left a second record.
    return recognise(path, renamed);
  }

  private Optional<RenameDetector.Sought> find(String path, TrackedFile file) {
    return renames.find(path, file, other -> index.get(FileIndex.Key.of(other)).seen());
  }

  private void syncRename() {
    if (renamesSinceScan++ < SYNCED_RENAMES_MAX) {
      index.sync();
    }
  }

  private TrackedFile inherit(
      String path, TrackedFile file, TrackedFile earlier, long changedMillis) {
    TrackedFile renamed =
        file.with(Mark.LASTING, true)
            .with(Mark.GROWN, earlier.is(Mark.GROWN))
            .with(
                Mark.EDITED,
                earlier.is(Mark.EDITED) && file.is(Mark.COMPRESSED) == earlier.is(Mark.COMPRESSED))
            .withDelivered(earlier.delivered().asRenamed(), earlier.homePiece())
            .withTimes(
                file.seen().looksLike(earlier.seen()) ? changedMillis : file.changedMillis(),
                (earlier.stage().hasUndeliveredData() ? earlier : file).waitingSinceMillis());
    boolean mayDiffer = earlier.isInDoubt() || !file.seen().looksLike(earlier.seen());
    boolean hasSameContent =
        (file.seen().endsLike(earlier.seen())
                && (!mayDiffer || FileExaminer.hasPackedContent(folder, path, renamed)))
            || (file.is(Mark.COMPRESSED) && !earlier.is(Mark.COMPRESSED));
    return hasSameContent ? renamed : renamed.withNewContent(file.changedMillis());
  }

  /** Begins all searches again, because the records have changed. */
  void reset() {
    renames.all().forEach(sought -> renames.remove(sought.key()));
  }

  /** Whether a file that had vanished by this time, before its delivery, is still being sought. */
  boolean seeksUndelivered(long vanishedMillis) {
    return renames.all().stream()
        .filter(sought -> sought.sinceMillis() <= vanishedMillis)
        .map(sought -> index.get(sought.key()))
        .anyMatch(file -> file.is(Mark.MISSING) && file.stage().hasUndeliveredData());
  }

  /** Returns when a scan is wanted. */
  long nextSearchMillis() {
    return searchMillis;
  }

  /**
   * Whether more files are missing than one scan can search for, so that renamed ones would be sent
   * again.
   */
  boolean isOverloaded() {
    return renames.isFull();
  }

  void requestSearch() {
    searchMillis = Math.min(searchMillis, clock.getAsLong());
  }

  /** Gives up the files for which the scan that began at this time has searched in vain. */
  void endSearches(long startMillis) {
    long grace = isOverloaded() ? 0 : graceMillis();
    searchMillis = Long.MAX_VALUE;
    for (RenameDetector.Sought sought : renames.all()) {
      if (sought.sinceMillis() + grace <= startMillis) {
        renames.remove(sought.key());
        TrackedFile file = index.get(sought.key());
        if (file.is(Mark.MISSING)) {
          index.put(sought.key(), file.with(Mark.HANDLED, true).with(Mark.GONE, true));
        }
      } else {
        searchMillis = Math.min(searchMillis, sought.sinceMillis() + grace);
      }
    }
  }

  /** Takes note of a scan, after the files that it missed were added. */
  void onScanned(long startMillis) {
    renamesSinceScan = 0;
    scanBeforeLastMillis = lastScanMillis;
    lastScanMillis = startMillis;
  }
}
