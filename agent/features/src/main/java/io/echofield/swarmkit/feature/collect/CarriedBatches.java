package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import io.echofield.swarmkit.wire.collect.CollectNote;
import java.util.Optional;

/** The base's side of carrying messages. Not thread-safe. */
final class CarriedBatches {
  private final BatchPublishers publishers;
  private final SourceRegistry registry;

  CarriedBatches(BatchPublishers publishers, SourceRegistry registry) {
    this.publishers = publishers;
    this.registry = registry;
  }

  void onReport(SourceKey key, Parcel parcel, CollectNote note) {
    boolean unused = registry.recordCarriedReport(key, parcel, note);
  }

  /** A batch behind a gap is not kept, because the next carrier gets all that is unconfirmed. */
  Cargo.Need need(SourceKey key, Parcel parcel) {
    Optional<BatchOffer> offer = MessageBatch.offerOf(parcel);
    if (offer.isEmpty() || !registry.oweReceipt(key, parcel.origin())) {
      return Cargo.Need.NEVER;
    }
    return publishers
        .attempt(
            key, publisher -> publisher.consider(offer.get()) ? Cargo.Need.NOW : Cargo.Need.NEVER)
        .orElse(Cargo.Need.LATER);
  }

  /** Publishes a needed batch. Returns false if the carrier must keep it. */
  boolean unload(SourceKey key, Parcel parcel, Bytes content) {
    MessageBatch batch = new MessageBatch(MessageBatch.offerOf(parcel).orElseThrow(), content);
    return publishers
        .attempt(
            key,
            publisher -> {
              publisher.publish(batch);
              return publisher.receipt(true);
            })
        .isPresent();
  }

  /** Returns the receipt for a source; empty while the disk cannot be read. */
  Optional<Bytes> receipt(SourceKey key) {
    return publishers.attempt(
        key,
        publisher ->
            ProtoBytes.encode(
                CollectNote.newBuilder().setBatchReceipt(publisher.receipt(true)).build()));
  }
}
