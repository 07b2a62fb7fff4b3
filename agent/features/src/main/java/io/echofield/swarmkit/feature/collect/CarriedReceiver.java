package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The receiver's side of carried sources: it stores their reports and pieces, and makes receipts.
 * Not thread-safe.
 */
final class CarriedReceiver {
  private final PieceStore store;
  private final SourceRegistry registry;
  private final Consumer<SourceKey> retire;

  CarriedReceiver(PieceStore store, SourceRegistry registry, Consumer<SourceKey> retire) {
    this.store = store;
    this.registry = registry;
    this.retire = retire;
  }

  void onReport(SourceKey key, Parcel parcel, CollectNote note) {
    SourceReport report = note.getReport();
    if (report.getRetired()) {
      retire.accept(key);
    } else if (registry.recordCarriedReport(key, parcel, note)) {
      try {
        store.inbox(key).failures().joinThrough(report.getConfirmed().getNumber());
        if (!store.inbox(key).position().equals(report.getConfirmed())) {
          registry.oweReceipt(key, parcel.origin());
        }
      } catch (IOException e) {
        store.recordError(key, e);
      }
    }
  }

  Cargo.Need need(SourceKey key, Parcel parcel) {
    Optional<PieceOffer> offer = CarriedSource.offerOf(parcel);
    if (offer.isEmpty() || !registry.oweReceipt(key, parcel.origin())) {
      return Cargo.Need.NEVER;
    }
    try {
      if (!store.follows(key, offer.get())) {
        if (wasStored(key, offer.get())) {
          registry.recordCarriedPiece(key, offer.get());
        }
        return Cargo.Need.NEVER;
      } else if (!offer.get().getSkip()) {
        store.dropUnfinishedFile(key, offer.get());
        store.admit(key, offer.get());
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

  /**
   * Stores a needed piece, or skips it if its content is missing. Returns false if the carrier must
   * keep it.
   */
  boolean unload(SourceKey key, Parcel parcel, Optional<Manifest.Content> content) {
    PieceOffer offer = CarriedSource.offerOf(parcel).orElseThrow();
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
      registry.recordHold(key.station(), key.source(), CollectHold.NOT_HELD, "");
      return true;
    } catch (IOException e) {
      store.recordError(key, e);
      return false;
    }
  }

  /**
   * Returns the receipt that answers a source's latest report; empty while the disk cannot be read.
   */
  Optional<Bytes> receipt(KnownSource source) {
    SourceKey key = new SourceKey(source.getStation(), source.getSource());
    try {
      PieceReceipt.Builder receipt =
          PieceReceipt.newBuilder()
              .setPosition(store.inbox(key).position())
              .addAllFailures(store.inbox(key).failures().all());
      if (source.getHold() == CollectHold.QUOTA_REACHED
          || source.getHold() == CollectHold.RECEIVER_FULL) {
        receipt.setHold(source.getHold());
      }
      return Optional.of(
          ProtoBytes.encode(
              CollectNote.newBuilder()
                  .setSerial(source.getCarried().getSerial())
                  .setReceipt(receipt)
                  .build()));
    } catch (IOException e) {
      store.recordError(key, e);
      return Optional.empty();
    }
  }
}
