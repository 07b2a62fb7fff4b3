package io.echofield.swarmkit.feature.collect.messages.station;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.NoteSender;
import io.echofield.swarmkit.data.delivery.Rooms;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.delivery.station.BaseContact;
import io.echofield.swarmkit.data.delivery.station.Source;
import io.echofield.swarmkit.data.delivery.station.SourceExchange;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.collect.messages.MessageBatch;
import io.echofield.swarmkit.feature.collect.setting.TopicSetting;
import io.echofield.swarmkit.wire.collect.BatchOffer;
import io.echofield.swarmkit.wire.collect.BatchReceipt;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.MessagePosition;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Offers the messages of a {@link MessageSpool} to links and carriers, in batches. The range of a
 * parcel is that of its messages' numbers. Times are those of the spool's clock.
 */
final class MessageSource implements Source, AutoCloseable {
  /**
   * A batch up to this size travels inside its report, which saves round trips and a file on the
   * base.
   */
  private static final int INLINE_BYTES_MAX = 2_000;

  /** Minimum pause between two batches, unless there is a backlog. */
  private static final long GATHER_MILLIS = 1_000;

  private static final long COSTLY_GATHER_MILLIS = 60_000;

  /** Pause between two requests for a receipt over a costly route, while the base cannot sign. */
  private static final long COSTLY_RETRY_MILLIS = 600_000;

  private static final int SLOW_BATCH_BYTES = 32 * 1_024;

  private final TopicSetting source;
  private final MessageSpool spool;
  private final SpoolSummaries summaries;
  private final SourceExchange<OfferedBatch> exchange;

  private Optional<SourceFault> intakeFault = Optional.empty();
  private String interruption = "";
  private long nextBatchMillis;
  private long publishedEnd;
  private boolean arrived;

  /** Why the base takes messages but does not sign for them. */
  private CollectHold baseHold = CollectHold.NOT_HELD;

  /** A batch that awaits its receipt; {@code hasMore} if it could not hold all waiting messages. */
  private record OfferedBatch(BatchOffer offer, boolean hasMore) {}

  MessageSource(
      TopicSetting source,
      MessageSpool spool,
      PieceTransport transport,
      NoteSender notes,
      RandomGenerator random) {
    this.source = source;
    this.spool = spool;
    this.summaries = new SpoolSummaries(source, spool);
    this.exchange = new SourceExchange<>(source, transport, notes, spool::now, spool, random);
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

  /** Sets why the source is not subscribed; empty if it is. */
  void setInterruption(Optional<String> reason) {
    interruption = SourceFaults.printable(reason.orElse(""));
  }

  /** Withdraws the offered batch, so that the next one has the corrected times. */
  void onClockSet() {
    exchange.restart();
  }

  /** Returns the first message that the base is not known to have published. */
  private long next() {
    return Math.max(publishedEnd, spool.oldest());
  }

  @Override
  public void onReceipt(Author from, CollectNote note) throws IOException {
    BatchReceipt receipt = note.getBatchReceipt();
    long before = next();
    if (exchange.accept(from, note.getSerial(), receipt.getHold())
        && receipt.getHold() == CollectHold.NOT_HELD) {
      conclude(receipt);
    }
    confirm(receipt);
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
    if (receipt.getCannotPublish()) {
      baseHold = CollectHold.NOT_PUBLISHED;
    } else {
      baseHold = receipt.getCannotStore() ? CollectHold.RECEIVER_FAILED : CollectHold.NOT_HELD;
    }
    if (receipt.getPublished() && answered.isPresent()) {
      publishedEnd = answered.get().offer().getEnd();
      nextBatchMillis = answered.get().hasMore() ? 0 : nextBatchMillis;
    } else if (answered.isPresent() || !baseCannotSign()) {
      // The base has forgotten whatever it has not confirmed by now.
      publishedEnd = 0;
    }
  }

  private boolean baseCannotSign() {
    return baseHold != CollectHold.NOT_HELD;
  }

  @Override
  public boolean pollArrival() {
    boolean result = arrived;
    arrived = false;
    return result;
  }

  @Override
  public long step() throws IOException {
    return Math.min(report(), spool.syncIfDue());
  }

  /** Sends the report that is due, and returns the milliseconds until the next one. */
  private long report() throws IOException {
    if (exchange.mayOffer() && !exchange.awaitsReceipt() && next() < spool.end()) {
      if (spool.now() < nextBatchMillis) {
        return nextBatchMillis - spool.now();
      }
      offerNextBatch(exchange.base().orElseThrow());
    }
    SourceReport.Builder report = SourceReport.newBuilder().setSummary(summary());
    exchange.offered().map(OfferedBatch::offer).ifPresent(report::setBatch);
    long pauseMillis =
        baseCannotSign() && exchange.base().filter(BaseContact::near).isEmpty()
            ? COSTLY_RETRY_MILLIS
            : MessageBatch.SYNC_MILLIS;
    // Published messages stay in the spool until the base has synced its position.
    long receiptNeededMillis =
        next() > spool.oldest() ? exchange.reportedMillis() + pauseMillis : Long.MAX_VALUE;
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

  @Override
  public SourceSummary summary() throws IOException {
    long first = baseCannotSign() ? spool.oldest() : next();
    CollectHold hold = exchange.hold() == CollectHold.NOT_HELD ? baseHold : exchange.hold();
    SourceSummary.Builder summary =
        summaries.from(first).setHold(first < spool.end() ? hold : CollectHold.NOT_HELD);
    intakeFault.ifPresent(summary::addFaults);
    summary.getMessagesBuilder().setNotSubscribed(interruption);
    return summary.build();
  }

  @Override
  public long revision() {
    return Objects.hash(spool.end(), spool.droppedCount(), interruption.isEmpty());
  }

  @Override
  public CollectNote carriedReport(Author base) throws IOException {
    SourceSummary.Builder summary = summary().toBuilder();
    spool.secondsLeft().ifPresent(seconds -> summary.setRoom(Rooms.ofSpool(seconds)));
    SourceReport report =
        SourceReport.newBuilder()
            .setSummary(summary)
            .setAwaitsReceipt(spool.oldest() < spool.end())
            .build();
    return CollectNote.newBuilder().setReport(exchange.orderForCarrier(report)).build();
  }

  @Override
  public Range unconfirmed(Author base) {
    return new Range(spool.oldest(), spool.end());
  }

  @Override
  public Optional<Shipment.Packed> pack(Author base, long start, int bytesMax) throws IOException {
    long first = Math.max(start, spool.oldest());
    if (first >= spool.end()) {
      return Optional.empty();
    }
    // A carrier knows ranges only by their numbers, so a power cut must not free them.
    spool.sync();
    MessageBatch batch = spool.batch(first, bytesMax);
    return Optional.of(
        Shipment.Packed.of(
            first, batch.offer().getEnd(), ProtoBytes.encode(batch.offer()), batch.content()));
  }

  /**
   * A parcel with dropped messages stays, because it is their only copy. So does one of an earlier
   * stream: after a restore, the confirmed numbers may be those of other messages.
   */
  @Override
  public boolean isObsolete(Parcel parcel) {
    return parcel.end() <= spool.state().getConfirmed()
        && MessageBatch.offerOf(parcel)
            .filter(offer -> offer.getStream() != spool.stream())
            .isEmpty();
  }

  @Override
  public boolean onCarriedReceipt(Author base, CollectNote note) throws IOException {
    long before = next();
    confirm(note.getBatchReceipt());
    arrived |= next() > before;
    return true;
  }

  @Override
  public void close() {
    exchange.end();
  }
}
