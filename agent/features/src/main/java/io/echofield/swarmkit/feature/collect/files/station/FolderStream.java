package io.echofield.swarmkit.feature.collect.files.station;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.delivery.station.MachineClocks;
import io.echofield.swarmkit.data.delivery.station.SourceClock;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.feature.collect.files.PieceFailures;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceFailure;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.PlannedPiece;
import io.echofield.swarmkit.wire.collect.SourceCheckpoint;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.Closeable;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Turns one folder into a sequence of pieces, and marks files as delivered when receipts arrive.
 * Not thread-safe. After an exception it must be closed and opened again.
 *
 * <p>Over a link, one piece is <i>outstanding</i> at a time, and is planned again if it fails. For
 * a carrier, the stream runs ahead of its receipts. Those pieces are <i>fixed</i>: later ones build
 * on them, so the receiver moves past their failures and lists them.
 */
final class FolderStream implements Closeable {

  private final FolderSetting source;
  private final SourceClock clock;
  private final CheckpointFile checkpoint;
  private final PieceHistory history;
  private final FixedPieces fixed;
  private final RandomGenerator random;
  private final SourceFiles files;
  private final FileIndex index;
  private final FileTracker tracker;
  private final FolderScanner scanner;
  private final PiecePlanner planner;
  private final Rewinder rewinder;
  private Optional<PlannedPiece> outstanding = Optional.empty();
  private boolean hasArrival;
  private boolean reusesContent;
  private Optional<Author> presentReceiver = Optional.empty();

  /** The last file that was too large for the receiver's room, and the receiver's reason. */
  private String tooLarge = "";

  private CollectHold tooLargeHold = CollectHold.NOT_HELD;

  /** A fixed piece whose content the receiver could not get. */
  private Optional<StreamPosition> unavailable = Optional.empty();

  /** The position at which a whole journey has delivered nothing, for lack of room. */
  private Optional<StreamPosition> heldAt = Optional.empty();

  /**
   * Opens the stream, without touching the source's folder.
   *
   * @param state the folder for the stream's own files
   * @param watcher starts to watch a folder for changes, and returns false if it cannot
   */
  FolderStream(
      FolderSetting source,
      FileTree folder,
      SourceDisks disks,
      FileTree state,
      Predicate<String> watcher,
      MachineClocks clocks,
      RandomGenerator random)
      throws IOException {
    this.source = source;
    this.random = random;
    this.fixed = new FixedPieces(state);
    this.checkpoint = new CheckpointFile(state);
    this.clock =
        new SourceClock(clocks, source.expectMillis().isPresent(), timesOf(checkpoint.get()));
    this.reusesContent = checkpoint.get().getReusesContent();
    this.history = new PieceHistory(state);
    this.files =
        SourceFiles.open(source, folder, disks, state, checkpoint.get().getSeriesList(), this::now);
    this.index = files.index();
    this.tracker = new FileTracker(source, files);
    this.scanner = new FolderScanner(files, tracker, watcher);
    this.rewinder = new Rewinder(source, files, tracker, history, fixed);
    this.planner = new PiecePlanner(folder, tracker, random);
    try {
      recover(checkpoint.get());
    } catch (IOException | RuntimeException e) {
      index.close();
      throw e;
    }
  }

  private void recover(SourceCheckpoint saved) throws IOException {
    // The index can be ahead of the checkpoint if the checkpoint was damaged, or was backed up
    // before the index.
    long last = saved.getPosition().getNumber();
    tracker.resendAfter(last, piece -> piece <= last, now());
    index.setConfirmedPiece(confirmed().getNumber());
    if (saved.hasConfirmed() && !fixed.load(saved.getConfirmed(), saved.getPosition())) {
      continueFrom(
          saved.getReceiver(), PieceReceipt.newBuilder().setPosition(saved.getConfirmed()).build());
    } else if (saved.hasPiece()
        && PieceFormat.positionOf(saved.getPiece()).equals(saved.getPosition())) {
      recordDelivery(saved.getPiece());
    } else if (saved.hasPiece()) {
      setOutstanding(Optional.of(saved.getPiece()));
      saved.getPiece().getHeader().getSegmentsList().forEach(tracker::markPacked);
    }
  }

  /** Returns the source's clock: its total running time in milliseconds, across restarts. */
  long now() {
    return clock.now();
  }

  FolderScanner scanner() {
    return scanner;
  }

  /** Scans the folder and checks the files that are due. */
  void advance() throws IOException {
    scanner.scanIfDue();
    if (!scanner.isBehind()) {
      tracker.settle();
    }
    trustedDeleter().ifPresent(FileDeleter::advance);
    if (clock.pollSave()) {
      saveClock();
    }
  }

  long nextAdvanceMillis() {
    long next =
        Math.min(
            Math.min(scanner.nextScanMillis(), clock.nextSaveMillis()),
            trustedDeleter().map(FileDeleter::nextAdvanceMillis).orElse(Long.MAX_VALUE));
    return scanner.isBehind() ? next : Math.min(next, tracker.nextSettleMillis());
  }

  /** Sets the receiver to which the data goes now, whether or not it can be reached. */
  void setReceiver(Optional<Author> receiver) {
    presentReceiver = receiver;
  }

  private boolean isLastReceiver(Author receiver) {
    return checkpoint.get().getReceiver().equals(ProtoBytes.proto(receiver.bytes()));
  }

  /** Returns the deleter unless its receipts are those of a former receiver. */
  private Optional<FileDeleter> trustedDeleter() {
    return tracker
        .deleter()
        .filter(deleter -> presentReceiver.filter(this::isLastReceiver).isPresent());
  }

  long nextDeleteMillis() {
    return tracker.deleter().map(FileDeleter::nextReceiptMillis).orElse(Long.MAX_VALUE);
  }

  /** Returns the piece that awaits its receipt. */
  Optional<PlannedPiece> outstanding() {
    return outstanding;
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

  /** Whether a carrier may have the only copy of a file. */
  boolean hasLostPackedFiles() {
    return index.tally().missingFiles() > 0 || !lostHashes().isEmpty();
  }

  /** Returns the beginnings of the hashes of lost files that may have arrived nevertheless. */
  List<Long> lostHashes() {
    return files.losses().lostHashes();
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

  /** Returns the last position for which the receiver has signed. */
  StreamPosition confirmed() {
    return checkpoint.get().hasConfirmed()
        ? checkpoint.get().getConfirmed()
        : checkpoint.get().getPosition();
  }

  /** Returns the serial for a report on a carrier. */
  long serial() {
    return checkpoint.get().getSerial();
  }

  /** Returns the last piece whose failure the stream has dealt with. */
  long lastFailure() {
    return checkpoint.get().getLastFailure();
  }

  boolean isFixed(StreamPosition position) {
    return fixed.contains(position);
  }

  /**
   * Whether a piece stays off carriers. While the receiver has no room, they get only the next one,
   * or this source would keep them full.
   */
  boolean isHeldBack(long number) {
    return heldAt.equals(Optional.of(confirmed())) && number > confirmed().getNumber() + 1;
  }

  /** Whether a carrier should keep a piece, because it is unconfirmed or may be the only copy. */
  boolean isWorthCarrying(PieceOffer offer) throws IOException {
    StreamPosition position = PieceFormat.positionOf(offer);
    if (!isFixed(position)) {
      return !offer.getSkip() && (hasLostPackedFiles() || !history.contains(position));
    }
    return !isHeldBack(position.getNumber())
        || !fixed.get(position.getNumber()).getHeader().getSegmentsList().stream()
            .allMatch(planner::mayContinue);
  }

  /** Whether a carrier that has a piece needs another parcel with its number. */
  boolean isSuperseded(PieceOffer offer) {
    StreamPosition position = PieceFormat.positionOf(offer);
    return !isFixed(position)
        || (heldAt.isPresent() && unavailable.equals(Optional.of(position)) && !offer.getSkip());
  }

  /** Returns the piece that follows the confirmed position, if there is one yet. */
  Optional<PlannedPiece> next() throws IOException {
    return fixed.isEmpty() ? outstanding : Optional.of(fixed.get(confirmed().getNumber() + 1));
  }

  PieceOffer offer(PlannedPiece piece) {
    StreamPosition position = PieceFormat.positionOf(piece);
    return PieceFormat.offer(piece)
        .setMetered(source.metered())
        .setFixed(isFixed(position))
        .setSkip(unavailable.equals(Optional.of(position)))
        .build();
  }

  boolean hasDataToSend() {
    return !fixed.isEmpty() || outstanding.isPresent() || hasDataToPlan();
  }

  long readyCount() {
    return tracker.readyCount();
  }

  /** Returns whether the receiver has confirmed a file since the last call. */
  boolean pollArrival() {
    boolean result = hasArrival;
    hasArrival = false;
    return result;
  }

  private boolean hasDataToPlan() {
    return !tracker.ready().isEmpty() || checkpoint.get().hasUnfinished();
  }

  /** Plans a piece, unless one is outstanding or no file is ready. */
  void plan(int bytesMax) throws IOException {
    while (outstanding.isEmpty() && hasDataToPlan()) {
      setOutstanding(planner.plan(changed().build(), bytesMax));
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

  /**
   * Returns the fixed piece with a number, and plans it if it is the next one; empty if no file is
   * ready.
   */
  Optional<PlannedPiece> fixedPiece(Author receiver, long number, int bytesMax) throws IOException {
    if (number == checkpoint.get().getPosition().getNumber() + 1
        && fixed.count() < FixedPieces.COUNT_MAX) {
      plan(bytesMax);
      if (outstanding.isPresent()) {
        fix(receiver);
      }
    }
    return fixed.position(number).isPresent() ? Optional.of(fixed.get(number)) : Optional.empty();
  }

  private void fix(Author receiver) throws IOException {
    fixed.add(
        outstanding.orElseThrow().toBuilder()
            .setWaitingSince(index.tally().oldestMillis(now()))
            .build());
    complete(changed().setConfirmed(confirmed()), receiver);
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
   * Applies a verified receipt of any age, and returns false if it is outdated. One that confirms
   * nothing new must have the present serial.
   */
  boolean acceptCarried(Author receiver, CollectNote note) throws IOException {
    if (note.getSerial() != serial() && !isFixed(note.getReceipt().getPosition())) {
      return false;
    }
    heldAt =
        note.getReceipt().getHold() == CollectHold.NOT_HELD
            ? Optional.empty()
            : Optional.of(confirmed());
    accept(receiver, note.getReceipt());
    checkpoint.save(changed().setSerial(random.nextLong()));
    return true;
  }

  /**
   * Applies a verified receipt that has a position. It answers the latest report over a link, or
   * has passed {@link #acceptCarried}.
   */
  void accept(Author receiver, PieceReceipt receipt) throws IOException {

    reusesContent = receipt.getReusesContent();
    tracker.ready().setRoom(receipt.getRoomBytes());
    resendAfterLateFailures(receipt);
    StreamPosition position = receipt.getPosition();
    if (outstanding.map(PieceFormat::positionOf).equals(Optional.of(position))) {
      if (fixed.isEmpty()
          && receipt.getFailuresUntil() == 0
          && PieceFailures.of(receipt, position.getNumber()).isEmpty()) {
        complete(changed().setSerial(random.nextLong()), receiver);
        hasArrival |= !checkpoint.get().hasUnfinished();
      } else {
        // The station was restored to a moment before it fixed this piece.
        fix(receiver);
        confirm(receiver, receipt);
      }
    } else if (isFixed(position)) {
      confirm(receiver, receipt);
    } else if (!position.equals(confirmed())) {
      continueFrom(ProtoBytes.proto(receiver.bytes()), receipt);
    } else if (!fixed.isEmpty()) {
      if (receipt.getChanged() || isHeldInVain(receipt)) {
        unavailable = fixed.position(position.getNumber() + 1);
      }
    } else if (outstanding.isPresent() && (receipt.getDiscard() || isHeldInVain(receipt))) {
      discard(receipt);
    } else if (outstanding.isPresent()) {
      deferIfTooLarge(receipt);
    }
    if (!isLastReceiver(receiver)) {
      checkpoint.save(changed().setReceiver(ProtoBytes.proto(receiver.bytes())));
    }
    files.losses().onReceipt(/* stationWasRestored= */ false);
    tracker.deleter().ifPresent(FileDeleter::onReceipt);
  }

  /**
   * Gives up the outstanding piece if its file does not fit, but the receiver has room for others
   * that are ready.
   */
  private void deferIfTooLarge(PieceReceipt receipt) throws IOException {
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
      checkpoint.save(changed().clearUnfinished());
      planner.defer(piece, receipt.getRoomBytes());
    }
  }

  /**
   * Applies a receipt for fixed pieces. Missed files are durably queued again before their pieces
   * count as confirmed.
   */
  private void confirm(Author receiver, PieceReceipt receipt) throws IOException {
    long first = confirmed().getNumber() + 1;
    long last = PieceFailures.lastCovered(receipt);
    if (last < first) {
      return;
    }
    SourceCheckpoint.Builder next =
        changed()
            .setConfirmed(fixed.position(last).orElseThrow())
            .setReceiver(ProtoBytes.proto(receiver.bytes()))
            .setSerial(random.nextLong());
    Set<Long> failed = new HashSet<>();
    for (long number = first; number <= last; number++) {
      for (PieceFailure failure : PieceFailures.of(receipt, number)) {
        requeueMissed(number, failure, next.setLastFailure(number));
        failed.add(number);
      }
    }
    if (!failed.isEmpty()) {
      tracker.markMissedUnderOtherPaths(failed);
    }
    files.lossDetector().onPieceConcluded();
    index.sync();
    checkpoint.save(next.getConfirmed().equals(next.getPosition()) ? next.clearConfirmed() : next);
    index.setConfirmedPiece(last);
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
      if (checkpoint.get().getLastFailure() < failure.getLast()
          && failure.getLast() <= confirmed().getNumber()) {
        long first = Math.max(failure.getFirst(), checkpoint.get().getLastFailure() + 1);
        tracker.resendAfter(
            failure.getFirst() - 1,
            piece -> piece < first || piece > failure.getLast(),
            fixed.oldestMillis(now()));
        files.losses().loseBetween(first, failure.getLast());
        checkpoint.save(changed().setLastFailure(failure.getLast()));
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
      } else if (outstanding.isEmpty()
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
   * Moves the position past the outstanding piece. The checkpoint is saved first, so the index
   * never names a piece whose number may be reused.
   */
  private void complete(SourceCheckpoint.Builder next, Author receiver) throws IOException {
    PlannedPiece piece = outstanding.orElseThrow();
    next.setPosition(PieceFormat.positionOf(piece))
        .setReceiver(ProtoBytes.proto(receiver.bytes()))
        .clearUnfinished();
    FileSegment first = piece.getHeader().getSegments(0);
    if (first.getOffset() == first.getBase()) {
      next.setUnfinishedSince(next.getPosition().getNumber());
    }
    if (!PieceFormat.completesFile(first)) {
      next.setUnfinished(first)
          .setUnfinishedFingerprint(piece.getFingerprints(0))
          .setUnfinishedBodyCheck(PiecePlanner.bodyCheck(piece, 0));
    }
    checkpoint.save(next);
    if (isOfferingTooLarge()) {
      tooLarge = "";
    }
    index.setConfirmedPiece(confirmed().getNumber());
    setOutstanding(Optional.empty());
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
   * Whether the receiver waits for room for a piece whose files are gone. It cannot notice that.
   */
  private boolean isHeldInVain(PieceReceipt receipt) throws IOException {
    return receipt.getHold() != CollectHold.NOT_HELD
        && !next().orElseThrow().getHeader().getSegmentsList().stream()
            .allMatch(planner::mayContinue);
  }

  /** Queues the files of the outstanding piece again, with a backoff for those that spoiled it. */
  private void discard(PieceReceipt receipt) throws IOException {
    PlannedPiece piece = outstanding.orElseThrow();
    BitSet rejected = BitSet.valueOf(receipt.getRejected().toByteArray());
    BitSet refused = BitSet.valueOf(receipt.getRefused().toByteArray());
    setOutstanding(Optional.empty());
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
  private void continueFrom(ByteString receiverId, PieceReceipt receipt) throws IOException {
    StreamPosition position = receipt.getPosition();
    // A backup may have this piece, although its receipt never came.
    outstanding.map(PieceFormat::positionOf).ifPresent(history::add);
    rewinder.rewind(
        receipt,
        confirmed().getNumber(),
        receiverId.equals(checkpoint.get().getReceiver()),
        fixed.oldestMillis(now()));
    setOutstanding(Optional.empty());
    checkpoint.save(
        changed()
            .setPosition(position)
            .setReceiver(receiverId)
            .clearUnfinished()
            .clearConfirmed()
            .setLastFailure(position.getNumber())
            .setSerial(random.nextLong()));
    fixed.releaseThrough(Long.MAX_VALUE);
    index.setConfirmedPiece(position.getNumber());
    history.add(position);
    scanner.requestScan();
  }

  /** Returns the checkpoint with the present times and the outstanding piece. */
  private SourceCheckpoint.Builder changed() {
    SourceClock.Times times = clock.times(producedMillis());
    SourceCheckpoint.Builder next =
        checkpoint.get().toBuilder()
            .setClock(times.runMillis())
            .setProduced(times.producedMillis())
            .setWallClock(times.wallMillis())
            .setStopped(times.stoppedMillis())
            .setWallRevision(checkpoint.get().getRevision() + 1)
            .clearPiece();
    next.setReusesContent(reusesContent).clearSeries().addAllSeries(files.keepRules().series());
    outstanding.ifPresent(next::setPiece);
    return next;
  }

  private static SourceClock.Times timesOf(SourceCheckpoint saved) {
    boolean isCurrent = saved.getWallRevision() == saved.getRevision();
    return new SourceClock.Times(
        saved.getClock(),
        saved.getProduced(),
        isCurrent ? saved.getWallClock() : 0,
        isCurrent ? saved.getStopped() : 0);
  }

  private long producedMillis() {
    return Math.max(checkpoint.get().getProduced(), tracker.producedMillis());
  }

  /** Saves the clock if a waiting file, a deletion or {@code expect} depends on it. */
  void saveClock() throws IOException {
    if (index.tally().waitingFiles() > 0
        || !fixed.isEmpty()
        || nextDeleteMillis() != Long.MAX_VALUE
        || source.expectMillis().isPresent()) {
      checkpoint.save(changed());
    }
  }

  FolderBacklog backlog() {
    return new FolderBacklog(source, index.tally(), fixed, checkpoint.get(), now());
  }

  /** Returns a summary of the source's backlog and errors. */
  SourceSummary.Builder summary() {
    FolderBacklog backlog = backlog();
    SourceSummary.Builder summary =
        backlog.summary().addAllLosses(files.losses().losses()).addAllFaults(tracker.faults());
    if (tracker.ready().waitsForRoom() || isOfferingTooLarge()) {
      summary.setHold(tooLargeHold).setTooLarge(SourceFaults.printable(tooLarge));
    } else if (files.lossDetector().waitingOnAbsentDisks() > 0) {
      summary.setHold(CollectHold.DISK_ABSENT);
    }
    scanner.fault().ifPresent(summary::addFaults);
    return summary.addAllFaults(
        SourceFaults.overdue(source, backlog.waitedMillis(), clock.silentMillis(producedMillis())));
  }

  @Override
  public void close() throws IOException {
    index.close();
  }
}
