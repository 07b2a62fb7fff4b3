package io.echofield.swarmkit.feature.collect.files.station;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.feature.collect.files.station.FileTracker.Candidate;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PlannedPiece;
import io.echofield.swarmkit.wire.collect.SourceCheckpoint;
import java.io.EOFException;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Packs the files that are ready into pieces. Not thread-safe. */
final class PiecePlanner {
  private static final int NONCE_BYTES = 16;

  /** Maximum header bytes per segment, excluding the segment's path. */
  private static final int SEGMENT_OVERHEAD_BYTES = 100;

  /** Size at which a header is closed, which leaves room for one more segment. */
  private static final int HEADER_BYTES_FULL =
      PieceFormat.HEADER_BYTES_MAX - 2 * TreePaths.BYTES_MAX;

  /**
   * Tolerance for comparing modification times. FAT rounds them to 2 s, but only after the file
   * leaves the cache.
   */
  private static final long TIME_TOLERANCE_NANOS = 2_000_000_000L;

  private final FileTree folder;
  private final FileTracker tracker;
  private final RandomGenerator random;

  PiecePlanner(FileTree folder, FileTracker tracker, RandomGenerator random) {
    this.folder = folder;
    this.tracker = tracker;
    this.random = random;
  }

  /**
   * Returns the piece that follows a checkpoint, with at most {@code bytesMax} bytes of content.
   */
  Optional<PlannedPiece> plan(SourceCheckpoint checkpoint, int bytesMax) {
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    PieceHeader.Builder header =
        PieceHeader.newBuilder()
            .setNonce(ByteString.copyFrom(nonce))
            .setAfter(checkpoint.getPosition());
    PlannedPiece.Builder piece = PlannedPiece.newBuilder();
    FileSegment unfinished = checkpoint.getUnfinished();
    if (!checkpoint.hasUnfinished()) {
      addReadyFiles(header, piece, bytesMax);
    } else if (mayContinue(unfinished)) {
      header.addSegments(range(unfinished.toBuilder(), PieceFormat.end(unfinished), bytesMax));
      piece.addFingerprints(checkpoint.getUnfinishedFingerprint());
    } else {
      tracker.markChanged(unfinished.getPath());
    }
    return header.getSegmentsCount() == 0 ? Optional.empty() : hash(piece.setHeader(header));
  }

  /**
   * Whether a partly sent version can probably be continued, because the file is unchanged or has
   * grown. The receiver verifies the hash at the end.
   */
  boolean mayContinue(FileSegment version) {
    try {
      return folder
          .stat(version.getPath())
          .filter(
              now ->
                  now.size() > version.getSize()
                      || isSameTime(now.modifiedNanos(), version.getModified()))
          .isPresent();
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean isSameTime(long oneNanos, long otherNanos) {
    return Math.abs(oneNanos - otherNanos) < TIME_TOLERANCE_NANOS;
  }

  private void addReadyFiles(PieceHeader.Builder header, PlannedPiece.Builder piece, int bytesMax) {
    Set<String> paths = new HashSet<>();
    long room = bytesMax;
    int headerBytes = 0;
    boolean hasRewritten = false;
    while (room > 0 && paths.size() < PieceFormat.SEGMENTS_MAX && headerBytes < HEADER_BYTES_FULL) {
      Optional<Candidate> next = tracker.peekReady();
      if (next.isEmpty()) {
        return;
      }
      Candidate file = next.get();
      // A piece is discarded as a whole, so a file that may fail gets its own piece. Files
      // that have changed before are kept apart from new ones for the same reason.
      if (!paths.isEmpty()
          && (file.mayFail()
              || file.delivered().exists() != hasRewritten
              || file.stat().size() > room)) {
        return;
      }
      tracker.takeReady();
      Optional<FileSegment> segment =
          paths.contains(file.path()) ? Optional.empty() : firstSegment(file, bytesMax);
      if (segment.isPresent()) {
        paths.add(file.path());
        hasRewritten = file.delivered().exists();
        header.addSegments(segment.get());
        piece.addFingerprints(fingerprint(file));
        int charged = Math.max(PieceFormat.BLOCK_BYTES, segment.get().getLength());
        room = file.mayFail() ? 0 : room - charged;
        headerBytes += SEGMENT_OVERHEAD_BYTES + segment.get().getPathBytes().size();
      }
    }
  }

  /**
   * Returns the file's fingerprint, or 0 if the file has not settled and could change again within
   * the same tick of the file system's clock.
   */
  private static long fingerprint(Candidate file) {
    return file.settled() ? file.stat().fingerprint() : 0;
  }

  /** Hashes a file. Returns nothing if it cannot be read, or if the receiver has it already. */
  private Optional<FileSegment> firstSegment(Candidate file, int bytesMax) {
    FileTree.Stat stat = file.stat();
    TrackedFile.Delivered delivered = file.delivered();
    long common = Math.min(delivered.size(), stat.size());
    MessageDigest digest = SwarmHash.sha256();
    boolean extendsDelivered;
    try (FileTree.Handle content = folder.openToRead(file.path())) {
      ByteRanges.digest(content, 0, common, digest);
      extendsDelivered = delivered.hash().equals(Bytes.copyOf(SwarmHash.peekDigest(digest)));
      ByteRanges.digest(content, common, stat.size(), digest);
    } catch (EOFException e) {
      tracker.requeue(file.path(), false);
      return Optional.empty();
    } catch (IOException e) {
      tracker.markUnreadable(file.path(), e, stat.size());
      return Optional.empty();
    }
    if (extendsDelivered
        && common == stat.size()
        && isSameTime(stat.modifiedNanos(), delivered.modifiedNanos())) {
      tracker.markDelivered(file.path(), delivered.withFingerprint(fingerprint(file)));
      return Optional.empty();
    }
    FileSegment.Builder version =
        FileSegment.newBuilder()
            .setPath(file.path())
            .setSize(stat.size())
            .setHash(ByteString.copyFrom(digest.digest()))
            .setModified(stat.modifiedNanos())
            .setMode(stat.mode())
            .setBase(extendsDelivered ? common : 0);
    return Optional.of(range(version, version.getBase(), bytesMax));
  }

  private static FileSegment range(FileSegment.Builder version, long offset, int bytesMax) {
    return version
        .setOffset(offset)
        .setLength((int) Math.min(bytesMax, version.getSize() - offset))
        .build();
  }

  /**
   * Adds the hashes to a piece. If one of its files has disappeared, all its files are requeued.
   */
  private Optional<PlannedPiece> hash(PlannedPiece.Builder piece) {
    PieceContent content = new PieceContent(folder, piece.getHeader());
    try {
      Bytes hashes = Manifest.of(content.size(), content).hashes();
      return Optional.of(
          piece.setSize((int) content.size()).setHashes(ProtoBytes.proto(hashes)).build());
    } catch (IOException e) {
      piece
          .getHeader()
          .getSegmentsList()
          .forEach(segment -> tracker.requeue(segment.getPath(), false));
      return Optional.empty();
    }
  }
}
