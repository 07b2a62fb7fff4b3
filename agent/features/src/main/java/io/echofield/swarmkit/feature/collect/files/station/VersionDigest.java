package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Delivered;
import io.echofield.swarmkit.wire.BulkCrypto;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * The hash of a version of a file, and what it shares with the delivered version.
 *
 * @param bodyCheck 16 bits of a checksum of all but the first bytes. The receiver verifies the
 *     hash, so a chance match only costs traffic.
 * @param extendsDelivered whether it begins with the delivered version
 * @param newHead the first bytes, if only they keep it from extending the delivered version
 */
record VersionDigest(Bytes hash, int bodyCheck, boolean extendsDelivered, Optional<Bytes> newHead) {

  /** A smaller file has too little body to be recognised by it. */
  private static final int FILE_BYTES_MIN = 1_024;

  /**
   * Reads the first bytes of a file once, in as many steps as its caller likes. Not thread-safe.
   */
  static final class Reader {
    private static final int CHUNK_BYTES = 128 * 1_024;

    private final long size;
    private final Delivered delivered;
    private final MessageDigest digest;
    private final Body body;
    private final Body earlierBody;
    private Bytes first = Bytes.EMPTY;
    private boolean extendsDelivered;
    private long offset;

    Reader(long size, Delivered delivered) {
      this.size = size;
      this.delivered = delivered;
      this.digest = BulkCrypto.sha256(size);
      this.body = new Body(size);
      this.earlierBody = new Body(delivered.size());
    }

    /** Reads about this many more bytes, and returns the digest after the last. */
    Optional<VersionDigest> read(Manifest.Content file, long bytes) throws IOException {
      long common = Math.min(delivered.size(), size);
      long start = offset;
      while (true) {
        if (offset == common) {
          extendsDelivered = delivered.hash().equals(Bytes.copyOf(SwarmHash.peekDigest(digest)));
        }
        if (offset == size) {
          return Optional.of(result());
        } else if (offset - start >= bytes) {
          return Optional.empty();
        }
        add(
            file.read(
                offset, (int) Math.min(CHUNK_BYTES, (offset < common ? common : size) - offset)));
      }
    }

    private void add(Bytes chunk) {
      // A recorder may change its header at any moment, and the hash must fit the bytes in `first`.
      int missing = Math.min(PieceFormat.HEAD_BYTES_MAX - first.size(), chunk.size());
      first = first.concat(chunk.slice(0, missing));
      chunk.into(digest);
      body.add(offset, chunk);
      earlierBody.add(offset, chunk);
      offset += chunk.size();
    }

    private VersionDigest result() {
      Optional<Bytes> head =
          extendsDelivered
              ? Optional.empty()
              : newHead(first, size, delivered, earlierBody.check());
      return new VersionDigest(Bytes.copyOf(digest.digest()), body.check(), extendsDelivered, head);
    }
  }

  /**
   * Texts and databases have no header that is filled in, so each change of theirs is a version.
   */
  private static Optional<Bytes> newHead(
      Bytes first, long size, Delivered delivered, int earlierBodyCheck) {
    long earlier = delivered.size();
    if (earlier == 0
        || size < earlier
        || !FileSignatures.isBinary(first)
        || FileSignatures.isDatabase(first)) {
      return Optional.empty();
    } else if (earlier < first.size() && FileSignatures.isRecording(first)) {
      // A recorder may write little more than its header until it ends.
      return Optional.of(first.slice(0, (int) earlier));
    }
    return earlier >= FILE_BYTES_MIN && earlierBodyCheck == delivered.bodyCheck()
        ? Optional.of(first.slice(0, headBytes(earlier)))
        : Optional.empty();
  }

  private static int headBytes(long size) {
    return (int) Math.min(PieceFormat.HEAD_BYTES_MAX, size / 2);
  }

  /** The checksum of a version without its head. */
  private static final class Body {
    private final CRC32 crc = new CRC32();
    private final long size;

    Body(long size) {
      this.size = size;
    }

    void add(long offset, Bytes chunk) {
      long from = Math.max(offset, headBytes(size));
      long to = Math.min(offset + chunk.size(), size);
      if (from < to) {
        crc.update(chunk.lend(), (int) (from - offset), (int) (to - from));
      }
    }

    int check() {
      return (char) crc.getValue();
    }
  }
}
