package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.store.Crc;
import io.echofield.swarmkit.wire.collect.FileSegment;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * How a file looked when it was last seen. That is enough to recognise it under another name, but
 * never to delete it.
 *
 * @param fingerprint see {@link FileTree.Stat}
 * @param disk the ID of its disk; 0 in a record of 0.3.0, which has no inode and tail either
 * @param inode 16 bits of its inode number
 * @param tail a checksum of its last bytes; 0 if they could not be read
 */
record Sighting(long fingerprint, long size, long modifiedNanos, int disk, int inode, int tail) {
  static final Sighting NONE = new Sighting(0, 0, 0, 0, 0, 0);
  static final int TAIL_BITS = 21;

  private static final int TAIL_BYTES_MIN = 64;
  private static final int TAIL_BYTES_MAX = 4_096;

  static Sighting of(FileTree.Stat stat, int disk, int tail) {
    int inode = Long.hashCode(stat.inode());
    return new Sighting(
        stat.fingerprint(),
        stat.size(),
        stat.modifiedNanos(),
        disk,
        (inode ^ (inode >>> 16)) & 0xffff,
        tail);
  }

  /** Returns the checksum of the bytes before an offset; 0 if they cannot be read. */
  static int readTail(FileTree folder, String path, long end) {
    // The first half is left out, because a header may still be filled in.
    int length = (int) Math.min(Math.min(TAIL_BYTES_MAX, end), Math.max(TAIL_BYTES_MIN, end / 2));
    try (FileTree.Handle file = folder.openToRead(path)) {
      int checksum = Crc.of(file.read(end - length, length).toArray(), 0, length);
      return Math.max(1, checksum >>> (Integer.SIZE - TAIL_BITS));
    } catch (IOException e) {
      return 0;
    }
  }

  boolean hasDisk() {
    return disk != 0;
  }

  long modifiedSeconds() {
    return TimeUnit.NANOSECONDS.toSeconds(modifiedNanos);
  }

  /** Whether neither the size nor the last bytes show a difference. */
  boolean endsLike(Sighting other) {
    return size == other.size && (tail == other.tail || tail == 0 || other.tail == 0);
  }

  /** Whether a packed version has this size and time. */
  boolean fits(FileSegment version) {
    return size == version.getSize() && modifiedNanos == version.getModified();
  }

  boolean looksLike(Sighting other) {
    return endsLike(other) && modifiedNanos == other.modifiedNanos;
  }

  /** Whether the file at a path, which looks like this, is an earlier one with more bytes. */
  boolean continues(Sighting earlier, FileTree folder, String path) {
    return size > earlier.size && readTail(folder, path, earlier.size) == earlier.tail;
  }
}
