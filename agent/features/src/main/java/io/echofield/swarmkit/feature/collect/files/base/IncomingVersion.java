package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.BulkCrypto;
import io.echofield.swarmkit.wire.collect.FileSegment;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;

/**
 * A version of a file that is about to be stored.
 *
 * @param path its destination on the receiver
 * @param newBytes the bytes that have travelled, at their offsets in the file
 * @param wholeFile a synced file with the whole version, which may be moved into place
 */
record IncomingVersion(
    FileSegment segment, String path, Manifest.Content newBytes, Optional<String> wholeFile) {
  long size() {
    return segment.getSize();
  }

  long base() {
    return segment.getBase();
  }

  Bytes head() {
    return ProtoBytes.bytes(segment.getHead());
  }

  boolean isRenamed() {
    return PieceFormat.isRenamed(segment);
  }

  /** Returns the stored mode: never executable, and never more widely readable than the source. */
  int mode() {
    return FileTree.PRIVATE | (segment.getMode() & 0064);
  }

  /**
   * Whether the head, the rest of a stored file up to the base, and the new bytes match the hash.
   */
  boolean buildsOn(FileTree tree, String earlier) throws IOException {
    MessageDigest digest = BulkCrypto.sha256(size());
    if (base() > 0) {
      if (!hasAtLeast(tree, earlier, base())) {
        return false;
      }
      head().into(digest);
      try (FileTree.Handle stored = tree.openToRead(earlier)) {
        ByteRanges.digest(stored, head().size(), base(), digest);
      }
    }
    ByteRanges.digest(newBytes, base(), size(), digest);
    return Arrays.equals(digest.digest(), segment.getHash().toByteArray());
  }

  /** Whether a stored file is this version, or begins with it. */
  boolean isIn(FileTree tree, String file) throws IOException {
    if (!hasAtLeast(tree, file, size())) {
      return false;
    }
    try (FileTree.Handle stored = tree.openToRead(file)) {
      return ByteRanges.equal(stored, newBytes, segment.getOffset(), PieceFormat.end(segment))
          && hasHashOf(tree, file, segment);
    }
  }

  /** Like {@link #isIn}, for a version whose bytes are not at hand. */
  static boolean hasHashOf(FileTree tree, String file, FileSegment version) throws IOException {
    if (!hasAtLeast(tree, file, version.getSize())) {
      return false;
    }
    try (FileTree.Handle stored = tree.openToRead(file)) {
      return ByteRanges.hash(stored, version.getSize()).equals(ProtoBytes.bytes(version.getHash()));
    }
  }

  /** Whether a path is a regular file of at least this size. */
  static boolean hasAtLeast(FileTree tree, String file, long bytes) throws IOException {
    return tree.stat(file).filter(stat -> stat.isFile() && stat.size() >= bytes).isPresent();
  }
}
