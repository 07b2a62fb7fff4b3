package io.echofield.swarmkit.feature.collect;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.PlannedPiece;
import io.echofield.swarmkit.wire.collect.SourceCheckpoint;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.Closeable;
import java.io.IOException;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Turns one folder into a sequence of pieces, and marks files as delivered when receipts arrive.
 * One piece is outstanding at a time. Not thread-safe. After an exception it must be closed and
 * opened again.
 */
final class FolderStream implements Closeable {
  /**
   * Interval at which the source's clock is saved while a deadline depends on it. A crash loses at
   * most this much time.
   */
  private static final long CLOCK_SAVE_MILLIS = 600_000;

  private final CollectSource source;
  private final LongSupplier monoClock;
  private final long clockOffsetMillis;
  private final CheckpointFile checkpoint;
  private final PieceHistory history;
  private final FileTracker tracker;
  private final FolderScanner scanner;
  private final PiecePlanner planner;
  private Optional<PlannedPiece> outstanding = Optional.empty();

  /**
   * Opens the stream, without touching the source's folder.
   *
   * @param state the folder for the stream's own files
   * @param watcher starts to watch a folder for changes, and returns false if it cannot
   */
  FolderStream(
      CollectSource source,
      FileTree folder,
      FileTree state,
      Predicate<String> watcher,
      LongSupplier monoClock,
      RandomGenerator random)
      throws IOException {
    this.source = source;
    this.monoClock = monoClock;
    this.checkpoint = new CheckpointFile(state);
    this.clockOffsetMillis = checkpoint.get().getClock() - monoClock.getAsLong();
    this.history = new PieceHistory(state);
    this.tracker = new FileTracker(source, folder, state, this::now, random);
    this.scanner = new FolderScanner(folder, tracker, watcher, this::now);
    this.planner = new PiecePlanner(folder, tracker, random);
    try {
      recover(checkpoint.get());
    } catch (IOException | RuntimeException e) {
      tracker.close();
      throw e;
    }
  }

  private void recover(SourceCheckpoint saved) throws IOException {
    // The index can be ahead of the checkpoint if the checkpoint was damaged, or was backed up
    // before the index.
    tracker.rewindTo(saved.getPosition().getNumber());
    if (saved.hasPiece() && PieceFormat.positionOf(saved.getPiece()).equals(saved.getPosition())) {
      recordDelivery(saved.getPiece());
    } else if (saved.hasPiece()) {
      outstanding = Optional.of(saved.getPiece());
    }
  }

  /** Returns the source's clock: its total running time in milliseconds, across restarts. */
  long now() {
    return monoClock.getAsLong() + clockOffsetMillis;
  }

  FolderScanner scanner() {
    return scanner;
  }

  /** Scans the folder and checks the files that are due. */
  void advance() throws IOException {
    scanner.scanIfDue();
    tracker.settle();
    if (now() >= checkpoint.get().getClock() + CLOCK_SAVE_MILLIS) {
      saveClock();
    }
  }

  long nextAdvanceMillis() {
    return Math.min(scanner.nextScanMillis(), tracker.nextSettleMillis());
  }

  long nextDeleteMillis() {
    return tracker.nextDeleteMillis();
  }

  /** Returns the piece that awaits its receipt. */
  Optional<PlannedPiece> outstanding() {
    return outstanding;
  }

  boolean hasDataToSend() {
    return outstanding.isPresent() || tracker.hasReady() || checkpoint.get().hasUnfinished();
  }

  /** Plans a piece, unless one is outstanding or no file is ready. */
  void plan(int bytesMax) throws IOException {
    while (outstanding.isEmpty() && hasDataToSend()) {
      outstanding = planner.plan(checkpoint.get(), bytesMax);
      if (outstanding.isPresent()) {
        checkpoint.save(changed());
      } else if (checkpoint.get().hasUnfinished()) {
        checkpoint.save(changed().clearUnfinished());
      }
    }
  }

  /** Applies a verified receipt that has a position and answers the source's latest report. */
  void accept(Author receiver, PieceReceipt receipt) throws IOException {
    StreamPosition position = receipt.getPosition();
    if (outstanding.map(PieceFormat::positionOf).equals(Optional.of(position))) {
      complete(receiver, position);
    } else if (!position.equals(checkpoint.get().getPosition())) {
      continueFrom(receiver, position);
    } else if (outstanding.isPresent() && (receipt.getDiscard() || isHeldInVain(receipt))) {
      discard(receipt);
    }
    tracker.deleteDue();
  }

  /**
   * Marks the outstanding piece as delivered. The checkpoint is saved first, so the index never
   * names a piece whose number may be reused.
   */
  private void complete(Author receiver, StreamPosition position) throws IOException {
    PlannedPiece piece = outstanding.orElseThrow();
    SourceCheckpoint.Builder next =
        changed()
            .setPosition(position)
            .setReceiver(PieceFormat.proto(receiver.bytes()))
            .clearUnfinished();
    FileSegment first = piece.getHeader().getSegments(0);
    if (!PieceFormat.completesFile(first)) {
      next.setUnfinished(first).setUnfinishedFingerprint(piece.getFingerprints(0));
    }
    checkpoint.save(next);
    outstanding = Optional.empty();
    recordDelivery(piece);
  }

  private void recordDelivery(PlannedPiece piece) {
    StreamPosition position = checkpoint.get().getPosition();
    history.add(position);
    for (int i = 0; i < piece.getFingerprintsCount(); i++) {
      FileSegment segment = piece.getHeader().getSegments(i);
      if (PieceFormat.completesFile(segment)) {
        tracker.markDelivered(
            segment.getPath(),
            new TrackedFile.Delivered(
                position.getNumber(),
                segment.getSize(),
                segment.getModified(),
                piece.getFingerprints(i),
                PieceFormat.bytes(segment.getHash())));
      }
    }
    tracker.sync();
  }

  /**
   * Whether the receiver waits for room for a piece whose files are gone. It cannot notice that.
   */
  private boolean isHeldInVain(PieceReceipt receipt) {
    return receipt.getHold() != CollectHold.NOT_HELD
        && !outstanding.orElseThrow().getHeader().getSegmentsList().stream()
            .allMatch(planner::mayContinue);
  }

  /** Queues the files of the outstanding piece again, with a backoff for those that spoiled it. */
  private void discard(PieceReceipt receipt) throws IOException {
    PlannedPiece piece = outstanding.orElseThrow();
    BitSet rejected = BitSet.valueOf(receipt.getRejected().toByteArray());
    BitSet refused = BitSet.valueOf(receipt.getRefused().toByteArray());
    outstanding = Optional.empty();
    checkpoint.save(
        rejected.isEmpty() && refused.isEmpty() ? changed() : changed().clearUnfinished());
    if (checkpoint.get().hasUnfinished()) {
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

  /**
   * Adopts the receiver's position after a mismatch, which occurs when either side was restored or
   * replaced.
   */
  private void continueFrom(Author receiver, StreamPosition position) throws IOException {
    ByteString receiverId = PieceFormat.proto(receiver.bytes());
    tracker.rewindTo(lastPieceAtReceiver(receiverId, position));
    history.clear();
    outstanding = Optional.empty();
    checkpoint.save(changed().setPosition(position).setReceiver(receiverId).clearUnfinished());
    history.add(position);
    scanner.requestScan();
  }

  /** Returns the number of the last delivered piece that a receiver at this position still has. */
  private long lastPieceAtReceiver(ByteString receiverId, StreamPosition position) {
    long own = checkpoint.get().getPosition().getNumber();
    if (position.getNumber() <= own) {
      return history.contains(position) ? position.getNumber() : 0;
    }
    // If the same receiver is ahead, this station was probably restored from a backup. That guess
    // is good enough to skip a transfer, but not to delete files.
    return receiverId.equals(checkpoint.get().getReceiver()) && source.deleteMillis().isEmpty()
        ? own
        : 0;
  }

  /** Returns the checkpoint with the present times and the outstanding piece. */
  private SourceCheckpoint.Builder changed() {
    SourceCheckpoint.Builder next =
        checkpoint.get().toBuilder().setClock(now()).setProduced(producedMillis()).clearPiece();
    outstanding.ifPresent(next::setPiece);
    return next;
  }

  private long producedMillis() {
    return Math.max(checkpoint.get().getProduced(), tracker.producedMillis());
  }

  /** Saves the clock if a waiting file, a deletion or {@code expect} depends on it. */
  void saveClock() throws IOException {
    if (tracker.tally().waitingFiles() > 0
        || nextDeleteMillis() != Long.MAX_VALUE
        || source.expectMillis().isPresent()) {
      checkpoint.save(changed());
    }
  }

  /** Returns a summary of the source's backlog and errors. */
  SourceSummary.Builder summary() {
    long now = now();
    FileTally tally = tracker.tally();
    FileSegment unfinished = checkpoint.get().getUnfinished();
    long sentBytes = PieceFormat.end(unfinished) - unfinished.getBase();
    long waitedMillis = Math.max(0, now - tally.oldestMillis(now));
    SourceSummary.Builder summary =
        SourceSummary.newBuilder()
            .setWaitingFiles(tally.waitingFiles())
            .setWaitingBytes(Math.max(0, tally.waitingBytes() - sentBytes))
            .setOldestAgeSeconds(waitedMillis / 1_000)
            .addAllFaults(tracker.faults());
    scanner.fault().ifPresent(summary::addFaults);
    if (waitedMillis > source.maxWaitMillis()) {
      summary.addFaults(SourceFaults.of(SourceFault.Kind.LATE, waitedMillis / 1_000, ""));
    }
    long silentMillis = now - producedMillis();
    if (silentMillis > source.expectMillis().orElse(Long.MAX_VALUE)) {
      summary.addFaults(SourceFaults.of(SourceFault.Kind.SILENT, silentMillis / 1_000, ""));
    }
    return summary;
  }

  @Override
  public void close() throws IOException {
    tracker.close();
  }
}
