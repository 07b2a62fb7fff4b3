package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.NoteCodec;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.base.Sink;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.collect.files.PieceFailures;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Stores the pieces of all folders in order, and signs only for synced data. */
public final class FileSink implements Sink {

  /**
   * Minimum free space at which the receiver asks a source for a smaller piece instead of making it
   * wait.
   */
  private static final long USEFUL_ROOM_BYTES = 128 * 1_024;

  private final FileTree tree;
  private final PieceStore store;
  private final SourceRegistry registry;

  public FileSink(
      FileTree tree,
      Supplier<Optional<Long>> quotaBytes,
      SourceRegistry registry,
      LongSupplier clock) {
    this.tree = tree;
    this.store = new PieceStore(tree, quotaBytes, registry, clock);
    this.registry = registry;
  }

  @Override
  public boolean isValid(SourceReport report) {
    return !report.hasOffer() || NoteCodec.isValid(report.getOffer(), PieceFormat.BYTES_MAX);
  }

  @Override
  public boolean isValid(Parcel parcel) {
    return PieceFormat.offerOf(parcel).isPresent();
  }

  @Override
  public Optional<CollectNote.Builder> onReport(
      SourceKey key, SourceReport report, Fetcher fetcher) {
    try {
      return consider(key, report, fetcher).map(receipt -> answer(key, receipt));
    } catch (IOException e) {
      return Optional.of(refuse(key, e));
    }
  }

  /** Starts fetching the offered piece, or returns a receipt with the reason for declining it. */
  private Optional<PieceReceipt.Builder> consider(
      SourceKey key, SourceReport report, Fetcher fetcher) throws IOException {
    PieceOffer offer = report.getOffer();
    store.inbox(key).failures().joinThrough(report.getConfirmed().getNumber());
    if (!report.hasOffer()
        && report.getSummary().getWaitingFiles() == 0
        && report.getSummary().getFaultsCount() == 0) {
      // A file that had begun to arrive may have been deleted on the station.
      tree.delete(store.inbox(key).partialPath());
    }
    if (!report.hasOffer() || !store.follows(key, offer)) {
      // This also answers a repeated offer of the last stored piece.
      return Optional.of(PieceReceipt.newBuilder());
    } else if (offer.getSkip()) {
      fetcher.stop();
      store.skip(key, offer);
      return Optional.of(PieceReceipt.newBuilder());
    } else if (fetcher.resume()) {
      return Optional.empty();
    }
    store.dropUnfinishedFile(key, offer);
    long room = store.quota(key).pieceRoomBytes();
    if (!offer.getFixed() && offer.getSize() > room && room >= USEFUL_ROOM_BYTES) {
      return Optional.of(PieceReceipt.newBuilder().setDiscard(true));
    }
    fetcher.start(offer, store.admit(key, offer));
    return Optional.empty();
  }

  @Override
  public CollectNote.Builder onFetched(
      SourceKey key, SourceReport report, PieceTransport.FetchResult result) {
    try {
      return answer(key, conclude(key, report.getOffer(), result));
    } catch (IOException e) {
      return refuse(key, e);
    }
  }

  private PieceReceipt.Builder conclude(
      SourceKey key, PieceOffer offer, PieceTransport.FetchResult result) throws IOException {
    return switch (result.kind()) {
      case COMPLETE -> storeDownload(key, offer);
      case CHANGED -> PieceReceipt.newBuilder().setDiscard(true).setChanged(true);
      case METERED -> PieceReceipt.newBuilder().setHold(CollectHold.METERED);
      case BUDGET -> PieceReceipt.newBuilder().setHold(CollectHold.BUDGET);
      case FAILED -> {
        store.quota(key).requirePieceRoom(offer);
        throw new IOException(result.detail());
      }
    };
  }

  private PieceReceipt.Builder storeDownload(SourceKey key, PieceOffer offer) throws IOException {
    String path = store.inbox(key).path(PieceTransport.PIECE_FILE);
    PieceReceipt.Builder receipt;
    try (FileTree.Handle piece = tree.openToRead(path)) {
      receipt = store.store(key, offer, piece);
    }
    tree.delete(path);
    return receipt;
  }

  private CollectNote.Builder answer(SourceKey key, PieceReceipt.Builder receipt) {
    registry.recordHold(key, receipt.getHold(), "");
    return withPosition(key, receipt);
  }

  private CollectNote.Builder refuse(SourceKey key, IOException error) {
    return withPosition(key, PieceReceipt.newBuilder().setHold(store.recordError(key, error)));
  }

  private CollectNote.Builder withPosition(SourceKey key, PieceReceipt.Builder receipt) {
    try {
      PieceFailures.addToNote(receipt, store.inbox(key).failures().all());
      receipt
          .setRoomBytes(store.quota(key).pieceRoomBytes())
          .setPosition(store.inbox(key).position());
    } catch (IOException e) {
      receipt.setHold(CollectHold.RECEIVER_FAILED);
    }
    return CollectNote.newBuilder().setReceipt(receipt.setReusesContent(true));
  }

  @Override
  public boolean onCarriedReport(SourceKey key, SourceReport report) {
    try {
      store.inbox(key).failures().joinThrough(report.getConfirmed().getNumber());
      return !store.inbox(key).position().equals(report.getConfirmed());
    } catch (IOException e) {
      store.recordError(key, e);
      return false;
    }
  }

  @Override
  public Cargo.Need need(SourceKey key, Parcel parcel) {
    PieceOffer offer = PieceFormat.offerOf(parcel).orElseThrow();
    try {
      if (!store.follows(key, offer)) {
        if (wasStored(key, offer)) {
          registry.recordCarriedPiece(key, offer);
        }
        return Cargo.Need.NEVER;
      } else if (!offer.getSkip()) {
        store.dropUnfinishedFile(key, offer);
        store.admit(key, offer);
      }
      return Cargo.Need.NOW;
    } catch (IOException e) {
      store.recordError(key, e);
      return Cargo.Need.LATER;
    }
  }

  /**
   * Whether a piece has arrived before. A source numbers its pieces from 1 again for a new base, so
   * a lower number proves nothing while the position is that of a restored folder.
   */
  private boolean wasStored(SourceKey key, PieceOffer offer) throws IOException {
    StreamPosition stored = store.inbox(key).position();
    StreamPosition offered = PieceFormat.positionOf(offer);
    return offered.equals(stored)
        || (offered.getNumber() < stored.getNumber() && registry.hasArrivals(key));
  }

  /** Stores a needed piece, or skips it if its content is missing. */
  @Override
  public boolean unload(SourceKey key, Parcel parcel, Optional<Manifest.Content> content) {
    PieceOffer offer = PieceFormat.offerOf(parcel).orElseThrow();
    try {
      if (!store.follows(key, offer)) {
        return true;
      } else if (offer.getSkip() || content.isEmpty()) {
        store.skip(key, offer);
        registry.recordCarriedPiece(key, offer.toBuilder().setSkip(true).build());
      } else {
        store.store(key, offer, content.get());
        registry.recordCarriedPiece(key, offer);
      }
      registry.recordHold(key, CollectHold.NOT_HELD, "");
      return true;
    } catch (IOException e) {
      store.recordError(key, e);
      return false;
    }
  }

  @Override
  public Optional<CollectNote.Builder> carriedReceipt(KnownSource source) {
    SourceKey key = SourceKey.of(source);
    try {
      PieceReceipt.Builder receipt =
          PieceReceipt.newBuilder()
              .setPosition(store.inbox(key).position())
              .setReusesContent(true)
              .setRoomBytes(store.quota(key).pieceRoomBytes())
              .addAllFailures(store.inbox(key).failures().all());
      if (source.getHold() == CollectHold.QUOTA_REACHED
          || source.getHold() == CollectHold.RECEIVER_FULL) {
        receipt.setHold(source.getHold());
      }
      return Optional.of(CollectNote.newBuilder().setReceipt(receipt));
    } catch (IOException e) {
      store.recordError(key, e);
      return Optional.empty();
    }
  }

  @Override
  public void forget(SourceKey key) {
    try {
      store.inbox(key).deletePartialData();
    } catch (IOException e) {
      // The partial data stays, and still counts towards the station's quota.
    }
  }
}
