package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.PlannedPiece;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The source's side of the protocol: it offers the pieces of a stream to the base, and repeats each
 * report until a receipt answers it. Times are those of the stream's clock. Not thread-safe.
 */
final class FileSource implements AutoCloseable {
  // The piece size grows while delivery is fast. On a slow link it stays small, so that the first
  // files arrive early.
  private static final int PIECE_BYTES_MIN = 32 * 1_024;
  private static final int PIECE_BYTES_FIRST = 256 * 1_024;
  private static final long QUICK_PIECE_MILLIS = 10_000;
  private static final long SLOW_PIECE_MILLIS = 60_000;

  /** Interval at which a changing backlog is reported to the base. */
  private static final long REFRESH_MILLIS = 300_000;

  /** Interval at which an idle source checks the receiver's position. */
  private static final long IDLE_REPORT_MILLIS = 6 * 3_600_000;

  private final CollectSource source;
  private final FolderStream stream;
  private final PieceTransport transport;
  private final NoteSender notes;
  private final Supplier<FileTree> folderForServing;
  private final RandomGenerator random;

  private Optional<BaseContact> base = Optional.empty();
  private Optional<SourceFault> folderFault = Optional.empty();
  private int pieceBytes = PIECE_BYTES_FIRST;
  private Optional<Exchange> exchange = Optional.empty();
  private SourceSummary reported = SourceSummary.getDefaultInstance();
  private long reportedMillis;
  private boolean hasNews;

  /** A report that awaits its receipt. */
  private static final class Exchange {
    private final long serial;
    private final Optional<PlannedPiece> piece;
    private final long startMillis;
    private Runnable stopServing = () -> {};

    // Also written by the thread that serves the piece.
    private volatile long progressMillis;
    private volatile long readBytes;
    private volatile CollectHold hold = CollectHold.NOT_HELD;

    Exchange(long serial, Optional<PlannedPiece> piece, long startMillis) {
      this.serial = serial;
      this.piece = piece;
      this.startMillis = startMillis;
      this.progressMillis = startMillis;
    }
  }

  /** {@code folderForServing} returns a tree of the source's folder for use on another thread. */
  FileSource(
      CollectSource source,
      FolderStream stream,
      PieceTransport transport,
      NoteSender notes,
      Supplier<FileTree> folderForServing,
      RandomGenerator random) {
    this.source = source;
    this.stream = stream;
    this.transport = transport;
    this.notes = notes;
    this.folderForServing = folderForServing;
    this.random = random;
  }

  /**
   * Updates the contact with the base and the folder's error state.
   *
   * @param contact the contact with the base; empty while the base is unreachable
   * @param fault the error that makes the folder unusable, if any; no file is accessed while it
   *     persists
   */
  void update(Optional<BaseContact> contact, Optional<SourceFault> fault) {
    if (!contact.equals(base) || fault.isPresent() != folderFault.isPresent()) {
      restartExchange();
    }
    if (!contact.map(BaseContact::route).equals(base.map(BaseContact::route))) {
      pieceBytes = Math.min(pieceBytes, PIECE_BYTES_FIRST);
    }
    base = contact;
    folderFault = fault;
  }

  /**
   * Handles a verified receipt. Receipts that do not match the latest report may be stale, and are
   * ignored.
   */
  void onReceipt(Author from, CollectNote note) throws IOException {
    if (exchange.isEmpty()
        || exchange.get().serial != note.getSerial()
        || !base.orElseThrow().author().equals(from)) {
      return;
    }
    Exchange answered = exchange.get();
    PieceReceipt receipt = note.getReceipt();
    if (receipt.getHold() == CollectHold.BUDGET
        && answered.piece.filter(piece -> piece.getSize() > 2 * PIECE_BYTES_FIRST).isPresent()) {
      // A smaller piece may still fit into the budget.
      receipt = receipt.toBuilder().setDiscard(true).build();
      pieceBytes = Math.min(pieceBytes, PIECE_BYTES_FIRST);
    }
    answered.hold =
        receipt.getHold() == CollectHold.UNRECOGNIZED
            ? CollectHold.RECEIVER_FAILED
            : receipt.getHold();
    if (!receipt.hasPosition()) {
      return;
    }
    Optional<PieceOffer> offered = answered.piece.map(stream::offer);
    if (folderFault.isEmpty()) {
      stream.accept(from, receipt);
    }
    if (answered.piece.isEmpty()) {
      endExchange();
    } else if (!stream.next().map(stream::offer).equals(offered)) {
      adaptPieceSize(answered, receipt.getDiscard());
      restartExchange();
    }
    // Use half of the receiver's free space, to allow for the header and partly filled blocks.
    pieceBytes = (int) Math.max(PIECE_BYTES_MIN, Math.min(pieceBytes, receipt.getRoomBytes() / 2));
  }

  private void adaptPieceSize(Exchange ended, boolean discarded) {
    long millis = stream.now() - ended.startMillis;
    PlannedPiece piece = ended.piece.orElseThrow();
    int size =
        Math.max(piece.getSize(), piece.getHeader().getSegmentsCount() * StationQuota.BLOCK_BYTES);
    if (discarded || millis > SLOW_PIECE_MILLIS) {
      pieceBytes = Math.max(PIECE_BYTES_MIN, pieceBytes / 2);
    } else if (millis < QUICK_PIECE_MILLIS) {
      pieceBytes = Math.max(pieceBytes, Math.min(PieceFormat.CONTENT_BYTES_MAX, 4 * size));
    }
  }

  /** Performs any due work, and returns the delay in milliseconds until the next call. */
  long step() throws IOException {
    if (folderFault.isEmpty()) {
      stream.advance();
    }
    long wakeMillis = base.isPresent() ? communicate(base.get()) : Long.MAX_VALUE;
    if (folderFault.isEmpty()) {
      wakeMillis = Math.min(wakeMillis, stream.nextAdvanceMillis());
    }
    return Math.max(0, wakeMillis - stream.now());
  }

  /** Sends the report that is due, and returns the time of the next one. */
  private long communicate(BaseContact contact) throws IOException {
    if (folderFault.isEmpty()
        && !waitsForFreeLink()
        && exchange.flatMap(one -> one.piece).isEmpty()) {
      if (stream.next().isEmpty()) {
        stream.plan(contact.route().slow() ? PIECE_BYTES_MIN : pieceBytes);
      }
      Optional<PlannedPiece> next = stream.next();
      if (next.isPresent()) {
        startExchange(contact, next);
      }
    }
    if (stream.now() >= nextReportMillis(contact)) {
      if (exchange.isEmpty()) {
        startExchange(contact, Optional.empty());
      } else {
        report(contact, exchange.get());
      }
    }
    return nextReportMillis(contact);
  }

  private boolean waitsForFreeLink() {
    return !source.metered() && base.filter(contact -> contact.route().metered()).isPresent();
  }

  private long nextReportMillis(BaseContact contact) {
    if (exchange.isPresent()) {
      long progress = exchange.get().progressMillis;
      long retry =
          Math.max(reportedMillis, progress)
              + contact.retryPauseMillis(reportedMillis - progress, exchange.get().hold);
      return progress > reportedMillis ? Math.min(retry, reportedMillis + REFRESH_MILLIS) : retry;
    }
    SourceSummary summary = summary();
    if (hasNews
        || summary.getHold() != reported.getHold()
        || !SourceFaults.kinds(summary).equals(SourceFaults.kinds(reported))) {
      return reportedMillis;
    }
    boolean stale = summary.getWaitingFiles() != reported.getWaitingFiles();
    if (stale && summary.getWaitingFiles() == 0) {
      return reportedMillis;
    }
    long refresh =
        reportedMillis + (stale && !contact.isCostly() ? REFRESH_MILLIS : IDLE_REPORT_MILLIS);
    // Files are deleted only on a new receipt, because the base may have been restored meanwhile.
    long delete = folderFault.isPresent() ? Long.MAX_VALUE : stream.nextDeleteMillis();

    return Math.min(refresh, delete);
  }

  private void startExchange(BaseContact contact, Optional<PlannedPiece> piece) {
    Exchange started = new Exchange(random.nextLong(), piece, stream.now());
    exchange = Optional.of(started);
    if (piece.isPresent()) {
      started.stopServing =
          transport.serve(
              contact.author(), PieceFormat.manifest(piece.get()), servedContent(started));
    }
    report(contact, started);
  }

  /** Returns the bytes of a piece, which any thread may read. */
  Manifest.Content contentOf(PlannedPiece piece) {
    FileTree folder = folderForServing.get();
    PieceContent content = new PieceContent(folder, piece.getHeader());
    return (offset, length) -> {
      synchronized (content) {
        try (folder) {
          return content.read(offset, length);
        }
      }
    };
  }

  private Manifest.Content servedContent(Exchange served) {
    Manifest.Content content = contentOf(served.piece.orElseThrow());
    return (offset, length) -> {
      // Bytes that are read again, as for a piece that is refused each time, are no progress.
      if (offset + length > served.readBytes) {
        served.readBytes = offset + length;
        served.progressMillis = stream.now();
        served.hold = CollectHold.NOT_HELD;
      }
      return content.read(offset, length);
    };
  }

  private void report(BaseContact contact, Exchange current) {
    reported = summary();
    reportedMillis = stream.now();
    hasNews = false;
    SourceReport.Builder report =
        SourceReport.newBuilder().setSummary(reported).setConfirmed(stream.confirmed());
    current.piece.ifPresent(piece -> report.setOffer(stream.offer(piece)));
    notes.send(
        contact.author(),
        CollectNote.newBuilder()
            .setSource(source.name())
            .setSerial(current.serial)
            .setReport(report)
            .build());
  }

  boolean hasUsableFolder() {
    return folderFault.isEmpty();
  }

  /** Reports again with a new serial, because answers to the earlier reports no longer apply. */
  void restartExchange() {
    endExchange();
    hasNews = true;
  }

  SourceSummary summary() {
    SourceSummary.Builder summary = stream.summary().setHold(hold());
    // Report only the folder error, because all other errors would follow from it.
    folderFault.ifPresent(fault -> summary.clearFaults().addFaults(fault));
    return summary.build();
  }

  private CollectHold hold() {
    if (!stream.hasDataToSend()) {
      return CollectHold.NOT_HELD;
    } else if (base.isEmpty()) {
      return CollectHold.NO_ROUTE;
    } else if (waitsForFreeLink()) {
      return CollectHold.METERED;
    }
    CollectHold hold = exchange.map(one -> one.hold).orElse(CollectHold.NOT_HELD);
    boolean silent =
        exchange
            .filter(one -> stream.now() - one.progressMillis > base.get().answerMillisMax())
            .isPresent();
    return hold == CollectHold.NOT_HELD && silent ? CollectHold.NO_ANSWER : hold;
  }

  private void endExchange() {
    exchange.ifPresent(one -> one.stopServing.run());
    exchange = Optional.empty();
  }

  @Override
  public void close() {
    endExchange();
  }
}
