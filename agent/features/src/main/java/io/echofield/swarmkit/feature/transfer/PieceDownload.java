package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.OpenFolder;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.data.transport.PieceTransport.FetchResult;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Content;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The download of a piece that belongs to no task. Confined to the thread of the {@link
 * TransferRunner}.
 */
final class PieceDownload extends Download {
  private final Author self;
  private final PieceTransport.Wanted piece;
  private final Consumer<FetchResult> onEnd;
  private final AtomicBoolean retryRequested = new AtomicBoolean();
  private boolean reported;

  PieceDownload(
      Author self,
      PieceTransport.Wanted piece,
      TransferRouter router,
      Consumer<FetchResult> onEnd) {
    super(PieceExchange.taskId(piece.id()).key(), router);
    this.self = self;
    this.piece = piece;
    this.onEnd = onEnd;
    expect(piece.id(), piece.size());
  }

  /** Asks to end the backoff. Thread-safe. */
  void requestRetry() {
    retryRequested.set(true);
  }

  /** Returns whether a retry was requested since the last call. */
  boolean pollRetry() {
    return retryRequested.getAndSet(false);
  }

  /**
   * Reports the outcome once the download has ended. A refusal due to link cost is final, because
   * retrying would also cost traffic.
   */
  void reportIfEnded() {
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
        .map(
            reason ->
                reason == Refusal.METERED ? FetchResult.Kind.METERED : FetchResult.Kind.BUDGET);
  }

  @Override
  Author source() {
    return piece.source();
  }

  @Override
  TransferMessage toSource(Content content) {
    return new TransferMessage(
        self, source(), 0, PieceExchange.taskId(piece.id()), PieceExchange.ATTEMPT, content);
  }

  @Override
  boolean mayUseMeteredLinks() {
    return piece.metered();
  }

  @Override
  boolean isBackground() {
    return true;
  }

  @Override
  long orderTime() {
    return 0;
  }

  @Override
  boolean accepts(Offer offer) {
    return false;
  }

  @Override
  PartialFile openFile(Manifest manifest) throws IOException {
    String name = PieceTransport.PIECE_FILE;
    return new PartialFile(
        OpenFolder.at(piece.folder()), name + ".part", name, manifest, FileAccess.PRIVATE);
  }

  @Override
  End publish(PartialFile complete) throws IOException {
    complete.publish();
    return new End(true, "");
  }

  @Override
  String goneReason() {
    return "the source no longer has the piece";
  }
}
