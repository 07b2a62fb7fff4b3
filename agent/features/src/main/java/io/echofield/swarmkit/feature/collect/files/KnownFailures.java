package io.echofield.swarmkit.feature.collect.files;

import io.echofield.swarmkit.wire.collect.PieceFailure;
import io.echofield.swarmkit.wire.collect.SourceCheckpoint;
import io.echofield.swarmkit.wire.collect.SourceCheckpointOrBuilder;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The failures that a source has dealt with. The last one does not stand for all before it: a
 * restored receiver can fail at a piece that its lost disk had stored. Immutable.
 */
public final class KnownFailures {
  private static final int LISTED_MAX = 32;

  private final long lastPiece;

  /** As in {@code SourceCheckpoint.failed_pieces}, but never empty. */
  private final NavigableSet<Long> listed;

  private KnownFailures(long lastPiece, List<Long> failedPieces) {
    this.lastPiece = lastPiece;
    this.listed = new TreeSet<>(failedPieces);
    // After a rollback, 0.3.0 may have moved the last piece without the list.
    if (listed.isEmpty() || listed.last() / 2 != lastPiece) {
      listed.clear();
      listed.add(whole(lastPiece));
    }
  }

  public static KnownFailures of(SourceCheckpointOrBuilder checkpoint) {
    return new KnownFailures(checkpoint.getLastFailure(), checkpoint.getFailedPiecesList());
  }

  /** A source of 0.3.0 is taken to know all failures up to its confirmed position. */
  public static KnownFailures of(SourceReport report) {
    long before = report.getFailuresKnownBefore();
    return new KnownFailures(
        before > 0 ? before - 1 : report.getConfirmed().getNumber(), report.getFailedPiecesList());
  }

  public boolean contains(PieceFailure failure) {
    long piece = failure.getLast();
    boolean isJoined = failure.getFirst() < piece;
    return piece <= lastPiece
        && (isJoined
            || whole(piece) <= listed.first()
            || listed.contains(whole(piece))
            || (listed.contains(inPart(piece)) && !failure.getSegments().isEmpty()));
  }

  /** Records in a checkpoint that a failure of a piece has been dealt with. */
  public static void add(SourceCheckpoint.Builder checkpoint, long piece, PieceFailure failure) {
    NavigableSet<Long> listed = of(checkpoint).listed;
    // The receiver joins two failures of one piece into a whole one.
    if (failure.getSegments().isEmpty() || !listed.add(inPart(piece))) {
      listed.add(whole(piece));
    }
    if (listed.size() > LISTED_MAX) {
      listed.pollFirst();
    }
    checkpoint.setLastFailure(listed.last() / 2).clearFailedPieces().addAllFailedPieces(listed);
  }

  private static long inPart(long piece) {
    return 2 * piece;
  }

  private static long whole(long piece) {
    return 2 * piece + 1;
  }
}
