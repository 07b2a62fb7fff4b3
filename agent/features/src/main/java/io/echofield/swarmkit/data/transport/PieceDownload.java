package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.FileTrees;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.transport.PieceTransport.FetchResult;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The download of a piece into a folder. Guarded by the {@link DownloadLoop}. */
final class PieceDownload extends Download {
  private final PieceTransport.Wanted piece;
  private final Consumer<FetchResult> onEnd;
  private final AtomicBoolean retryRequested = new AtomicBoolean();
  private boolean reported;
  private boolean isNew;

  PieceDownload(PieceTransport.Wanted piece, TransferRouter router, Consumer<FetchResult> onEnd) {
    super(piece.source(), StreamId.ofPiece(piece.id()), router);

    this.piece = piece;
    this.onEnd = onEnd;
    expect(piece.id(), piece.size());
    isNew =
        Files.notExists(piece.folder().resolve(PieceTransport.PIECE_FILE))
            && Files.notExists(piece.folder().resolve(PieceTransport.PART_FILE));
  }

  @Override
  boolean isNew() {
    return isNew;
  }

  /** Asks to end the backoff. Thread-safe. */
  void requestRetry() {
    retryRequested.set(true);
  }

  @Override
  boolean pollRetry() {
    return retryRequested.getAndSet(false);
  }

  /**
   * Reports the outcome once the download has ended. A refusal due to link cost is final, because
   * retrying would also cost traffic.
   */
  @Override
  protected void onProgress() {
    Optional<FetchResult.Kind> kind = outcome();
    if (kind.isPresent() && !reported) {
      reported = true;
      endWith(end().orElse(new End(false, "")));
      onEnd.accept(new FetchResult(kind.get(), end().orElseThrow().text(), hashes()));
    }
  }

  private Optional<FetchResult.Kind> outcome() {
    if (end().filter(End::done).isPresent()) {
      return Optional.of(FetchResult.Kind.COMPLETE);
    } else if (end().isPresent()) {
      return Optional.of(hasSourceChanged() ? FetchResult.Kind.CHANGED : FetchResult.Kind.FAILED);
    }
    return refusal()
        .filter(reason -> reason == Refusal.METERED || reason == Refusal.BUDGET)
        .map(reason ->
            reason == Refusal.METERED ? FetchResult.Kind.METERED : FetchResult.Kind.BUDGET);
  }

  @Override
  protected boolean mayUseMeteredLinks() {
    return piece.metered();
  }

  @Override
  protected boolean isBackground() {
    return true;
  }

  @Override
  protected long orderTime() {
    return 0;
  }

  @Override
  protected boolean accepts(Offer offer) {
    return false;
  }

  @Override
  protected PartialFile openFile(Manifest manifest) throws IOException {
    isNew = false;
    return new PartialFile(
        FileTrees.REAL.open(piece.folder()),
        PieceTransport.PART_FILE,
        PieceTransport.PIECE_FILE,
        manifest,
        FileTree.PRIVATE);
  }

  @Override
  protected End publish(PartialFile complete) throws IOException {
    complete.publish();
    return new End(true, "");
  }

  @Override
  protected String goneReason() {
    return "the source no longer has the piece";
  }
}
