package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Delivered;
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

  /** Reads the first {@code size} bytes of a file once. */
  static VersionDigest of(Manifest.Content file, long size, Delivered delivered)
      throws IOException {
    Bytes first = file.read(0, (int) Math.min(PieceFormat.HEAD_BYTES_MAX, size));
    Body body = new Body(size);
    Body earlierBody = new Body(delivered.size());
    Manifest.Content checked =
        (offset, length) -> {
          // A recorder may change its header at any moment, and the hash must fit the bytes in
          // `first`.
          Bytes chunk =
              offset < first.size()
                  ? first.slice((int) offset, (int) Math.min(first.size(), offset + length))
                  : Bytes.EMPTY;
          chunk = chunk.concat(file.read(offset + chunk.size(), length - chunk.size()));
          body.add(offset, chunk);
          earlierBody.add(offset, chunk);
          return chunk;
        };
    long common = Math.min(delivered.size(), size);
    MessageDigest digest = SwarmHash.sha256();
    ByteRanges.digest(checked, 0, common, digest);
    boolean extendsDelivered = delivered.hash().equals(Bytes.copyOf(SwarmHash.peekDigest(digest)));
    ByteRanges.digest(checked, common, size, digest);
    Optional<Bytes> head =
        extendsDelivered ? Optional.empty() : newHead(first, size, delivered, earlierBody.check());
    return new VersionDigest(Bytes.copyOf(digest.digest()), body.check(), extendsDelivered, head);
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
        crc.update(chunk.toArray(), (int) (from - offset), (int) (to - from));
      }
    }

    int check() {
      return (char) crc.getValue();
    }
  }
}
