package io.echofield.swarmkit.data.io;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.wire.BulkCrypto;
import java.io.IOException;
import java.security.MessageDigest;

/** Hashes, compares and copies ranges of files in chunks. A range excludes its end. */
public final class ByteRanges {
  private static final int CHUNK_BYTES = 128 * 1_024;

  private ByteRanges() {}

  public static void digest(Manifest.Content content, long from, long to, MessageDigest digest)
      throws IOException {
    for (long at = from; at < to; at += CHUNK_BYTES) {
      chunk(content, at, to).into(digest);
    }
  }

  /** Returns the SHA-256 of the first bytes of a file. */
  public static Bytes hash(Manifest.Content content, long size) throws IOException {
    MessageDigest digest = BulkCrypto.sha256(size);
    digest(content, 0, size, digest);
    return Bytes.copyOf(digest.digest());
  }

  public static boolean equal(Manifest.Content one, Manifest.Content other, long from, long to)
      throws IOException {
    for (long at = from; at < to; at += CHUNK_BYTES) {
      if (!chunk(one, at, to).equals(chunk(other, at, to))) {
        return false;
      }
    }
    return true;
  }

  /** Copies a range to the same offsets in another file. */
  public static void copy(Manifest.Content source, FileTree.Handle target, long from, long to)
      throws IOException {
    for (long at = from; at < to; at += CHUNK_BYTES) {
      target.write(at, chunk(source, at, to));
    }
  }

  /** Writes zeros, so that later writes to this range need no new blocks. */
  public static void allocate(FileTree.Handle file, long from, long to) throws IOException {
    copy((offset, length) -> Bytes.copyOf(new byte[length]), file, from, to);
  }

  /** Returns a view in which the byte at {@code from} appears at the offset {@code to}. */
  public static Manifest.Content shifted(Manifest.Content content, long from, long to) {
    return (offset, length) -> content.read(offset - to + from, length);
  }

  private static Bytes chunk(Manifest.Content content, long at, long end) throws IOException {
    return content.read(at, (int) Math.min(CHUNK_BYTES, end - at));
  }
}
