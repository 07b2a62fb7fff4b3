package io.echofield.swarmkit.store.mapdb.journal;

import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import io.echofield.swarmkit.store.mapdb.disk.NoSpaceException;
import io.echofield.swarmkit.store.mapdb.disk.ReadOnlyException;
import io.echofield.swarmkit.store.mapdb.disk.ReadableDisk;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Appends to one journal segment.
 *
 * <p>Space is allocated ahead as zeros: the write that commits a batch then changes no length and
 * needs no space. A copy-on-write file system, such as btrfs, needs space even so. Once it has
 * refused such a write, nothing is allocated ahead any more. One thread.
 */
final class SegmentWriter implements AutoCloseable {
  private static final byte[] ZEROS = new byte[64 << 10];

  private final DiskFile file;
  private int allocationBytes;
  private long position;
  private long allocated;

  /** Whether there may be more than zeros after the last complete record. */
  private boolean torn;

  private SegmentWriter(DiskFile file, int allocationBytes, long position) {
    this.file = file;
    this.allocationBytes = allocationBytes;
    this.position = position;
    this.allocated = position;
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
   * Continues a segment after its last complete record and cuts off the rest. On a full disk the
   * cut waits until the next record, so that the store can still be read.
   */
  static SegmentWriter reopen(Disk disk, Path path, long position, int allocationBytes)
      throws IOException {
    SegmentWriter writer = new SegmentWriter(disk.openToWrite(path), allocationBytes, position);
    try {
      writer.cut();
      return writer;
    } catch (NoSpaceException e) {
      writer.torn = true;
      return writer;
    } catch (IOException e) {
      writer.file.close();
      throw e;
    }
  }

  /** Length of the complete records with the header. */
  long position() {
    return position;
  }

  /** Allocates space for this many more bytes; a failure leaves the segment unchanged. */
  void reserve(int bytes) throws IOException {
    if (torn) {
      cut();
    }
    long need = position + bytes;
    if (need <= allocated) {
      return;
    }
    long target = (need + allocationBytes - 1) / allocationBytes * allocationBytes;
    try {
      for (long at = allocated; at < target; at += ZEROS.length) {
        file.write(at, ZEROS, 0, (int) Math.min(ZEROS.length, target - at));
      }
      allocated = target;
    } catch (IOException e) {
      file.setLength(allocated);
      throw e;
    }
  }

  /**
   * Writes into reserved space and makes it durable. After a failure the segment's end is undefined
   * until {@link #cut} succeeds.
   *
   * @throws NoSpaceException if the file system needs space even so and has none
   */
  void append(byte[] record) throws IOException {
    torn = true;
    try {
      file.write(position, record, 0, record.length);
    } catch (NoSpaceException e) {
      allocationBytes = 1;
      throw e;
    }
    file.force();
    position += record.length;
    torn = false;
  }

  /** Cuts off everything after the last complete record, durably. */
  void cut() throws IOException {
    shorten();
    allocated = position;
    file.force();
    torn = false;
  }

  /** Frees the space that was allocated ahead. */
  @Override
  public void close() throws IOException {
    try {
      shorten();
    } catch (NoSpaceException e) {
      // The zeros can stay: readers stop there.
    } finally {
      file.close();
    }
  }

  private void shorten() throws IOException {
    if (file.length() != position) { // btrfs needs space for this, even if the length is the same
      file.setLength(position);
    }
  }
}
