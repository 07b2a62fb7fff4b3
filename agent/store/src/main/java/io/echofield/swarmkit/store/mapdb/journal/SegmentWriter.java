package io.echofield.swarmkit.store.mapdb.journal;

import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import io.echofield.swarmkit.store.mapdb.disk.NoSpaceException;
import io.echofield.swarmkit.store.mapdb.disk.ReadOnlyException;
import io.echofield.swarmkit.store.mapdb.disk.ReadableDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Appends to one journal segment.
 *
 * <p>Space is preallocated with zeros, so the write that commits a batch neither changes the length
 * nor needs space. A copy-on-write file system such as btrfs still needs space; once it has refused
 * such a write, preallocation stops. Not thread-safe.
 */
final class SegmentWriter implements AutoCloseable {
  private static final byte[] ZEROS = new byte[64 << 10];

  private final DiskFile file;
  private int allocationBytes;
  private long position;
  private long allocatedBytes;

  /** Whether a torn write may have left data after the last complete record. */
  private boolean hasTornWrite;

  /** Whether the segment is the {@link JournalReserve}, which neither grows nor shrinks. */
  private boolean isReserve;

  private SegmentWriter(DiskFile file, int allocationBytes, long position) {
    this.file = file;
    this.allocationBytes = allocationBytes;
    this.position = position;
    this.allocatedBytes = position;
  }

  /**
   * Creates a segment; leaves no file behind if that fails. On a read-only {@link ReadableDisk}
   * there is no file, and each append fails.
   */
  static SegmentWriter create(
      Disk disk, Path path, long firstBatch, long arrivalsBefore, int allocationBytes)
      throws IOException {
    SegmentWriter writer = new SegmentWriter(disk.openToWrite(path), allocationBytes, 0);
    try {
      writer.file.setLength(0);
      writer.reserve(SegmentFormat.HEADER_BYTES);
      writer.append(SegmentFormat.header(firstBatch, arrivalsBefore));
      disk.forceFolder(path.getParent());
      return writer;
    } catch (ReadOnlyException e) {
      return writer;
    } catch (IOException e) {
      writer.file.close();
      disk.delete(path);
      disk.forceFolder(path.getParent());
      throw e;
    }
  }

  /**
   * Reopens a segment and truncates it after its last complete record. On a full disk, truncation
   * is deferred until the next append, so that the store can still be read.
   */
  static SegmentWriter reopen(
      Disk disk, Path path, long position, int allocationBytes, boolean isReserve)
      throws IOException {
    SegmentWriter writer = new SegmentWriter(disk.openToWrite(path), allocationBytes, position);
    writer.isReserve = isReserve;
    try {
      writer.truncate();
      return writer;
    } catch (NoSpaceException e) {
      writer.hasTornWrite = true;
      return writer;
    } catch (IOException e) {
      writer.file.close();
      throw e;
    }
  }

  /** Returns the length of the header and all complete records. */
  long position() {
    return position;
  }

  /** Allocates space for this many more bytes; a failure leaves the segment unchanged. */
  void reserve(int bytes) throws IOException {
    if (hasTornWrite) {
      truncate();
    }
    long need = position + bytes;
    if (need <= allocatedBytes) {
      return;
    }
    if (isReserve) {
      throw new NoSpaceException("the reserve is used up", null);
    }
    long target = (need + allocationBytes - 1) / allocationBytes * allocationBytes;
    try {
      writeZeros(file, allocatedBytes, target);
      allocatedBytes = target;
    } catch (IOException e) {
      file.setLength(allocatedBytes);
      throw e;
    }
  }

  static void writeZeros(DiskFile file, long from, long to) throws IOException {
    for (long at = from; at < to; at += ZEROS.length) {
      file.write(at, ZEROS, 0, (int) Math.min(ZEROS.length, to - at));
    }
  }

  /**
   * Writes into reserved space and makes it durable. After a failure the segment's end is undefined
   * until {@link #truncate} succeeds.
   *
   * @throws NoSpaceException if a copy-on-write file system is full despite the reservation
   */
  void append(byte[] record) throws IOException {
    hasTornWrite = true;
    try {
      file.write(position, record, 0, record.length);
    } catch (NoSpaceException e) {
      allocationBytes = 1;
      throw e;
    }
    file.force();
    position += record.length;
    hasTornWrite = false;
  }

  /** Durably removes everything after the last complete record. */
  void truncate() throws IOException {
    if (isReserve) {
      eraseRest();
    } else {
      trimToPosition();
      allocatedBytes = position;
    }
    file.force();
    hasTornWrite = false;
  }

  private void eraseRest() throws IOException {
    allocatedBytes = file.length();
    byte[] chunk = new byte[ZEROS.length];
    for (long at = position; at < allocatedBytes; at += chunk.length) {
      int bytes = (int) Math.min(chunk.length, allocatedBytes - at);
      file.read(at, chunk, 0, bytes);
      // After a refused write, only another one shows whether the disk overwrites again.
      if ((hasTornWrite && at == position) || !Arrays.equals(chunk, 0, bytes, ZEROS, 0, bytes)) {
        file.write(at, ZEROS, 0, bytes);
      }
    }
  }

  /** Continues the reserve as an ordinary segment, and frees its unused space. */
  void releaseReserve() throws IOException {
    isReserve = false;
    truncate();
  }

  /** Frees the preallocated space, unless it is the reserve, and closes the file. */
  @Override
  public void close() throws IOException {
    try {
      trimToPosition();
    } catch (NoSpaceException e) {
      // Trailing zeros are harmless, because readers stop at them.
    } finally {
      file.close();
    }
  }

  private void trimToPosition() throws IOException {
    // On btrfs, setLength needs space even if the length does not change.
    if (!isReserve && file.length() != position) {
      file.setLength(position);
    }
  }
}
