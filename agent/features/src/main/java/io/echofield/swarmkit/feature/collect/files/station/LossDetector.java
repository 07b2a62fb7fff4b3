package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Mark;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Stage;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides when a missing file is gone for good. Not thread-safe.
 *
 * <p>A missing file keeps its record, and still counts as waiting if it did, until a whole scan has
 * searched for it under another name and no receipt can change its fate. Then it moves to the
 * {@link LossRecord}, as delivered or as lost.
 */
final class LossDetector {
  /** After this time, the waiting files of a disk that has not returned are lost. */
  private static final long ABSENT_MILLIS_MAX = TimeUnit.DAYS.toMillis(30);

  /** How many delivered files of absent disks are remembered, so that they are not sent again. */
  private static final int ABSENT_FILES_MAX = 500_000;

  private final FolderSetting source;
  private final FileIndex index;
  private final LossRecord losses;
  private final MissingFiles missing;
  private final OfferedFiles offered;
  private final LongSupplier clock;
  private final Map<FileIndex.Key, TrackedFile> concluded = new LinkedHashMap<>();
  private boolean awaitsReceipt;
  private long absentDelivered;
  private long absentWaiting;

  LossDetector(
      FolderSetting source,
      FileIndex index,
      LossRecord losses,
      MissingFiles missing,
      OfferedFiles offered,
      LongSupplier clock) {
    this.source = source;
    this.index = index;
    this.losses = losses;
    this.missing = missing;
    this.offered = offered;
    this.clock = clock;
  }

  /**
   * Draws the conclusions from a scan.
   *
   * @param complete whether it could list all folders
   * @param disks the IDs of the disks that were mounted throughout
   */
  void afterScan(long startMillis, boolean complete, Set<Integer> disks) {
    missing.endSearches(startMillis);
    awaitsReceipt = false;
    absentDelivered = 0;
    absentWaiting = 0;
    boolean isNewFolder = !losses.isOf(source.folder());
    index.forEachUnseen((key, file) -> {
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
    missing.onScanned(startMillis);
  }

  private void review(FileIndex.Key key, TrackedFile file, boolean isMounted) {
    boolean isAtHome = file.homePiece() > 0 && index.isConfirmed(file.homePiece());
    if (!isMounted && isAtHome && !file.is(Mark.MISSING) && absentDelivered++ < ABSENT_FILES_MAX) {
      index.put(key, file.withStage(Stage.IDLE).with(Mark.HANDLED, false));
    } else if (!file.is(Mark.MISSING)) {
      missing.add(key, file);
    } else if (!file.is(Mark.HANDLED)) {
      missing.seek(key, file);
    } else if (!isAtHome && (file.homePiece() > 0 || offered.contains(key))) {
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
      for (FileIndex.Key key : List.copyOf(concluded.keySet())) {
        TrackedFile file = concluded.get(key);
        if (isSecondRecord(key, file) || missing.isMissingAlready(key, file)) {
          concluded.remove(key);
          index.remove(key);
        }
      }
      index.sync();
      losses.count(concluded);
      concluded.keySet().forEach(index::remove);
      concluded.clear();
      index.sync();
    }
  }

  /** A crash within a rename leaves a file under both names. */
  private boolean isSecondRecord(FileIndex.Key key, TrackedFile file) {
    return file.delivered().renamed()
        && concluded.entrySet().stream()
            .filter(other -> !other.getKey().equals(key))
            .map(Map.Entry::getValue)
            .filter(other -> file.homePiece() == 0 || file.homePiece() == other.homePiece())
            .map(TrackedFile::seen)
            .filter(seen -> seen.disk() == file.seen().disk())
            .anyMatch(seen -> seen.inode() == file.seen().inode() && seen.looksLike(file.seen()));
  }

  /** Asks for a scan if the fate of a file has depended on a receipt. */
  void onPieceConcluded() {
    if (awaitsReceipt) {
      missing.requestSearch();
    }
  }

  /** Returns how many waiting files are on disks that were not mounted at the last scan. */
  long waitingOnAbsentDisks() {
    return absentWaiting;
  }
}
