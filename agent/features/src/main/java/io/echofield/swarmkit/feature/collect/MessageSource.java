package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import io.echofield.swarmkit.wire.collect.BatchReceipt;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.MessagePosition;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Sends a spool's messages over links, one batch at a time, and repeats each report until it is
 * answered. Times are those of the spool's clock. Not thread-safe.
 */
final class MessageSource implements AutoCloseable {
  /**
   * A batch up to this size travels inside its report, which saves round trips and a file on the
   * base.
   */
  private static final int INLINE_BYTES_MAX = 2_000;

  /** Minimum pause between two batches, unless there is a backlog. */
  private static final long GATHER_MILLIS = 1_000;

  private static final long COSTLY_GATHER_MILLIS = 60_000;
  private static final int SLOW_BATCH_BYTES = 32 * 1_024;

  private final TopicSource source;
  private final MessageSpool spool;
  private final SpoolSummaries summaries;
  private final SourceExchange<OfferedBatch> exchange;

  private Optional<SourceFault> intakeFault = Optional.empty();
  private long nextBatchMillis;
  private long publishedEnd;
  private boolean arrived;

  /** A batch that awaits its receipt; {@code hasMore} if it could not hold all waiting messages. */
  private record OfferedBatch(BatchOffer offer, boolean hasMore) {}

  MessageSource(
      TopicSource source,
      MessageSpool spool,
      PieceTransport transport,
      NoteSender notes,
      RandomGenerator random) {
    this.source = source;
    this.spool = spool;
    this.summaries = new SpoolSummaries(source, spool);
    this.exchange = new SourceExchange<>(source, transport, notes, spool::now, random);
  }

  /**
   * Updates the surroundings.
   *
   * @param contact empty while the base is unreachable
   * @param fault why no new messages come in
   */
  void update(Optional<BaseContact> contact, Optional<SourceFault> fault) {
    if (!contact.equals(exchange.base())) {
      nextBatchMillis = 0;
    }
    exchange.setBase(contact);
    intakeFault = fault;
  }

  /** Returns the first message that the base is not known to have published. */
  private long next() {
    return Math.max(publishedEnd, spool.oldest());
  }

  /** Handles a verified receipt from a link. */
  void onReceipt(Author from, CollectNote note) throws IOException {
    BatchReceipt receipt = note.getBatchReceipt();
    long before = next();
    if (exchange.accept(from, note.getSerial(), receipt.getHold())
        && receipt.getHold() == CollectHold.NOT_HELD) {
      conclude(receipt);
    }
    confirm(receipt);
    arrived |= next() > before;
  }

  void onCarriedReceipt(CollectNote note) throws IOException {
    long before = next();
    confirm(note.getBatchReceipt());
    arrived |= next() > before;
  }

  /** Releases the messages that a receipt of any age covers. */
  private void confirm(BatchReceipt receipt) throws IOException {
    for (MessagePosition position : receipt.getSyncedList()) {
      spool.confirm(position);
    }
    if (exchange.offered().filter(batch -> batch.offer().getEnd() <= spool.oldest()).isPresent()) {
      exchange.end();
    }
  }

  private void conclude(BatchReceipt receipt) {
    Optional<OfferedBatch> answered = exchange.offered();
    exchange.end();
    if (receipt.getPublished() && answered.isPresent()) {
      publishedEnd = answered.get().offer().getEnd();
      nextBatchMillis = answered.get().hasMore() ? 0 : nextBatchMillis;
    } else {
      // The base has forgotten whatever it has not confirmed by now.
      publishedEnd = 0;
    }
  }

  /** Returns whether messages have reached the base since the last call. */
  boolean pollArrival() {
    boolean result = arrived;
    arrived = false;
    return result;
  }

  /** Sends the report that is due, and returns the milliseconds until the next one. */
  long step() throws IOException {
    if (exchange.mayOffer() && !exchange.awaitsReceipt() && next() < spool.end()) {
      if (spool.now() < nextBatchMillis) {
        return nextBatchMillis - spool.now();
      }
      offerNextBatch(exchange.base().orElseThrow());
    }
    SourceReport.Builder report = SourceReport.newBuilder().setSummary(summary());
    exchange.offered().map(OfferedBatch::offer).ifPresent(report::setBatch);
    // Published messages stay in the spool until the base has synced its position.
    long receiptNeededMillis =
        next() > spool.oldest()
            ? exchange.reportedMillis() + MessageSpool.SYNC_MILLIS
            : Long.MAX_VALUE;
    return Math.max(0, exchange.step(report.build(), receiptNeededMillis) - spool.now());
  }

  private void offerNextBatch(BaseContact contact) throws IOException {
    nextBatchMillis = spool.now() + (contact.near() ? GATHER_MILLIS : COSTLY_GATHER_MILLIS);
    MessageBatch batch =
        spool.batch(next(), contact.route().slow() ? SLOW_BATCH_BYTES : SpoolSegment.FULL_BYTES);
    BatchOffer.Builder offer = batch.offer().toBuilder();
    Bytes content = batch.content();
    boolean hasMore = offer.getEnd() < spool.end();
    // Only downloads are checked against the budgets of metered links.
    if (contact.near() && content.size() <= INLINE_BYTES_MAX) {
      offer.setContent(ProtoBytes.proto(content));
      exchange.offer(new OfferedBatch(offer.build(), hasMore));
    } else {
      Manifest manifest = Manifest.of(content.size(), Manifest.readable(content));
      offer
          .getDownloadBuilder()
          .setId(ProtoBytes.proto(manifest.id()))
          .setSize(content.size())
          .setMetered(source.metered());
      exchange.offer(
          new OfferedBatch(offer.build(), hasMore), manifest, Manifest.readable(content));
    }
  }

  SourceSummary summary() throws IOException {
    SourceSummary.Builder summary =
        summaries
            .from(next())
            .setHold(next() < spool.end() ? exchange.hold() : CollectHold.NOT_HELD);
    intakeFault.ifPresent(summary::addFaults);
    return summary.build();
  }

  @Override
  public void close() {
    exchange.end();
  }
}
