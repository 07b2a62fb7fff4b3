package io.echofield.swarmkit.feature.collect.messages.base;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.feature.collect.messages.MessageBatch;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import io.echofield.swarmkit.wire.collect.BatchReceipt;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Passes the batches of one source to the broker and to the rows, and signs for what both have. A
 * base may lack either. If one fails, the other still gets the messages. Not thread-safe.
 */
final class BatchReceiver {
  private final SourceKey key;
  private final BatchPublisher publisher;
  private final boolean publishes;
  private final Optional<RowQueue> rows;
  private final SourceRegistry registry;
  private final LongSupplier clock;
  private long offeredStream;

  BatchReceiver(
      SourceKey key,
      BatchPublisher publisher,
      boolean hasBroker,
      Optional<RowQueue> rows,
      SourceRegistry registry,
      LongSupplier clock) {
    this.key = key;
    this.publisher = publisher;
    this.publishes = hasBroker || rows.isEmpty();
    this.rows = rows;
    this.registry = registry;
    this.clock = clock;
  }

  /** Whether the content of a link's offer is needed. */
  boolean wants(BatchOffer offer) throws IOException {
    return (publishes && publisher.consider(offer))
        || (store(offer, Optional.empty(), Optional.empty())
                .filter(index -> index.isContinuedBy(offer) && !index.hasRows(offer))
                .isPresent()
            && canStore());
  }

  /** Takes a batch from a link, and returns the receipt. Its content is empty if not wanted. */
  BatchReceipt.Builder take(BatchOffer offer, Optional<Bytes> content) throws IOException {
    boolean isNew =
        publishes
            && content.isPresent()
            && publisher.publish(new MessageBatch(offer, content.get()));
    boolean passed = !awaitsBroker(offer);
    enqueue(offer, content, Optional.empty());
    if (!passed && isBrokerDown()) {
      return takeWithoutBroker(offer);
    }
    BatchReceipt.Builder receipt = BatchReceipt.newBuilder();
    if (rows.isEmpty()) {
      receipt = publisher.receipt(offer.hasDownload());
    } else if (offer.hasDownload()
        || !passed
        || !canStore()
        || clock.getAsLong() >= rows.get().dueMillis()) {
      Optional<RowIndex> index = rows.get().flush();
      receipt = receipt(index);
      // A declined batch makes the source begin again with its oldest message.
      passed &=
          canStore() ? index.orElseThrow().endOf(offer.getStream()) >= offer.getEnd() : publishes;
    }
    if (passed) {
      registry.recordPublished(
          key, canStore() ? offer.getEnd() : 0, isNew || (!publishes && content.isPresent()));
    }
    return receipt
        .setPublished(passed)
        .setHold(publishes || canStore() ? CollectHold.NOT_HELD : CollectHold.RECEIVER_FAILED);
  }

  /** Lets the source continue if the rows take its batch. It offers all again for the broker. */
  private BatchReceipt.Builder takeWithoutBroker(BatchOffer offer) throws IOException {
    RowQueue queue = rows.orElseThrow();
    boolean gathers = !offer.hasDownload() && clock.getAsLong() < queue.dueMillis();
    boolean taken =
        (gathers || queue.flush().filter(index -> index.hasRows(offer)).isPresent()) && canStore();
    return BatchReceipt.newBuilder()
        .setPublished(taken)
        .setCannotPublish(true)
        .setHold(taken ? CollectHold.NOT_HELD : CollectHold.NOT_PUBLISHED);
  }

  /** Also records the reason. */
  private boolean isBrokerDown() throws IOException {
    Optional<String> failure = publisher.failure();
    failure.ifPresent(reason -> registry.recordHold(key, CollectHold.NOT_PUBLISHED, reason));
    return failure.isPresent();
  }

  /** Whether a carrier must keep a stored batch until the broker is back. */
  private boolean staysForBroker(Parcel parcel, BatchOffer offer) throws IOException {
    boolean down = isBrokerDown();
    if (publishes && isOrphan(parcel, offer)) {
      return !publisher.hasPublishedOrphan(offer);
    }
    return awaitsBroker(offer) && (!publisher.isBehindGap(offer) || down);
  }

  Cargo.Need need(Parcel parcel, BatchOffer offer) throws IOException {
    if (publishes
        && !isBrokerDown()
        && (isOrphan(parcel, offer)
            ? publisher.considerOrphan(offer)
            : publisher.consider(offer))) {
      return Cargo.Need.NOW;
    } else if (settle(parcel, offer, Optional.empty())) {
      return staysForBroker(parcel, offer) ? Cargo.Need.KEEP : Cargo.Need.NEVER;
    }
    return rows.isPresent() && canStore() ? Cargo.Need.NOW : Cargo.Need.KEEP;
  }

  /** Takes a batch from a carrier, and returns whether that may delete it. */
  boolean unload(Parcel parcel, MessageBatch batch) throws IOException {
    if (publishes && !isOrphan(parcel, batch.offer())) {
      publisher.publish(batch);
    } else if (publishes && publisher.considerOrphan(batch.offer())) {
      publisher.publishOrphan(batch);
    }
    publisher.sync();
    return settle(parcel, batch.offer(), Optional.of(batch.content()))
        && !staysForBroker(parcel, batch.offer());
  }

  /** Stores a carried batch, and returns whether the rows no longer need the carrier's copy. */
  private boolean settle(Parcel parcel, BatchOffer offer, Optional<Bytes> content) {

    Optional<RowIndex> index = store(offer, content, Optional.of(parcel));
    boolean passed =
        rows.isEmpty()
            ? !awaitsBroker(offer)
            : index.filter(known -> known.endOf(offer.getStream()) >= offer.getEnd()).isPresent();

    boolean done =
        rows.isEmpty()
            ? passed || isOrphan(parcel, offer)
            : index
                .filter(known -> known.hasRows(offer) || known.hasRows(intactPart(offer, content)))
                .isPresent();
    if (passed || content.isPresent()) {
      registry.recordPublished(key, passed ? offer.getEnd() : 0, content.isPresent());
    }
    return done;
  }

  /** The batch of a damaged spool has fewer messages than numbers. */
  private static BatchOffer intactPart(BatchOffer offer, Optional<Bytes> content) {
    return content
        .flatMap(bytes -> new MessageBatch(offer, bytes).messages())
        .map(messages -> offer.toBuilder().setEnd(offer.getFirst() + messages.size()).build())
        .orElse(offer);
  }

  /**
   * Whether a batch is published even out of turn. Without rows, one behind a gap waits on its
   * carrier until the source reports that it cannot fill the gap.
   */
  private boolean isOrphan(Parcel parcel, BatchOffer offer) {
    SourceSummary summary = registry.get(key).getSummary();
    long end = summary.getMessages().getEnd();
    return parcel.orphaned()
        || (rows.isEmpty()
            && publisher.isBehindGap(offer)
            && end > 0
            && (end < offer.getFirst() || end - summary.getWaitingFiles() >= offer.getFirst()));
  }

  private boolean awaitsBroker(BatchOffer offer) {
    return publishes && !publisher.hasPublished(offer);
  }

  private boolean canStore() {
    return rows.map(RowQueue::canStore).orElse(true);
  }

  private void enqueue(BatchOffer offer, Optional<Bytes> content, Optional<Parcel> parcel) {
    offeredStream = offer.getStream();
    rows.ifPresent(
        queue -> queue.add(new OfferedRows(offer, content, parcel, awaitsBroker(offer))));
  }

  private Optional<RowIndex> store(
      BatchOffer offer, Optional<Bytes> content, Optional<Parcel> parcel) {
    enqueue(offer, content, parcel);
    return rows.flatMap(RowQueue::flush);
  }

  /** Syncs all that has arrived, and returns the receipt for it. */
  BatchReceipt.Builder receipt() throws IOException {
    return rows.isEmpty()
        ? publisher.receipt(true)
        : receipt(rows.get().flush()).setCannotPublish(isBrokerDown());
  }

  private BatchReceipt.Builder receipt(Optional<RowIndex> index) throws IOException {
    if (canStore()) {
      publisher.sync();
    }
    return BatchReceipt.newBuilder()
        .addAllSynced(index.map(known -> known.positions(offeredStream)).orElse(List.of()))
        .setCannotStore(!canStore());
  }
}
