package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.PieceFailure;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.StreamFork;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides what a source sends again, and what is lost, if its receiver has an unexpected position.
 * Not thread-safe.
 */
final class Rewinder {
  /**
   * Longer than the pause between two scans of an ordinary folder. Waiting for the next scan of a
   * large one could hide a loss for hours, so there the count may be too high instead.
   */
  private static final long RESCAN_MILLIS = 60_000;

  private final FolderSetting source;
  private final SourceFiles files;
  private final FileTracker tracker;
  private final PieceHistory history;
  private final FixedPieces fixed;

  /** Whether the receiver has been ahead, at an unknown piece, since either end started. */
  private boolean wasOvertaken;

  private long receiverSession;

  Rewinder(
      FolderSetting source,
      SourceFiles files,
      FileTracker tracker,
      PieceHistory history,
      FixedPieces fixed) {
    this.source = source;
    this.files = files;
    this.tracker = tracker;
    this.history = history;
    this.fixed = fixed;
  }

  /** A receiver that has restarted may have been restored, so being ahead shows no clone. */
  void setReceiverSession(long session) {
    wasOvertaken &= session == receiverSession;
    receiverSession = session;
  }

  /**
   * Sends again what the author of a receipt may lack, and counts what the station no longer has.
   *
   * @param own the last piece that was confirmed
   * @param fixedSinceMillis since when the data in fixed pieces has waited
   */
  void rewind(PieceReceipt receipt, long own, boolean isSameReceiver, long fixedSinceMillis)
      throws IOException {
    StreamPosition position = receipt.getPosition();
    LossRecord losses = files.losses();

    Optional<Integer> branch = history.branchOf(position, losses.branch());
    // A piece that a full disk has kept out of the history may be of any earlier branch.
    // If the history has another piece in its place, the receiver lacks at least that one.
    long guess =
        (losses.branch() > 0 && position.getNumber() <= own)
                || history.hasLeftOut(position, losses.branch())
            ? 0
            : Math.min(own, position.getNumber() - (history.hasNumberOf(position) ? 1 : 0));
    StreamFork fork =
        StreamFork.newBuilder()
            .setParent(branch.orElse(losses.branch()))
            .setPiece(branch.isPresent() ? position.getNumber() : guess)
            .build();
    // After a new beginning, late carriers can take the receiver ahead too.
    boolean hasBegunAgain = own == 0 && losses.branch() > 0 && fixed.wasUsed();
    // If both ends were restored, the receiver may also be at another piece with a known number.
    boolean isForeign =
        position.getNumber() > own || (isSameReceiver && history.hasNumberOf(position));
    if (branch.isEmpty() && isForeign && !hasBegunAgain) {
      losses.onStationRestored(files.clock().getAsLong());
    }
    long shared = Math.min(own, losses.lastSharedPiece(fork));
    tracker.resendAfter(
        lastPieceAtReceiver(position, own, isSameReceiver && branch.isEmpty()),
        piece -> piece <= shared,
        fixedSinceMillis);
    history.endBranch(losses.branch());
    boolean isSameDisk = position.getNumber() > 0 && isSameReceiver;
    if (!isSameDisk) {
      losses.onOtherDisk(files.index().tally().missingFiles() > 0, files.clock().getAsLong());
    }
    // A late carrier may bring confirmed pieces once more, and no receipt tells of that.
    boolean isGuess = fixed.wasUsed() || (branch.isEmpty() && position.getNumber() > 0);
    losses.fork(fork, isSameDisk ? FileLoss.Cause.RESTORED : FileLoss.Cause.FORMER_DISK, isGuess);
    countSkipped(receipt, own);
    if (branch.isEmpty() && isForeign) {
      wasOvertaken |= position.getNumber() > own;
      // If the receiver is not ahead, only its last piece is certainly unknown.
      long first = Math.min(own + 1, position.getNumber());
      losses.onUnknownPieces(first, position.getNumber(), allFilesSeenMillis());
    }
  }

  /**
   * Returns by when the source has seen all files that it has now. One that is renamed before it
   * has settled looks new, and without an event only the next scan finds it.
   */
  private long allFilesSeenMillis() {
    boolean hasFiles = files.index().tally().waitingFiles() > 0;
    return files.clock().getAsLong() + (hasFiles ? source.settleMillis() + RESCAN_MILLIS : 0);
  }

  /**
   * A restored receiver may have got to its position by skipping pieces that it had once confirmed.
   * It may also lack parts of those beyond {@code own}, whose failures the source has not handled.
   */
  private void countSkipped(PieceReceipt receipt, long own) {
    files
        .losses()
        .loseSkipped(
            receipt.getFailuresList().stream()
                .filter(failure -> failure.getFirst() == failure.getLast())
                .filter(failure -> failure.getSegments().isEmpty() || failure.getFirst() > own)
                .map(PieceFailure::getFirst)
                .collect(Collectors.toSet()));
  }

  /** Returns the number of the last delivered piece that a receiver at this position still has. */
  private long lastPieceAtReceiver(StreamPosition position, long own, boolean mayBeClone) {
    if (position.getNumber() <= own) {
      return history.contains(position) ? position.getNumber() : 0;
    }
    // A receiver that is ahead may have been restored too, so all is sent again. If that recurs
    // without a restart, a clone is sending, and the two would repeat their files for ever. This
    // guess is good enough to skip a transfer, but not to delete files.
    boolean hasClone = wasOvertaken && mayBeClone;
    return hasClone && source.deletion().isEmpty() ? own : 0;
  }
}
