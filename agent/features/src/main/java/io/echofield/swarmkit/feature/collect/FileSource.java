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

  private final FolderStream stream;
  private final SourceExchange<PlannedPiece> exchange;
  private final Supplier<FileTree> folderForServing;

  private Optional<SourceFault> folderFault = Optional.empty();
  private int pieceBytes = PIECE_BYTES_FIRST;

  /** {@code folderForServing} returns a tree of the source's folder for use on another thread. */
  FileSource(
      CollectSource source,
      FolderStream stream,
      PieceTransport transport,
      NoteSender notes,
      Supplier<FileTree> folderForServing,
      RandomGenerator random) {
    this.stream = stream;
    this.folderForServing = folderForServing;
    this.exchange = new SourceExchange<>(source, transport, notes, stream::now, random);
  }

  /**
   * Updates the contact with the base and the folder's error state.
   *
   * @param contact the contact with the base; empty while the base is unreachable
   * @param fault the error that makes the folder unusable, if any; no file is accessed while it
   *     persists
   */
  void update(Optional<BaseContact> contact, Optional<SourceFault> fault) {
    if (fault.isPresent() != folderFault.isPresent()) {
      restartExchange();
    }
    if (!contact.map(BaseContact::route).equals(exchange.base().map(BaseContact::route))) {
      pieceBytes = Math.min(pieceBytes, PIECE_BYTES_FIRST);
    }
    exchange.setBase(contact);
    folderFault = fault;
  }

  /**
   * Handles a verified receipt. Receipts that do not match the latest report may be stale, and are
   * ignored.
   */
  void onReceipt(Author from, CollectNote note) throws IOException {
    PieceReceipt receipt = note.getReceipt();
    if (!exchange.accept(from, note.getSerial(), receipt.getHold())) {
      return;
    }
    Optional<PlannedPiece> answered = exchange.offered();
    if (receipt.getHold() == CollectHold.BUDGET
        && answered.filter(piece -> piece.getSize() > 2 * PIECE_BYTES_FIRST).isPresent()) {
      // A smaller piece may still fit into the budget.
      receipt = receipt.toBuilder().setDiscard(true).build();
      pieceBytes = Math.min(pieceBytes, PIECE_BYTES_FIRST);
    }

    if (!receipt.hasPosition()) {
      return;
    }
    Optional<PieceOffer> offered = answered.map(stream::offer);
    if (folderFault.isEmpty()) {
      stream.accept(from, receipt);
    }
    if (answered.isEmpty()) {
      exchange.end();
    } else if (!stream.next().map(stream::offer).equals(offered)) {
      adaptPieceSize(answered.get(), receipt.getDiscard());
      restartExchange();
    }
    // Use half of the receiver's free space, to allow for the header and partly filled blocks.
    pieceBytes = (int) Math.max(PIECE_BYTES_MIN, Math.min(pieceBytes, receipt.getRoomBytes() / 2));
  }

  private void adaptPieceSize(PlannedPiece piece, boolean discarded) {
    long millis = exchange.ageMillis();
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
      offerNextPiece();
    }
    SourceReport.Builder report = report();
    exchange.offered().map(stream::offer).ifPresent(report::setOffer);
    long wakeMillis = exchange.step(report.build(), receiptNeededMillis(report.getSummary()));
    if (folderFault.isEmpty()) {
      wakeMillis = Math.min(wakeMillis, stream.nextAdvanceMillis());
    }
    return Math.max(0, wakeMillis - stream.now());
  }

  private void offerNextPiece() throws IOException {
    if (exchange.mayOffer() && exchange.offered().isEmpty()) {
      if (stream.next().isEmpty()) {
        stream.plan(exchange.base().orElseThrow().route().slow() ? PIECE_BYTES_MIN : pieceBytes);
      }
      stream
          .next()
          .ifPresent(piece -> exchange.offer(piece, PieceFormat.manifest(piece), contentOf(piece)));
    }
  }

  private SourceReport.Builder report() {
    return SourceReport.newBuilder().setSummary(summary()).setConfirmed(stream.confirmed());
  }

  private long receiptNeededMillis(SourceSummary summary) {
    if (summary.getWaitingFiles() == 0 && exchange.reported().getWaitingFiles() > 0) {
      return stream.now();
    }
    // Files are deleted only on a new receipt, because the base may have been restored meanwhile.
    return folderFault.isPresent() ? Long.MAX_VALUE : stream.nextDeleteMillis();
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

  boolean hasUsableFolder() {
    return folderFault.isEmpty();
  }

  /** Reports again with a new serial, because answers to the earlier reports no longer apply. */
  void restartExchange() {
    exchange.restart();
  }

  SourceSummary summary() {
    SourceSummary.Builder summary =
        stream.summary().setHold(stream.hasDataToSend() ? exchange.hold() : CollectHold.NOT_HELD);
    // Report only the folder error, because all other errors would follow from it.
    folderFault.ifPresent(fault -> summary.clearFaults().addFaults(fault));
    return summary.build();
  }

  @Override
  public void close() {
    exchange.end();
  }
}
