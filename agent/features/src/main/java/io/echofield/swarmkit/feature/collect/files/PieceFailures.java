package io.echofield.swarmkit.feature.collect.files;

import io.echofield.swarmkit.wire.collect.PieceFailure;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import java.util.BitSet;
import java.util.List;

/** The rules for the failures that a receipt lists. Has no side effects. */
public final class PieceFailures {
  /** The room for failures in a receipt that travels as a note. */
  private static final int NOTE_BYTES_MAX = 1_200;

  private PieceFailures() {}

  public static PieceFailure.Builder ofPiece(long number) {
    return PieceFailure.newBuilder().setFirst(number).setLast(number);
  }

  /** Returns the last piece about which a receipt says everything. */
  public static long lastCovered(PieceReceipt receipt) {
    long position = receipt.getPosition().getNumber();
    return receipt.getFailuresUntil() == 0
        ? position
        : Math.min(position, receipt.getFailuresUntil());
  }

  public static List<PieceFailure> of(PieceReceipt receipt, long number) {
    return receipt.getFailuresList().stream()
        .filter(failure -> failure.getFirst() <= number && number <= failure.getLast())
        .toList();
  }

  public static boolean includes(PieceFailure failure, int segment) {
    return failure.getSegments().isEmpty()
        || BitSet.valueOf(failure.getSegments().asReadOnlyByteBuffer()).get(segment);
  }

  /** Adds as many failures to a receipt as fit into a note. */
  public static void addToNote(PieceReceipt.Builder receipt, List<PieceFailure> ascending) {
    int bytes = 0;
    for (PieceFailure failure : ascending) {
      bytes += failure.getSerializedSize();
      if (bytes > NOTE_BYTES_MAX && failure.getFirst() > 1) {
        receipt.setFailuresUntil(failure.getFirst() - 1);
        return;
      }
      receipt.addFailures(failure);
    }
  }
}
