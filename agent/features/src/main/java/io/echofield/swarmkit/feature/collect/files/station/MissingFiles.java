package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.feature.collect.files.NameConventions;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Mark;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Stage;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.wire.collect.FileSegment;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Finds out what has become of the files that have left their paths. Not thread-safe.
 *
 * <p>A missing file keeps its record, and still counts as waiting if it did, until a whole scan has
 * searched for it under another name and no receipt can change its fate. Then it moves to the
 * {@link LossRecord}, as delivered or as lost.
 */
final class MissingFiles {
  /** Longest time that a program gets to put a new file in the place of one that it has deleted. */
  private static final long GRACE_MILLIS_MAX = 30_000;

  /** After this time, the waiting files of a disk that has not returned are lost. */
  private static final long ABSENT_MILLIS_MAX = TimeUnit.DAYS.toMillis(30);

  /** How many delivered files of absent disks are remembered, so that they are not sent again. */
  private static final int ABSENT_FILES_MAX = 500_000;

  /** How many renames between two scans outlive a power cut. Further files may be sent again. */
  private static final int SYNCED_RENAMES_MAX = 64;

  private final FolderSetting source;
  private final FileTree folder;
  private final FileIndex index;
  private final LossRecord losses;
  private final LongSupplier clock;
  private final RenameDetector renames;
  private final Map<FileIndex.Key, TrackedFile> concluded = new LinkedHashMap<>();

  private final Map<FileIndex.Key, FileSegment> offered = new HashMap<>();

  /** By their hashes, where the files of the latest offer are that were renamed meanwhile. */
  private final Map<Bytes, FileIndex.Key> renamedOffers = new HashMap<>();

  private long lastScanMillis;
  private long scanBeforeLastMillis;
  private long searchMillis = Long.MAX_VALUE;
  private boolean awaitsReceipt;
  private long absentDelivered;
  private long absentWaiting;
  private long renamesSinceScan;

  MissingFiles(
      FolderSetting source,
      FileTree folder,
      FileIndex index,
      LossRecord losses,
      LongSupplier clock) {
    this.source = source;
    this.folder = folder;
    this.index = index;
    this.losses = losses;
    this.clock = clock;
    this.renames = new RenameDetector(folder);
  }

  /** Takes note that a record's path has no file. */
  void add(FileIndex.Key key, TrackedFile known) {
    if (known.is(Mark.MISSING) || known.equals(TrackedFile.UNKNOWN)) {
      return;
    }
    if (matters(known) && !isMissingAlready(key, known)) {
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
    }
  }

  /** Whether a waiting file was renamed without an event, and deleted before a scan showed that. */
  private boolean isMissingAlready(FileIndex.Key key, TrackedFile file) {
    return file.isQueued()
        && file.homePiece() == 0
        && !isOffered(key)
        && renames
            .findDouble(file, scanBeforeLastMillis)
            .filter(other -> index.get(other.key()).is(Mark.MISSING))
            .isPresent();
  }

  private boolean matters(TrackedFile file) {
    // A file that replaced a waiting one has its place in the queue, and is not examined when it
    // settles.
    boolean hasSettled =
        file.stage() != Stage.SETTLING
            && clock.getAsLong() >= file.changedMillis() + source.settleMillis();
    return file.seen().hasDisk()
        && !file.is(Mark.COMPANION)
        && (file.is(Mark.LASTING) || file.homePiece() > 0 || hasSettled);
  }

  private void seek(FileIndex.Key key, TrackedFile file) {
    renames.add(new RenameDetector.Sought(key, file, clock.getAsLong()));
    searchMillis = Math.min(searchMillis, clock.getAsLong() + graceMillis());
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
    FileIndex.Key key =
        Optional.ofNullable(offered.get(FileIndex.Key.of(path)))
            .filter(earlier.seen()::fits)
            .map(segment -> keyOfOffered(path, ProtoBytes.bytes(segment.getHash())))
            .filter(free -> !index.get(free).is(Mark.MISSING))
            .orElseGet(() -> FileIndex.Key.of(path + "\0" + earlier.seen()));
    TrackedFile file =
        earlier
            .with(Mark.MISSING, false)
            .withDelivered(earlier.delivered().asRenamed(), earlier.homePiece());
    if (!overwritten) {
      add(key, file);
    } else if (matters(file)) {
      renames.add(new RenameDetector.Sought(key, file, clock.getAsLong()));
    }
  }

  /**
   * Returns the key of a file that was replaced while it was on offer, by which its receipt finds
   * it.
   */
  private static FileIndex.Key keyOfOffered(String path, Bytes hash) {
    return FileIndex.Key.of(path + "\0" + hash.hex());
  }

  /** Records the delivery of a version whose file was renamed or replaced meanwhile. */
  void onDelivered(String path, TrackedFile.Delivered version, long modifiedNanos) {
    if (index.tally().missingFiles() == 0 && renamedOffers.isEmpty()) {
      return;
    }
    FileIndex.Key key =
        renamedOffers.getOrDefault(version.hash(), keyOfOffered(path, version.hash()));
    TrackedFile file = index.get(key);
    if (file.seen().hasDisk()
        && file.homePiece() == 0
        && file.seen().size() == version.size()
        && file.seen().modifiedNanos() == modifiedNanos) {
      index.put(key, file.withDelivered(version.asRenamed(), version.piece()));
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
    renames
        .find(path, file)
        .filter(
            sought ->
                sought.file().homePiece() == 0
                    && sought.file().seen().size() > 0
                    && !index.get(sought.key()).is(Mark.MISSING))
        .ifPresent(sought -> add(sought.key(), sought.file()));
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
    Optional<RenameDetector.Sought> found = renames.find(path, file);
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
    if (renamesSinceScan++ < SYNCED_RENAMES_MAX) {
      index.sync();
    }
    renames.remove(sought.key());
    index.remove(sought.key());
    renamedOffers.replaceAll(
        (hash, key) -> key.equals(sought.key()) ? FileIndex.Key.of(path) : key);
    Optional.ofNullable(offered.get(sought.key()))
        .filter(earlier.seen()::fits)
        .ifPresent(
            segment ->
                renamedOffers.put(ProtoBytes.bytes(segment.getHash()), FileIndex.Key.of(path)));
    return renamed;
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

  /**
   * Sets the files of the piece that is on offer over a link. The receiver may have them already.
   */
  void setOffered(List<FileSegment> segments) {
    offered.clear();
    for (FileSegment segment : segments) {
      offered.put(FileIndex.Key.of(segment.getPath()), segment);
      offered.put(keyOfOffered(segment.getPath(), ProtoBytes.bytes(segment.getHash())), segment);
    }
    if (segments.isEmpty()) {
      onPieceConcluded();
    } else {
      renamedOffers.clear();
    }
  }

  private boolean isOffered(FileIndex.Key key) {
    return offered.containsKey(key) || (!offered.isEmpty() && renamedOffers.containsValue(key));
  }

  /** Asks for a scan if the fate of a file has depended on a receipt. */
  void onPieceConcluded() {
    if (awaitsReceipt) {
      searchMillis = Math.min(searchMillis, clock.getAsLong());
    }
  }

  /**
   * Forgets the waiting files that are missing: the station has probably delivered and deleted them
   * after its backup.
   */
  void onStationRestored() {
    losses.onReceipt(/* stationWasRestored= */ true);
    index.forEach(
        (key, file) -> {
          if (file.is(Mark.MISSING)
              && (file.homePiece() == 0 || !index.isConfirmed(file.homePiece()))) {
            index.remove(key);
          }
        });
  }

  /** Begins all searches again, because the records have changed. */
  void reset() {
    renames.all().forEach(sought -> renames.remove(sought.key()));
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

  /** Returns how many waiting files are on disks that were not mounted at the last scan. */
  long waitingOnAbsentDisks() {
    return absentWaiting;
  }

  /**
   * Draws the conclusions from a scan.
   *
   * @param complete whether it could list all folders
   * @param disks the IDs of the disks that were mounted throughout
   */
  void afterScan(long startMillis, boolean complete, Set<Integer> disks) {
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
    awaitsReceipt = false;
    absentDelivered = 0;
    absentWaiting = 0;
    renamesSinceScan = 0;
    boolean isNewFolder = !losses.isOf(source.folder());
    index.forEachUnseen(
        (key, file) -> {
          if (isNewFolder) {
            index.remove(key);
          } else if (complete || file.is(Mark.MISSING)) {
            review(key, file, disks.contains(file.seen().disk()));
          }
        });
    flush();
    if (index.tally().missingFiles() > 0) {
      index.sync();
    }
    losses.setFolder(source.folder());
    scanBeforeLastMillis = lastScanMillis;
    lastScanMillis = startMillis;
  }

  private void review(FileIndex.Key key, TrackedFile file, boolean isMounted) {
    boolean isAtHome = file.homePiece() > 0 && index.isConfirmed(file.homePiece());
    if (!isMounted && isAtHome && !file.is(Mark.MISSING) && absentDelivered++ < ABSENT_FILES_MAX) {
      index.put(key, file.withStage(Stage.IDLE).with(Mark.HANDLED, false));

    } else if (!file.is(Mark.MISSING)) {
      add(key, file);
    } else if (!file.is(Mark.HANDLED)) {
      seek(key, file);
    } else if (!isAtHome && (file.homePiece() > 0 || isOffered(key))) {
      awaitsReceipt = true;
    } else if (!isAtHome
        && !isMounted
        && clock.getAsLong() < file.changedMillis() + ABSENT_MILLIS_MAX) {
      absentWaiting++;
    } else {
      conclude(key, file);
    }
  }

  /** Counts a file that is gone for good, at the latest with the next {@link #flush}. */
  void conclude(FileIndex.Key key, TrackedFile file) {
    concluded.put(key, file);
    if (concluded.size() == LossRecord.FILES_AT_ONCE_MAX) {
      flush();
    }
  }

  void flush() {
    if (!concluded.isEmpty()) {
      index.sync();
      losses.count(concluded);
      concluded.keySet().forEach(index::remove);
      concluded.clear();
      index.sync();
    }
  }
}
