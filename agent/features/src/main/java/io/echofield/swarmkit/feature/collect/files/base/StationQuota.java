package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Enforces one station's storage quota on the receiver, and keeps the disk's reserved space free.
 * Not thread-safe.
 */
public final class StationQuota {

  /** Disk bytes per allowed file, which limits a station to half of the inodes on ext4. */
  private static final int DISK_BYTES_PER_FILE = 32 * 1_024;

  /** Number of files allowed on the smallest disks, for which ext4 creates more inodes. */
  private static final int FILES_ALLOWED_MIN = 10_000;

  private static final long RECOUNT_MILLIS_MIN = 5_000;
  private static final int RECOUNT_PAUSE_FACTOR = 20;

  private final FileTree tree;
  private final String station;
  private final Supplier<Optional<Long>> configuredBytes;
  private final LongSupplier clock;
  private boolean counted;
  private long nextCountMillis;
  private long usedBytes;
  private long usedFiles;

  /** {@code configuredBytes} is empty for the default, which is half of the disk. */
  public StationQuota(
      FileTree tree, String station, Supplier<Optional<Long>> configuredBytes, LongSupplier clock) {
    this.tree = tree;
    this.station = station;
    this.configuredBytes = configuredBytes;
    this.clock = clock;
  }

  /**
   * Returns the size of the largest piece that fits. The disk holds it twice while it is unpacked.
   */
  long pieceRoomBytes() throws IOException {
    FileTree.Space space = tree.space();
    return Math.max(0, Math.min(leftBytes(space, PieceFormat.BYTES_MAX), space.spareBytes() / 2));
  }

  /** Throws {@link NoRoomException} unless a piece fits, with the rest of its file. */
  void requirePieceRoom(PieceOffer offer) throws IOException {
    long bytes = Math.max(offer.getSize(), offer.getNeededBytes());
    require(bytes, bytes + offer.getSize());
  }

  /** Returns why a piece does not fit with the rest of its file; empty if it does. */
  Optional<NoRoomException> lackOfRoom(PieceOffer offer) throws IOException {
    try {
      requirePieceRoom(offer);
      return Optional.empty();
    } catch (NoRoomException e) {
      return Optional.of(e);
    }
  }

  /** Makes the next check count the usage again, because the receiver has freed room itself. */
  void recount() {
    counted = false;
  }

  /** Counts a new file or folder, or throws {@link NoRoomException}. */
  void chargeFile(long bytes) throws IOException {
    chargeBytes(inBlocks(bytes));
    usedFiles++;
  }

  /** Counts bytes that are about to be appended, or throws {@link NoRoomException}. */
  void chargeBytes(long bytes) throws IOException {
    require(bytes, bytes);
    usedBytes += bytes;
  }

  private void require(long quotaBytes, long diskBytes) throws IOException {
    FileTree.Space space = tree.space();
    if (diskBytes > space.spareBytes()) {
      throw new NoRoomException(
          CollectHold.RECEIVER_FULL,
          "the disk of " + tree.locate("") + " has no room for " + Texts.size(quotaBytes));
    } else if (quotaBytes > leftBytes(space, quotaBytes)) {
      throw new NoRoomException(
          CollectHold.QUOTA_REACHED,
          Texts.format(
              "%s holds %s in %d files and folders, hidden ones included; its quota is %s, and %s more do not fit",
              tree.locate(station),
              Texts.size(usedBytes),
              usedFiles,
              Texts.size(limitBytes(space)),
              Texts.size(quotaBytes)));
    }
  }

  /**
   * Returns the remaining quota. If it is insufficient, recounts the usage in case files were moved
   * away.
   */
  private long leftBytes(FileTree.Space space, long wantedBytes) {
    long start = clock.getAsLong();
    if (!counted || (leftBytes(space) < wantedBytes && start >= nextCountMillis)) {
      usedBytes = 0;
      usedFiles = 0;
      count(station);
      count(SourceInbox.workFolder(station));
      counted = true;
      long end = clock.getAsLong();
      nextCountMillis = end + Math.max(RECOUNT_MILLIS_MIN, RECOUNT_PAUSE_FACTOR * (end - start));
    }
    return leftBytes(space);
  }

  private long leftBytes(FileTree.Space space) {
    return usedFiles >= filesMax(space) ? 0 : limitBytes(space) - usedBytes;
  }

  /** Returns how many files and folders the station may have. */
  long filesMax() throws IOException {
    return filesMax(tree.space());
  }

  private static long filesMax(FileTree.Space space) {
    return Math.max(FILES_ALLOWED_MIN, space.totalBytes() / DISK_BYTES_PER_FILE);
  }

  /** Returns the station's whole quota. */
  long limitBytes() throws IOException {
    return limitBytes(tree.space());
  }

  private long limitBytes(FileTree.Space space) {
    return configuredBytes.get().orElse(space.totalBytes() / 2);
  }

  private void count(String path) {
    try {
      Optional<FileTree.Stat> stat = tree.stat(path);
      if (stat.isPresent() && !SourceInbox.isDownload(path)) {
        usedBytes += inBlocks(stat.get().size());
        usedFiles++;
        if (stat.get().isFolder()) {
          tree.list(path, this::count);
        }
      }
    } catch (IOException e) {
      // Skip unreadable folders, which cannot have come from the station.
    }
  }

  /** Returns the room that a file takes. */
  static long inBlocks(long bytes) {
    return Math.max(1, (bytes + PieceFormat.BLOCK_BYTES - 1) / PieceFormat.BLOCK_BYTES)
        * PieceFormat.BLOCK_BYTES;
  }
}
