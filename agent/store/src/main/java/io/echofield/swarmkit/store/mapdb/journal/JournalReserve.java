package io.echofield.swarmkit.store.mapdb.journal;

import io.echofield.swarmkit.core.node.event.ReserveShare;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A file of zeros that becomes the journal's active segment when the disk is full. Renaming and
 * overwriting it needs neither blocks nor an inode, and frees none that another program could take.
 *
 * <p>A second file has big-endian numbers of 8 bytes: the first batch and the length of that
 * segment, then the bytes that each share has used. It applies only if the first two match. Not
 * thread-safe.
 */
public final class JournalReserve {
  private static final int USE_BYTES = Long.BYTES * (2 + ReserveShare.values().length);

  /**
   * The reserve takes at most a third of the free space, which leaves room for its successor and
   * the ledger.
   */
  private static final int FREE_SPACE_DIVISOR = 3;

  private final StoreFolder folder;
  private final Disk disk;
  private final Path useFile;
  private final StoreSettings settings;

  // The segment that was made of the reserve; its length is 0 if there is none.
  private long firstBatch;
  private long segmentBytes;
  private final Map<ReserveShare, Long> usedBytesByShare = new EnumMap<>(ReserveShare.class);

  JournalReserve(StoreFolder folder, StoreSettings settings) {
    this.folder = folder;
    this.disk = folder.disk();
    this.useFile = folder.journal().resolve(".reserve-use");
    this.settings = settings;
  }

  /** Deletes the unused reserve of a closed store that no agent will use again. */
  public static void delete(Path storeFolder) throws IOException {
    Disk.real().delete(new StoreFolder(storeFolder, Disk.real()).reserve());
  }

  public boolean isInUse() {
    return segmentBytes > 0;
  }

  /** Returns the size of the reserve that is in use. */
  public long bytes() {
    return segmentBytes;
  }

  public List<ReserveShare> sharesWithRoom() {
    return Stream.of(ReserveShare.values())
        .filter(share -> usedBytesByShare.getOrDefault(share, 0L) < share.bytesOf(segmentBytes))
        .toList();
  }

  /** Counts a batch towards a share. */
  public void charge(ReserveShare share, int payloadBytes) throws IOException {
    usedBytesByShare.merge(
        share, (long) SegmentFormat.RECORD_HEADER_BYTES + payloadBytes, Long::sum);
    saveUse(segmentBytes);
  }

  /**
   * Grows the unused reserve as far as the disk allows. Returns whether it can replace the one in
   * use.
   */
  public boolean fill() throws IOException {
    long bytes = sizeOf(folder.reserve());
    long target = isInUse() ? segmentBytes : settings.reserveBytes();
    if (target > 0 && sizeOf(useFile) < USE_BYTES) {
      grow(useFile, USE_BYTES);
    }
    if (bytes < target) {
      // Only a write can tell what 0 means: root may still use the blocks that ext4 keeps for it.
      long free = Math.min(disk.freeBytes(folder.root()), Integer.MAX_VALUE);
      if (free > 0 && !isInUse()) {
        target = Math.min(target, (bytes + free) / FREE_SPACE_DIVISOR);
      }
      if (bytes >= target || (free > 0 && bytes + free < target)) {
        return false;
      }
      grow(folder.reserve(), target);
    }
    return isInUse();
  }

  private void grow(Path path, long bytes) throws IOException {
    boolean isNew = !disk.exists(path);
    try (DiskFile file = disk.openToWrite(path)) {
      if (isNew) {
        disk.disableCopyOnWrite(path);
      }
      SegmentWriter.writeZeros(file, file.length(), bytes);
      file.force();
    }
    disk.forceFolder(folder.journal());
  }

  private long sizeOf(Path file) throws IOException {
    return disk.exists(file) ? disk.size(file) : 0;
  }

  boolean isAvailable() throws IOException {
    return settings.reserveBytes() > 0
        && !isInUse()
        && sizeOf(folder.reserve()) > SegmentFormat.HEADER_BYTES;
  }

  /**
   * Turns the reserve into a segment.
   *
   * @throws NoSpaceException if the file system needs space even for that; the journal is unchanged
   */
  SegmentWriter take(Path segment, long arrivalsBefore) throws IOException {
    firstBatch = Journal.firstBatchOf(segment);
    usedBytesByShare.clear();
    long bytes = disk.size(folder.reserve());
    saveUse(bytes);
    try (SegmentWriter draft =
        SegmentWriter.reopen(disk, folder.reserve(), 0, settings.allocationBytes(), true)) {
      draft.reserve(SegmentFormat.HEADER_BYTES);
      draft.append(SegmentFormat.header(firstBatch, arrivalsBefore));
    }
    disk.rename(folder.reserve(), segment);
    segmentBytes = bytes;
    return openWriter(segment, SegmentFormat.HEADER_BYTES);
  }

  /** Opens the journal's last segment, as the reserve if it was made of it. */
  SegmentWriter reopen(Path segment, long position) throws IOException {
    ByteBuffer use = readUse();
    firstBatch = use.getLong();
    long bytes = use.getLong();
    if (firstBatch == Journal.firstBatchOf(segment) && bytes == disk.size(segment)) {
      segmentBytes = bytes;
      for (ReserveShare share : ReserveShare.values()) {
        usedBytesByShare.put(share, use.getLong());
      }
    }
    return openWriter(segment, position);
  }

  private SegmentWriter openWriter(Path segment, long position) throws IOException {
    if (isInUse()) {
      disk.forceFolder(folder.journal());
    }
    return SegmentWriter.reopen(disk, segment, position, settings.allocationBytes(), isInUse());
  }

  /** Records that the segment is an ordinary one from now on. */
  void release() throws IOException {
    saveUse(0);
    segmentBytes = 0;
  }

  private ByteBuffer readUse() {
    try {
      return ByteBuffer.wrap(
          Arrays.copyOf(disk.exists(useFile) ? disk.read(useFile) : new byte[0], USE_BYTES));
    } catch (IOException e) {
      // The ledger is complete without this file.
      return ByteBuffer.allocate(USE_BYTES);
    }
  }

  private void saveUse(long bytes) throws IOException {
    ByteBuffer use = ByteBuffer.allocate(USE_BYTES).putLong(firstBatch).putLong(bytes);
    for (ReserveShare share : ReserveShare.values()) {
      use.putLong(usedBytesByShare.getOrDefault(share, 0L));
    }
    try (DiskFile file = disk.openToWrite(useFile)) {
      file.write(0, use.array(), 0, USE_BYTES);
      file.force();
    }
  }
}
