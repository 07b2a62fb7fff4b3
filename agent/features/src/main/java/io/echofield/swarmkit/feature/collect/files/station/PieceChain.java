package io.echofield.swarmkit.feature.collect.files.station;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.delivery.station.ReportRuns;
import io.echofield.swarmkit.data.delivery.station.SourceClock;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.PlannedPiece;
import io.echofield.swarmkit.wire.collect.SourceCheckpoint;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The pieces of a source, and its durable position among them. Not thread-safe.
 *
 * <p>Over a link, one piece is <i>outstanding</i> at a time, and is planned again if it fails. For
 * a carrier, the chain runs ahead of its receipts. Those pieces are <i>fixed</i>: later ones build
 * on them, so the receiver moves past their failures and lists them.
 */
final class PieceChain implements ReportRuns {
  private final CheckpointFile checkpoint;
  private final FixedPieces fixed;
  private final SourceClock clock;
  private final BacklogClock backlogClock;
  private final SourceFiles files;
  private final FileTracker tracker;
  private final FolderScanner scanner;
  private final RandomGenerator random;
  private final FileIndex index;
  private final PieceHistory history;
  private final PiecePlanner planner;
  private final Rewinder rewinder;
  private Optional<PlannedPiece> outstanding = Optional.empty();
  private boolean reusesContent;

  /** The last file that was too large for the receiver's room, and the receiver's reason. */
  private String tooLarge = "";

  private CollectHold tooLargeHold = CollectHold.NOT_HELD;

  PieceChain(
      FolderSetting source,
      CheckpointFile checkpoint,
      FixedPieces fixed,
      SourceClock clock,
      BacklogClock backlogClock,
      SourceFiles files,
      FileTracker tracker,
      FolderScanner scanner,
      RandomGenerator random) {
    this.checkpoint = checkpoint;
    this.fixed = fixed;
    this.clock = clock;
    this.backlogClock = backlogClock;
    this.files = files;
    this.tracker = tracker;
    this.scanner = scanner;
    this.random = random;
    this.index = files.index();
    this.history = new PieceHistory(files.state());
    this.planner = new PiecePlanner(files.folder(), files.large(), tracker, random);
    this.rewinder = new Rewinder(source, files, tracker, history, fixed);
    this.reusesContent = checkpoint.get().getReusesContent();
  }

  /** Brings the index into line with the checkpoint. Must be called first. */
  void recover() throws IOException {
    SourceCheckpoint saved = checkpoint.get();
    // The index can be ahead of the checkpoint if the checkpoint was damaged, or was backed up
    // before the index.
    long last = saved.getPosition().getNumber();
    tracker.resendAfter(last, piece -> piece <= last, clock.now());
    index.setConfirmedPiece(confirmed().getNumber());
    if (last == 0) {
      history.add(saved.getPosition());
    }
    List<FileSegment> segments = saved.getPiece().getHeader().getSegmentsList();
    if (saved.hasConfirmed() && !fixed.load(saved.getConfirmed(), saved.getPosition())) {
      continueFrom(
          saved.getReceiver(), PieceReceipt.newBuilder().setPosition(saved.getConfirmed()).build());
    } else if (saved.hasPiece()
        && PieceFormat.positionOf(saved.getPiece()).equals(saved.getPosition())) {
      files.offered().findRenamed(segments);
      recordDelivery(saved.getPiece());
    } else if (saved.hasPiece()) {
      setOutstanding(Optional.of(saved.getPiece()));
      segments.forEach(tracker::markPacked);
      files.offered().findRenamed(segments);
    }
  }

  /** Returns the last position for which the receiver has signed. */
  StreamPosition confirmed() {
    return checkpoint.confirmed();
  }

  /** Returns the serial for a report on a carrier. */
  long serial() {
    return checkpoint.get().getSerial();
  }

  @Override
  public List<Long> reportRuns() {
    return saved().getReportRunsList();
  }

  @Override
  public void saveReportRuns(List<Long> runs) throws IOException {
    save(changed().clearReportRuns().addAllReportRuns(runs));
  }

  boolean isLastReceiver(Author receiver) {
    return checkpoint.get().getReceiver().equals(ProtoBytes.proto(receiver.bytes()));
  }

  /** Returns the piece that awaits its receipt. */
  Optional<PlannedPiece> outstanding() {
    return outstanding;
  }

  /** Returns the piece that follows the confirmed position, if there is one yet. */
  Optional<PlannedPiece> next() throws IOException {
    return fixed.isEmpty() ? outstanding : Optional.of(fixed.get(confirmed().getNumber() + 1));
  }

  boolean hasDataToSend() {
    return !fixed.isEmpty() || outstanding.isPresent() || hasDataToPlan();
  }

  private boolean hasDataToPlan() {
    return !tracker.ready().isEmpty() || checkpoint.get().hasUnfinished();
  }

  /** Whether a file is in the outstanding piece, or partly sent. */
  boolean isSending(String path) {
    return checkpoint.get().getUnfinished().getPath().equals(path)
        || outstanding
            .filter(piece -> piece.getHeader().getSegments(0).getPath().equals(path))
            .isPresent();
  }

  /** Whether a piece is known to have led to the position. */
  boolean hasPassed(StreamPosition piece) {
    return history.contains(piece);
  }

  /** Whether the folder still seems to have the content of a piece. */
  boolean hasFilesOf(PlannedPiece piece) {
    return piece.getHeader().getSegmentsList().stream().allMatch(this::hasFileOf);
  }

  boolean hasFileOf(FileSegment segment) {
    return planner.mayContinue(segment);
  }

  /** Returns a fixed piece, unless it is confirmed or was given up. */
  Optional<PlannedPiece> findFixed(StreamPosition position) throws IOException {
    return fixed.contains(position)
        ? Optional.of(fixed.get(position.getNumber()))
        : Optional.empty();
  }

  void setReceiverSession(long session) {
    rewinder.setReceiverSession(session);
  }

  void setReusesContent(boolean reusesContent) {
    this.reusesContent = reusesContent;
  }

  /**
   * Plans a piece, unless one is outstanding or no file is ready. See {@link PiecePlanner#plan}.
   */
  void plan(int bytesMax, int fileBytesMax) throws IOException {
    while (outstanding.isEmpty() && hasDataToPlan()) {
      setOutstanding(planner.plan(changed().build(), bytesMax, fileBytesMax));
      if (outstanding.isPresent()) {
        // After a power cut, the receipt must not meet older records than the piece was planned
        // from.
        index.sync();
        checkpoint.save(changed());
      } else if (checkpoint.get().hasUnfinished()) {
        checkpoint.save(changed().clearUnfinished());
      }
    }
  }

  private void setOutstanding(Optional<PlannedPiece> piece) {
    outstanding = piece;
    files
        .offered()
        .set(piece.orElse(PlannedPiece.getDefaultInstance()).getHeader().getSegmentsList());
    if (piece.isEmpty()) {
      files.lossDetector().onPieceConcluded();
    }
  }

  /** Gives up the outstanding piece. The caller saves that, and queues its files again. */
  void withdraw() {
    setOutstanding(Optional.empty());
  }

  /**
   * Returns the fixed piece with a number, and plans it if it is the next one; empty if no file is
   * ready.
   */
  Optional<PlannedPiece> fixedPiece(Author receiver, long number, int bytesMax) throws IOException {
    if (number == checkpoint.get().getPosition().getNumber() + 1
        && fixed.count() < FixedPieces.COUNT_MAX) {
      plan(bytesMax, bytesMax);
      if (outstanding.isPresent()) {
        fix(receiver);
      }
    }
    return fixed.position(number).isPresent() ? Optional.of(fixed.get(number)) : Optional.empty();
  }

  /** Turns the outstanding piece into a fixed one. */
  void fix(Author receiver) throws IOException {
    fixed.add(
        outstanding.orElseThrow().toBuilder()
            .setWaitingSince(index.tally().oldestMillis(clock.now()))
            .setConfirmedBefore(confirmed().getNumber())
            .build());
    complete(changed().setConfirmed(confirmed()), receiver);
  }

  /**
   * Moves the position past the outstanding piece. The checkpoint is saved first, so the index
   * never names a piece whose number may be reused.
   */
  void complete(SourceCheckpoint.Builder next, Author receiver) throws IOException {
    PlannedPiece piece = outstanding.orElseThrow();
    next.setPosition(PieceFormat.positionOf(piece)).setReceiver(ProtoBytes.proto(receiver.bytes()));
    if (!piece.getHeader().getOvertakes()) {
      recordUnfinished(piece, next);
    }
    checkpoint.save(next);
    if (isOfferingTooLarge()) {
      tooLarge = "";
    }
    index.setConfirmedPiece(confirmed().getNumber());
    setOutstanding(Optional.empty());
    recordDelivery(piece);
  }

  private static void recordUnfinished(PlannedPiece piece, SourceCheckpoint.Builder next) {
    next.clearUnfinished();
    FileSegment first = piece.getHeader().getSegments(0);
    if (first.getOffset() == first.getBase()) {
      next.setUnfinishedSince(next.getPosition().getNumber());
    }
    if (!PieceFormat.completesFile(first)) {
      next.setUnfinished(first)
          .setUnfinishedFingerprint(piece.getFingerprints(0))
          .setUnfinishedBodyCheck(PiecePlanner.bodyCheck(piece, 0));
    }
  }

  private void recordDelivery(PlannedPiece piece) {
    StreamPosition position = checkpoint.get().getPosition();
    history.add(position);
    for (int i = 0; i < piece.getFingerprintsCount(); i++) {
      FileSegment segment = piece.getHeader().getSegments(i);
      TrackedFile.Delivered known = index.get(segment.getPath()).delivered();
      // Each start repeats this for the last piece, and the file may have changed since.
      boolean isRecorded =
          known.piece() == position.getNumber()
              && known.size() == segment.getSize()
              && known.hash().equals(ProtoBytes.bytes(segment.getHash()));
      if (PieceFormat.completesFile(segment) && !isRecorded) {
        tracker.markDelivered(
            segment.getPath(),
            new TrackedFile.Delivered(
                position.getNumber(),
                segment.getSize(),
                piece.getFingerprints(i),
                ProtoBytes.bytes(segment.getHash()),
                PiecePlanner.bodyCheck(piece, i),
                false),
            segment.getModified());
      }
    }
    index.sync();
  }

  /**
   * Gives up the outstanding piece if its file does not fit, but the receiver has room for others
   * that are ready.
   */
  void deferIfTooLarge(PieceReceipt receipt) throws IOException {
    PlannedPiece piece = outstanding.orElseThrow();
    FileSegment first = piece.getHeader().getSegments(0);
    boolean lacksRoom =
        receipt.getHold() == CollectHold.QUOTA_REACHED
            || receipt.getHold() == CollectHold.RECEIVER_FULL;
    if (!lacksRoom
        || receipt.getRoomBytes() < PieceFormat.USEFUL_ROOM_BYTES
        || piece.getHeader().getSegmentsCount() > 1) {
      tooLarge = "";
      return;
    }
    tooLarge = first.getPath();
    tooLargeHold = receipt.getHold();
    if (isBlocked()) {
      setOutstanding(Optional.empty());
      checkpoint.save(piece.getHeader().getOvertakes() ? changed() : changed().clearUnfinished());
      planner.defer(piece, receipt.getRoomBytes());
    }
  }

  /** Whether other files are ready behind one for which the receiver had no room. */
  boolean isBlocked() {
    return fixed.isEmpty() && isOfferingTooLarge() && tracker.ready().hasUndeferred();
  }

  private boolean isOfferingTooLarge() {
    return outstanding
        .filter(piece -> piece.getHeader().getSegments(0).getPath().equals(tooLarge))
        .isPresent();
  }

  boolean waitsForRoom() {
    return tracker.ready().waitsForRoom() || isOfferingTooLarge();
  }

  /** Names the file that {@link #waitsForRoom} in a summary. */
  void describeTooLarge(SourceSummary.Builder summary) {
    summary.setHold(tooLargeHold).setTooLarge(SourceFaults.printable(tooLarge));
  }

  /**
   * Starts from the beginning if the base is another than before, and returns whether it is. Asking
   * it would take a whole journey.
   */
  boolean restartIfReplaced(Author receiver) throws IOException {
    boolean replaced = !checkpoint.get().getReceiver().isEmpty() && !isLastReceiver(receiver);
    if (replaced) {
      continueFrom(ProtoBytes.proto(receiver.bytes()), PieceReceipt.getDefaultInstance());
    }
    return replaced;
  }

  /**
   * Adopts the receiver's position after a mismatch, which occurs when either side was restored or
   * replaced.
   */
  void continueFrom(ByteString receiverId, PieceReceipt receipt) throws IOException {
    StreamPosition position = receipt.getPosition();
    // A backup may have this piece, although its receipt never came.
    outstanding.map(PieceFormat::positionOf).ifPresent(history::add);
    rewinder.rewind(
        receipt,
        confirmed().getNumber(),
        receiverId.equals(checkpoint.get().getReceiver()),
        fixed.oldestMillis(clock.now()));
    setOutstanding(Optional.empty());
    checkpoint.save(
        changed()
            .setPosition(position)
            .setReceiver(receiverId)
            .clearUnfinished()
            .clearConfirmed()
            .setLastFailure(position.getNumber())
            .clearFailedPieces()
            .setSerial(random.nextLong()));
    fixed.releaseThrough(Long.MAX_VALUE);
    index.setConfirmedPiece(position.getNumber());
    history.add(position);
    scanner.requestScan();
  }

  SourceCheckpoint saved() {
    return checkpoint.get();
  }

  /** Returns the checkpoint with the present times and the outstanding piece. */
  SourceCheckpoint.Builder changed() {
    SourceCheckpoint.Builder next =
        checkpoint.withTimes(clock.times(producedMillis())).clearPiece();
    next.setReusesContent(reusesContent).clearSeries().addAllSeries(files.keepRules().series());
    next.setBacklogOffset(backlogClock.offsetMillis());
    outstanding.ifPresent(next::setPiece);
    return next;
  }

  void save(SourceCheckpoint.Builder changed) throws IOException {
    checkpoint.save(changed);
  }

  long producedMillis() {
    return Math.max(checkpoint.get().getProduced(), tracker.producedMillis());
  }
}
