package io.echofield.swarmkit.feature.collect.files.station;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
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
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Packs the files that are ready into pieces. Not thread-safe. */
final class PiecePlanner {
  private static final int NONCE_BYTES = 16;

  /** Room for what a checkpoint stores about a segment beside the segment itself. */
  private static final int SEGMENT_OVERHEAD_BYTES = 40;

  /** Size at which a header is closed, which leaves room for one more segment. */
  private static final int HEADER_BYTES_FULL =
      PieceFormat.HEADER_BYTES_MAX - 2 * TreePaths.BYTES_MAX - PieceFormat.HEAD_BYTES_MAX;

  /**
   * Tolerance for comparing modification times. FAT rounds them to 2 s, but only after the file
   * leaves the cache.
   */
  private static final long TIME_TOLERANCE_NANOS = 2_000_000_000L;

  /** On a slow line, or with little budget left, pieces are small, and this many take long. */
  private static final long OVERTAKEN_PIECES_MIN = 32;

  private final FileTree folder;
  private final LargeFiles large;
  private final FileTracker tracker;
  private final RandomGenerator random;

  /**
   * The file that was deferred last. It is tried again after each other file, and may take minutes
   * to hash.
   */
  private Optional<Version> deferred = Optional.empty();

  /** A version of a file, with what the station keeps about it. */
  private record Version(FileSegment segment, long fingerprint, int bodyCheck) {}

  PiecePlanner(FileTree folder, LargeFiles large, FileTracker tracker, RandomGenerator random) {
    this.folder = folder;
    this.large = large;
    this.tracker = tracker;
    this.random = random;
  }

  /**
   * Returns the piece that follows a checkpoint, with at most {@code bytesMax} bytes of content, or
   * {@code fileBytesMax} of a single file.
   */
  Optional<PlannedPiece> plan(SourceCheckpoint checkpoint, int bytesMax, int fileBytesMax) {
    PlannedPiece.Builder piece = begin(checkpoint);
    FileSegment unfinished = checkpoint.getUnfinished();
    if (!checkpoint.hasUnfinished()) {
      tracker.ready().retryDeferred();
      addFiles(tracker::peekReady, piece, bytesMax, fileBytesMax, checkpoint.getReusesContent());
    } else if (mayContinue(unfinished)) {
      piece
          .getHeaderBuilder()
          .addSegments(range(unfinished.toBuilder(), PieceFormat.end(unfinished), fileBytesMax));
      piece.addFingerprints(checkpoint.getUnfinishedFingerprint());
      piece.addBodyChecks(checkpoint.getUnfinishedBodyCheck());
      return overtake(checkpoint, bytesMax, fileBytesMax).or(() -> hash(piece));
    } else {
      tracker.markChanged(unfinished.getPath());
    }
    return hash(piece);
  }

  private PlannedPiece.Builder begin(SourceCheckpoint checkpoint) {
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    return PlannedPiece.newBuilder()
        .setHeader(
            PieceHeader.newBuilder()
                .setNonce(ByteString.copyFrom(nonce))
                .setAfter(checkpoint.getPosition()));
  }

  /**
   * Returns a piece with the small files that have become ready while a large one is under way,
   * which may take many visits, or the budgets of several months. The receiver joins one file at a
   * time, so they must fit into the piece.
   */
  private Optional<PlannedPiece> overtake(
      SourceCheckpoint checkpoint, int bytesMax, int fileBytesMax) {
    FileSegment unfinished = checkpoint.getUnfinished();
    boolean takesLong =
        large.isLarge(unfinished.getSize())
            || unfinished.getSize() >= OVERTAKEN_PIECES_MIN * fileBytesMax;
    if (!checkpoint.getReusesContent() || !takesLong) {
      return Optional.empty();
    }
    PlannedPiece.Builder piece = begin(checkpoint);
    piece.getHeaderBuilder().setOvertakes(true);
    Predicate<Candidate> fits =
        file -> file.stat().size() <= fileBytesMax && !file.path().equals(unfinished.getPath());
    addFiles(
        () -> tracker.peekSmall(fits), piece, bytesMax, fileBytesMax, /* reusesContent= */ true);
    return hash(piece);
  }

  /**
   * Whether a partly sent version can probably be continued, because the file is unchanged or has
   * grown. The receiver verifies the hash at the end.
   */
  boolean mayContinue(FileSegment version) {
    try {
      return folder
          .stat(version.getPath())
          .filter(now ->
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

  private void addFiles(
      Supplier<Optional<Candidate>> files,
      PlannedPiece.Builder piece,
      int bytesMax,
      int fileBytesMax,
      boolean reusesContent) {
    PieceHeader.Builder header = piece.getHeaderBuilder();
    Set<String> paths = new HashSet<>();
    long room = bytesMax;
    int headerBytes = 0;
    boolean hasRewritten = false;
    while (room > 0 && paths.size() < PieceFormat.SEGMENTS_MAX && headerBytes < HEADER_BYTES_FULL) {
      Optional<Candidate> next = files.get();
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
      tracker.ready().remove();
      Optional<Version> version =
          paths.contains(file.path())
              ? Optional.empty()
              : takeDeferred(file).or(() -> read(file, reusesContent));
      if (version.isPresent()) {
        FileSegment whole = version.get().segment();
        FileSegment segment = range(whole.toBuilder(), whole.getBase(), fileBytesMax);
        paths.add(file.path());
        hasRewritten = file.delivered().exists();
        header.addSegments(segment);
        piece.addFingerprints(version.get().fingerprint()).addBodyChecks(version.get().bodyCheck());
        // A renamed file does not travel, but both ends read it.
        long bytes = segment.getRenamedHash().isEmpty() ? segment.getLength() : segment.getSize();
        room = file.mayFail() ? 0 : room - Math.max(PieceFormat.BLOCK_BYTES, bytes);
        headerBytes += SEGMENT_OVERHEAD_BYTES + segment.getSerializedSize();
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

  /** Lets other files go before the only file of a piece, until the receiver has more room. */
  void defer(PlannedPiece piece, long roomBytes) {
    FileSegment segment = piece.getHeader().getSegments(0);
    deferred =
        Optional.of(new Version(segment, piece.getFingerprints(0), bodyCheck(piece, 0)))
            .filter(version -> segment.getBase() == 0);
    tracker
        .ready()
        .defer(
            segment.getPath(), Math.max(roomBytes + 1, PieceFormat.offer(piece).getNeededBytes()));
  }

  /** Returns the body check of a segment; 0 if 0.3.0 has planned the piece. */
  static int bodyCheck(PlannedPiece piece, int segment) {
    return segment < piece.getBodyChecksCount() ? piece.getBodyChecks(segment) : 0;
  }

  private Optional<Version> takeDeferred(Candidate file) {
    Optional<Version> known =
        deferred.filter(version -> version.segment().getPath().equals(file.path()));
    if (known.isPresent()) {
      deferred = Optional.empty();
    }
    return known.filter(version ->
        version.fingerprint() == file.stat().fingerprint()
            || (file.record().is(TrackedFile.Mark.GROWN)
                && file.stat().size() > version.segment().getSize()));
  }

  /** Hashes a file. Returns nothing if it cannot be read, or if the receiver has it already. */
  private Optional<Version> read(Candidate file, boolean reusesContent) {
    FileTree.Stat stat = file.stat();
    // If the piece with the old name failed, relying on it would cost a journey.
    boolean isUsable =
        !file.delivered().renamed() || (reusesContent && tracker.isConfirmed(file.delivered()));
    TrackedFile.Delivered earlier = isUsable ? file.delivered() : TrackedFile.Delivered.NOTHING;
    VersionDigest digest;
    try {
      digest = large.takeDigest(file, earlier);
    } catch (EOFException e) {
      tracker.requeue(file.path(), false);
      return Optional.empty();
    } catch (IOException e) {
      tracker.markUnreadable(file.path(), e, stat.size());
      return Optional.empty();
    }
    if (digest.extendsDelivered() && earlier.size() == stat.size() && !earlier.renamed()) {
      tracker.markDelivered(
          file.path(), earlier.withFingerprint(fingerprint(file)), stat.modifiedNanos());
      return Optional.empty();
    }

    FileSegment.Builder segment =
        FileSegment.newBuilder()
            .setPath(file.path())
            .setSize(stat.size())
            .setHash(ProtoBytes.proto(digest.hash()))
            .setModified(stat.modifiedNanos())
            .setMode(stat.mode());
    if (reusesContent
        && (stat.size() > earlier.size() || file.record().is(TrackedFile.Mark.GROWN))) {
      digest.newHead().map(ProtoBytes::proto).ifPresent(segment::setHead);
    }
    if (digest.extendsDelivered() || !segment.getHead().isEmpty()) {
      segment.setBase(earlier.size());
    }
    if (earlier.renamed() && segment.getBase() > 0) {
      segment.setRenamedHash(ProtoBytes.proto(earlier.hash()));
    }
    if (reusesContent && stat.size() > 0 && tracker.pollMoved(digest.hash())) {
      segment.clearHead().setBase(stat.size()).setRenamedHash(segment.getHash());
    }
    if (file.record().seen().fits(segment.build())) {
      segment.setSightingHash(file.record().sightingHash(FileIndex.Key.of(file.path())));
    }
    tracker.markPacked(segment.build());
    return Optional.of(new Version(segment.build(), fingerprint(file), digest.bodyCheck()));
  }

  private static FileSegment range(FileSegment.Builder version, long offset, int bytesMax) {
    return version
        .setOffset(offset)
        .setLength((int) Math.min(bytesMax, version.getSize() - offset))
        .build();
  }

  /**
   * Adds the hashes to a piece, unless it is empty. If one of its files has disappeared, all its
   * files are requeued.
   */
  private Optional<PlannedPiece> hash(PlannedPiece.Builder piece) {
    if (piece.getHeader().getSegmentsCount() == 0) {
      return Optional.empty();
    }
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
