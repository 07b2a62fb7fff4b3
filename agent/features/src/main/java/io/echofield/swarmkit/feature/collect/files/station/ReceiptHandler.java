package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.feature.collect.files.KnownFailures;
import io.echofield.swarmkit.feature.collect.files.PieceFailures;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceFailure;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.PlannedPiece;
import io.echofield.swarmkit.wire.collect.SourceCheckpoint;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Applies the receiver's receipts to a {@link PieceChain}, and queues the files again that did not
 * arrive. Not thread-safe.
 */
final class ReceiptHandler {
  private final PieceChain chain;
  private final FixedPieces fixed;
  private final OfferRules offers;
  private final SourceFiles files;
  private final FileTracker tracker;
  private final FolderScanner scanner;
  private final RandomGenerator random;
  private boolean hasArrival;

  ReceiptHandler(
      PieceChain chain,
      FixedPieces fixed,
      OfferRules offers,
      SourceFiles files,
      FileTracker tracker,
      FolderScanner scanner,
      RandomGenerator random) {
    this.chain = chain;
    this.fixed = fixed;
    this.offers = offers;
    this.files = files;
    this.tracker = tracker;
    this.scanner = scanner;
    this.random = random;
  }

  /** Returns whether the receiver has confirmed a file since the last call. */
  boolean pollArrival() {
    boolean result = hasArrival;
    hasArrival = false;
    return result;
  }

  /**
   * Applies a verified receipt of any age, and returns false if it is outdated. One that confirms
   * nothing new must have the present serial.
   */
  boolean acceptCarried(Author receiver, CollectNote note) throws IOException {
    if (note.getSerial() != chain.serial() && !fixed.contains(note.getReceipt().getPosition())) {
      return false;
    }
    offers.onCarriedHold(note.getReceipt().getHold());
    long backedUpPiece = confirmedAJourneyBefore(note);
    apply(receiver, note.getReceipt());
    tracker.deleter().ifPresent(deleter -> deleter.onReceipt(backedUpPiece));
    chain.save(chain.changed().setSerial(random.nextLong()));
    return true;
  }

  /**
   * Returns the last piece whose receipt was here before the report or piece left that this receipt
   * answers. A further receipt alone shows nothing: two carriers may have left the base together.
   */
  private long confirmedAJourneyBefore(CollectNote note) throws IOException {
    return note.getSerial() == chain.serial()
        ? chain.confirmed().getNumber()
        : fixed.get(note.getReceipt().getPosition().getNumber()).getConfirmedBefore();
  }

  /** Applies a verified receipt that has a position, and answers the latest report over a link. */
  void accept(Author receiver, PieceReceipt receipt) throws IOException {
    apply(receiver, receipt);
    files.losses().onLinkReceipt();
    tracker.deleter().ifPresent(deleter -> deleter.onReceipt(Long.MAX_VALUE));
  }

  private void apply(Author receiver, PieceReceipt receipt) throws IOException {
    chain.setReusesContent(receipt.getReusesContent());
    tracker.ready().setRoom(receipt.getRoomBytes());
    resendAfterLateFailures(receipt);
    StreamPosition position = receipt.getPosition();
    if (chain.outstanding().map(PieceFormat::positionOf).equals(Optional.of(position))) {
      if (fixed.isEmpty()
          && receipt.getFailuresUntil() == 0
          && PieceFailures.of(receipt, position.getNumber()).isEmpty()) {
        chain.complete(chain.changed().setSerial(random.nextLong()), receiver);
        hasArrival |=
            PieceFormat.completesFile(chain.saved().getPiece().getHeader().getSegments(0));
      } else {
        // The station was restored to a moment before it fixed this piece.
        chain.fix(receiver);
        confirm(receiver, receipt);
      }
    } else if (fixed.contains(position)) {
      confirm(receiver, receipt);
    } else if (!position.equals(chain.confirmed())) {
      chain.continueFrom(ProtoBytes.proto(receiver.bytes()), receipt);
    } else if (!fixed.isEmpty()) {
      if (receipt.getChanged() || isHeldInVain(receipt)) {
        offers.markUnavailable(position.getNumber() + 1);
      }
    } else if (chain.outstanding().isPresent() && (receipt.getDiscard() || isHeldInVain(receipt))) {
      discard(receipt);
    } else if (chain.outstanding().isPresent()) {
      chain.deferIfTooLarge(receipt);
    }
    if (!chain.isLastReceiver(receiver)) {
      chain.save(chain.changed().setReceiver(ProtoBytes.proto(receiver.bytes())));
    }
    files.losses().adopt(receipt.getUnknownPieces());
    files.losses().onReceipt(receipt.getFoundFiles());
  }

  /**
   * Applies a receipt for fixed pieces. Missed files are durably queued again before their pieces
   * count as confirmed.
   */
  private void confirm(Author receiver, PieceReceipt receipt) throws IOException {
    long first = chain.confirmed().getNumber() + 1;
    long last = PieceFailures.lastCovered(receipt);
    if (last < first) {
      return;
    }
    SourceCheckpoint.Builder next =
        chain
            .changed()
            .setConfirmed(fixed.position(last).orElseThrow())
            .setReceiver(ProtoBytes.proto(receiver.bytes()))
            .setSerial(random.nextLong());
    Set<Long> failed = new HashSet<>();
    for (long number = first; number <= last; number++) {
      for (PieceFailure failure : PieceFailures.of(receipt, number)) {
        requeueMissed(number, failure, next);
        KnownFailures.add(next, number, failure);
        failed.add(number);
      }
    }
    if (!failed.isEmpty()) {
      tracker.markMissedUnderOtherPaths(failed);
    }
    files.lossDetector().onPieceConcluded();
    files.index().sync();
    chain.save(next.getConfirmed().equals(next.getPosition()) ? next.clearConfirmed() : next);
    files.index().setConfirmedPiece(last);
    for (long number = first; number <= last; number++) {
      for (FileSegment segment : fixed.get(number).getHeader().getSegmentsList()) {
        tracker.markConfirmed(segment.getPath(), number);
        hasArrival |= PieceFormat.completesFile(segment);
      }
    }
    fixed.releaseThrough(last);
  }

  /**
   * Sends files again if a confirmed piece has failed since. A restored receiver can catch up from
   * a late carrier, so its position does not show the restore.
   */
  private void resendAfterLateFailures(PieceReceipt receipt) throws IOException {
    for (PieceFailure failure : receipt.getFailuresList()) {
      if (!KnownFailures.of(chain.saved()).contains(failure)
          && failure.getLast() <= chain.confirmed().getNumber()) {
        long first =
            Math.min(
                failure.getLast(),
                Math.max(failure.getFirst(), chain.saved().getLastFailure() + 1));
        tracker.resendAfter(
            failure.getFirst() - 1,
            piece -> piece < first || piece > failure.getLast(),
            fixed.oldestMillis(files.clock().getAsLong()));
        files.losses().loseBetween(first, failure.getLast());
        SourceCheckpoint.Builder next = chain.changed();
        KnownFailures.add(next, failure.getLast(), failure);
        chain.save(next);
        scanner.requestScan();
      }
    }
  }

  private void requeueMissed(long number, PieceFailure failure, SourceCheckpoint.Builder next)
      throws IOException {
    PlannedPiece piece = fixed.get(number);
    List<FileSegment> segments = piece.getHeader().getSegmentsList();
    for (int i = 0; i < segments.size(); i++) {
      FileSegment segment = segments.get(i);
      if (!PieceFailures.includes(failure, i)) {
        continue;
      }
      if (PieceFormat.completesFile(segment)) {
        tracker.markMissed(segment, number, piece.getWaitingSince(), failure);
      } else if (chain.outstanding().isEmpty()
          && next.getUnfinished().getPath().equals(segment.getPath())
          && number >= next.getUnfinishedSince()) {
        // The rest of this file would be rejected too.
        next.clearUnfinished();
        if (failure.getRefused()) {
          tracker.deferRefused(segment.getPath(), failure);
        } else {
          tracker.requeue(segment.getPath(), true);
        }
      }
    }
  }

  /**
   * Whether the receiver waits for room for a piece whose files are gone. It cannot notice that.
   */
  private boolean isHeldInVain(PieceReceipt receipt) throws IOException {
    return receipt.getHold() != CollectHold.NOT_HELD
        && !chain.hasFilesOf(chain.next().orElseThrow());
  }

  /** Queues the files of the outstanding piece again, with a backoff for those that spoiled it. */
  private void discard(PieceReceipt receipt) throws IOException {
    PlannedPiece piece = chain.outstanding().orElseThrow();
    BitSet rejected = BitSet.valueOf(receipt.getRejected().toByteArray());
    BitSet refused = BitSet.valueOf(receipt.getRefused().toByteArray());
    chain.withdraw();
    boolean overtakes = piece.getHeader().getOvertakes();
    chain.save(
        overtakes || (rejected.isEmpty() && refused.isEmpty())
            ? chain.changed()
            : chain.changed().clearUnfinished());
    if (chain.saved().hasUnfinished() && !overtakes) {
      return;
    }
    for (int i = 0; i < piece.getFingerprintsCount(); i++) {
      FileSegment segment = piece.getHeader().getSegments(i);
      String path = segment.getPath();
      if (refused.get(i)) {
        tracker.markRefused(path, receipt.getRefusal());
      } else if (rejected.get(i) && segment.getBase() > 0) {
        tracker.requeue(path, true);
      } else if (rejected.get(i) || (receipt.getChanged() && piece.getFingerprintsCount() == 1)) {
        tracker.markChanged(path);
      } else {
        tracker.requeue(path, false);
      }
    }
  }
}
