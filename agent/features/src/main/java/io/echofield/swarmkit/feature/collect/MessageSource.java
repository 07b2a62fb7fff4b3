package io.echofield.swarmkit.feature.collect;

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
  private static final long REFRESH_MILLIS = 6 * 3_600_000;

  private final TopicSource source;
  private final MessageSpool spool;
  private final SpoolSummaries summaries;
  private final PieceTransport transport;
  private final NoteSender notes;
  private final RandomGenerator random;

  private Optional<BaseContact> base = Optional.empty();
  private boolean near;
  private Optional<SourceFault> intakeFault = Optional.empty();
  private Optional<Exchange> exchange = Optional.empty();
  private Optional<SourceSummary> reported = Optional.empty();
  private CollectHold refusal = CollectHold.NOT_HELD;
  private long reportedMillis;
  private long nextBatchMillis;
  private long publishedEnd;
  private boolean arrived;

  /**
   * A report that awaits its receipt; {@code hasMore} if the batch could not hold all waiting
   * messages.
   */
  private record Exchange(
      long serial,
      Optional<BatchOffer> batch,
      boolean hasMore,
      long startMillis,
      Runnable stopServing) {}

  MessageSource(
      TopicSource source,
      MessageSpool spool,
      PieceTransport transport,
      NoteSender notes,
      RandomGenerator random) {
    this.source = source;
    this.spool = spool;
    this.summaries = new SpoolSummaries(source, spool);
    this.transport = transport;
    this.notes = notes;
    this.random = random;
  }

  /**
   * Updates the surroundings.
   *
   * @param contact empty while the base is unreachable
   * @param isNear whether the whole route is neither metered nor slow
   * @param fault why no new messages come in
   */
  void update(Optional<BaseContact> contact, boolean isNear, Optional<SourceFault> fault) {
    if (!contact.equals(base) || isNear != near) {
      endExchange();
      reported = Optional.empty();
      nextBatchMillis = 0;
    }
    base = contact;
    near = isNear;
    intakeFault = fault;
  }

  /** Returns the first message that the base is not known to have published. */
  private long next() {
    return Math.max(publishedEnd, spool.oldest());
  }

  /** Handles a verified receipt of the base, from a link or a carrier. */
  void onReceipt(CollectNote note) throws IOException {
    BatchReceipt receipt = note.getBatchReceipt();
    long before = next();
    for (MessagePosition position : receipt.getSyncedList()) {
      spool.confirm(position);
    }
    if (exchange.isPresent() && exchange.get().serial() == note.getSerial()) {
      conclude(exchange.get(), receipt);
    } else if (exchange
        .flatMap(Exchange::batch)
        .filter(batch -> batch.getEnd() <= spool.oldest())
        .isPresent()) {
      endExchange();
    }
    arrived |= next() > before;
  }

  private void conclude(Exchange answered, BatchReceipt receipt) {
    if (receipt.getHold() != CollectHold.NOT_HELD) {
      refusal =
          receipt.getHold() == CollectHold.UNRECOGNIZED
              ? CollectHold.NOT_PUBLISHED
              : receipt.getHold();
      return;
    }
    endExchange();
    if (receipt.getPublished() && answered.batch().isPresent()) {
      publishedEnd = answered.batch().get().getEnd();
      nextBatchMillis = answered.hasMore() ? 0 : nextBatchMillis;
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
    if (base.isEmpty()) {
      return Long.MAX_VALUE;
    }
    BaseContact contact = base.get();
    if (spool.now() >= nextReportMillis(contact)) {
      if (exchange.isEmpty()) {
        exchange = Optional.of(begin(contact));
      }
      report(contact, exchange.get());
    }
    return Math.max(0, nextReportMillis(contact) - spool.now());
  }

  private boolean waitsForFreeLink() {
    return !source.metered() && base.filter(contact -> contact.route().metered()).isPresent();
  }

  private boolean hasBatch() {
    return next() < spool.end() && !waitsForFreeLink();
  }

  private long nextReportMillis(BaseContact contact) throws IOException {
    if (exchange.isPresent()) {
      return reportedMillis
          + contact.retryPauseMillis(reportedMillis - exchange.get().startMillis(), refusal);
    } else if (hasBatch()) {
      return nextBatchMillis;
    }
    SourceSummary summary = summary();
    if (reported.isEmpty()
        || summary.getHold() != reported.get().getHold()
        || !SourceFaults.kinds(summary).equals(SourceFaults.kinds(reported.get()))) {
      return reportedMillis;
    }
    return reportedMillis + (next() > spool.oldest() ? MessageSpool.SYNC_MILLIS : REFRESH_MILLIS);
  }

  private Exchange begin(BaseContact contact) throws IOException {
    long serial = random.nextLong() | 1;
    if (!hasBatch()) {
      return new Exchange(serial, Optional.empty(), false, spool.now(), () -> {});
    }
    nextBatchMillis = spool.now() + (near ? GATHER_MILLIS : COSTLY_GATHER_MILLIS);
    MessageBatch batch =
        spool.batch(next(), contact.route().slow() ? SLOW_BATCH_BYTES : SpoolSegment.FULL_BYTES);
    BatchOffer.Builder offer = batch.offer().toBuilder();
    Bytes content = batch.content();
    Runnable stopServing = () -> {};
    // Only downloads are checked against the budgets of metered links.
    if (near && content.size() <= INLINE_BYTES_MAX) {
      offer.setContent(ProtoBytes.proto(content));
    } else {
      Manifest manifest = Manifest.of(content.size(), Manifest.readable(content));
      offer
          .getDownloadBuilder()
          .setId(ProtoBytes.proto(manifest.id()))
          .setSize(content.size())
          .setMetered(source.metered());
      stopServing = transport.serve(contact.author(), manifest, Manifest.readable(content));
    }
    return new Exchange(
        serial, Optional.of(offer.build()), offer.getEnd() < spool.end(), spool.now(), stopServing);
  }

  private void report(BaseContact contact, Exchange current) throws IOException {
    reported = Optional.of(summary());
    reportedMillis = spool.now();
    SourceReport.Builder report = SourceReport.newBuilder().setSummary(reported.get());
    current.batch().ifPresent(report::setBatch);
    notes.send(
        contact.author(),
        CollectNote.newBuilder()
            .setSource(source.name())
            .setSerial(current.serial())
            .setReport(report)
            .build());
  }

  SourceSummary summary() throws IOException {
    SourceSummary.Builder summary = summaries.from(next()).setHold(hold());
    intakeFault.ifPresent(summary::addFaults);
    return summary.build();
  }

  private CollectHold hold() {
    if (next() == spool.end()) {
      return CollectHold.NOT_HELD;
    } else if (base.isEmpty()) {
      return CollectHold.NO_ROUTE;
    } else if (waitsForFreeLink()) {
      return CollectHold.METERED;
    }
    boolean silent =
        exchange
            .filter(one -> spool.now() - one.startMillis() > base.get().answerMillisMax())
            .isPresent();
    return refusal == CollectHold.NOT_HELD && silent ? CollectHold.NO_ANSWER : refusal;
  }

  private void endExchange() {
    exchange.ifPresent(one -> one.stopServing().run());
    exchange = Optional.empty();
    refusal = CollectHold.NOT_HELD;
  }

  @Override
  public void close() {
    endExchange();
  }
}
