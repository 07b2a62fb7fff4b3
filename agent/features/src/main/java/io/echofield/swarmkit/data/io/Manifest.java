package io.echofield.swarmkit.data.io;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.wire.BulkCrypto;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.MessageDigest;

/**
 * The size of a file and the SHA-256 hashes of its pieces. The piece size starts at 128 KiB and
 * doubles until there are at most 1,024 pieces.
 */
public record Manifest(long size, Bytes hashes) {
  /**
   * From this size on, hashing a file must hold up no other. An SD card takes about six seconds.
   */
  public static final long LARGE_FILE_BYTES = 256L << 20;

  private static final int HASH_BYTES = 32;
  private static final int PIECE_BYTES_MIN = 128 * 1_024;
  private static final int PIECES_MAX = 1_024;

  /** Content that supports random access. */
  public interface Content {
    /**
     * Reads exactly {@code length} bytes at the given offset.
     *
     * @throws EOFException if the content ends before the requested range does
     */
    Bytes read(long offset, int length) throws IOException;
  }

  public static Content readable(FileChannel file) {
    return (offset, length) -> {
      ByteBuffer bytes = ByteBuffer.allocate(length);
      while (bytes.hasRemaining()) {
        if (file.read(bytes, offset + bytes.position()) < 0) {
          throw new EOFException("the file was truncated");
        }
      }
      return Bytes.adopt(bytes.array());
    };
  }

  /** Returns the content of a file that is opened for each read. */
  public static Content readable(Path path) {
    return (offset, length) -> {
      try (FileChannel file = FileChannel.open(path)) {
        return readable(file).read(offset, length);
      }
    };
  }

  public static Content readable(Bytes bytes) {
    return (offset, length) -> bytes.slice((int) offset, (int) offset + length);
  }

  public static Manifest of(long size, Content content) throws IOException {
    Builder builder = new Builder(size);
    for (long at = 0; at < size; at += PIECE_BYTES_MIN) {
      builder.add(content.read(at, (int) Math.min(PIECE_BYTES_MIN, size - at)));
    }
    return builder.build();
  }

  public static int pieceBytes(long size) {
    int bytes = PIECE_BYTES_MIN;
    while ((long) bytes * PIECES_MAX < size) {
      bytes *= 2;
    }
    return bytes;
  }

  /** Returns the length of the list of hashes. */
  public static int hashesBytes(long size) {
    return HASH_BYTES * (int) ((size + pieceBytes(size) - 1) / pieceBytes(size));
  }

  public Bytes id() {
    MessageDigest digest = SwarmHash.sha256();
    digest.update(ByteBuffer.allocate(Long.BYTES).putLong(size).array());
    hashes.into(digest);
    return Bytes.copyOf(digest.digest());
  }

  /** Returns the end of the piece that contains the offset. */
  public long pieceEnd(long offset) {
    return Math.min(size, (offset / pieceBytes(size) + 1) * pieceBytes(size));
  }

  /** Whether the piece that contains the offset has the given hash. */
  public boolean matches(long offset, byte[] hash) {
    int at = HASH_BYTES * (int) (offset / pieceBytes(size));
    return hashes.slice(at, at + HASH_BYTES).equals(Bytes.copyOf(hash));
  }

  /** Whether the file contains a valid piece at the given offset. */
  public boolean hasValidPiece(FileTree.Handle file, long offset) throws IOException {
    long end = pieceEnd(offset);
    if (file.size() < end) {
      return false;
    }
    MessageDigest digest = BulkCrypto.sha256(end - offset);
    for (long at = offset; at < end; at += PIECE_BYTES_MIN) {
      file.read(at, (int) Math.min(PIECE_BYTES_MIN, end - at)).into(digest);
    }
    return matches(offset, digest.digest());
  }

  /** Hashes a file as it is streamed. */
  public static final class Builder {
    private final Manifest layout;
    private final MessageDigest pieceDigest;
    private final ByteArrayOutputStream hashes = new ByteArrayOutputStream();
    private long offset;

    public Builder(long size) {
      this.layout = new Manifest(size, Bytes.EMPTY);
      this.pieceDigest = BulkCrypto.sha256(size);
    }

    public long offset() {
      return offset;
    }

    public long remaining() {
      return layout.size - offset;
    }

    /** Adds the next bytes, at most {@link #remaining}. */
    public void add(Bytes bytes) {
      for (int at = 0; at < bytes.size(); ) {
        long end = layout.pieceEnd(offset);
        int length = (int) Math.min(bytes.size() - at, end - offset);
        bytes.slice(at, at + length).into(pieceDigest);
        at += length;
        offset += length;
        if (offset == end) {
          hashes.writeBytes(pieceDigest.digest());
        }
      }
    }

    public Manifest build() {
      return new Manifest(layout.size, Bytes.copyOf(hashes.toByteArray()));
    }
  }
}
