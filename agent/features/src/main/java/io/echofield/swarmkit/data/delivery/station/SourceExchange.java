package io.echofield.swarmkit.data.delivery.station;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.delivery.NoteSender;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.delivery.SourceOptions;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.ReportOrder;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * A source's side of the exchange over links. It sends one report at a time, serves the data that
 * the report offers, and repeats it until a receipt answers it. Not thread-safe.
 *
 * @param <T> what the source remembers about an offer
 */
public final class SourceExchange<T> {
  /** Interval at which a changing backlog is reported. */
  private static final long REFRESH_MILLIS = 300_000;

  /** Interval at which an idle source checks the sink's position. */
  private static final long IDLE_REPORT_MILLIS = 6 * 3_600_000;

  // Intervals at which a growing loss, or a new reason for an interruption, is reported.
  private static final long LOSS_MILLIS = 5_000;
  private static final long COSTLY_LOSS_MILLIS = 3_600_000;

  private final SourceOptions source;
  private final PieceTransport transport;
  private final NoteSender notes;
  private final LongSupplier clock;
  private final ReportCounter counter;

  private Optional<BaseContact> base = Optional.empty();
  private Optional<OpenReport> pending = Optional.empty();
  private SourceSummary reported = SourceSummary.getDefaultInstance();
  private long reportedMillis;
  private boolean hasNews;
  private long lastSerial;
  private long reportedSerial;

  /** The order that the base is known to have from a report over a link. */
  private Optional<ReportOrder> answeredOrder = Optional.empty();

  /** Whether an earlier report may have reached the base after the latest one. */
  private boolean mayBeOvertaken;

  /** Until then, a report of the previous run may follow, which the base cannot recognise. */
  private OptionalLong formerRunEndMillis;

  /** A report that awaits its receipt. */
  private final class OpenReport {
    /** Never 0, which is the serial of a note without one. */
    private final long serial = nextSerial();

    private final long startMillis = clock.getAsLong();
    private final Optional<T> offer;
    private final Optional<ReportOrder> firstOrder = counter.forLink();
    private Runnable stopServing = () -> {};

    // Also written by the thread that serves the data.
    private volatile long progressMillis = startMillis;
    private volatile long readBytes;
    private volatile CollectHold hold = CollectHold.NOT_HELD;

    OpenReport(Optional<T> offer) {
      this.offer = offer;
    }

    /** Bytes that are read again, as for a piece that is refused each time, are no progress. */
    void onRead(long end) {
      if (end > readBytes) {
        readBytes = end;
        progressMillis = clock.getAsLong();
        hold = CollectHold.NOT_HELD;
      }
    }
  }

  /** All times are those of {@code clock}, which must be thread-safe. */
  public SourceExchange(
      SourceOptions source,
      PieceTransport transport,
      NoteSender notes,
      LongSupplier clock,
      ReportRuns runs,
      RandomGenerator random) {
    this.source = source;
    this.transport = transport;
    this.notes = notes;
    this.clock = clock;
    this.counter = new ReportCounter(runs, random);
    this.lastSerial = random.nextLong() | 1;
    // The clock sums the time of all runs, so at 0 there has been none before.
    this.formerRunEndMillis = clock.getAsLong() == 0 ? OptionalLong.of(0) : OptionalLong.empty();
  }

  /** Serials rise from a random start, so that the base can tell a delayed report. */
  private long nextSerial() {
    lastSerial += 2;
    return lastSerial;
  }

  /** Returns the base; empty while it is unreachable. */
  public Optional<BaseContact> base() {
    return base;
  }

  public void setBase(Optional<BaseContact> contact) {
    if (!contact.equals(base)) {
      restart();
      answeredOrder = Optional.empty();
    }
    base = contact;
  }

  /** Returns a report with its order among all others, also those over links. */
  public SourceReport orderForCarrier(SourceReport report) throws IOException {
    // If the link still works, the base would otherwise show the carrier's report for hours.
    hasNews |= base.filter(BaseContact::near).isPresent();
    return report.toBuilder().setOrder(counter.forCarrier(report)).build();
  }

  /** Whether the base is reachable by a route that the source's data may use. */
  public boolean mayOffer() {
    return base.filter(contact -> source.metered() || !contact.route().metered()).isPresent();
  }

  /** Begins an exchange whose data travels inside the report. The next step sends it. */
  public void offer(T offer) {
    restart();
    pending = Optional.of(new OpenReport(Optional.of(offer)));
  }

  /** Begins an exchange whose data the base downloads. Another thread reads {@code content}. */
  public void offer(T offer, Manifest manifest, Manifest.Content content) {
    offer(offer);
    OpenReport served = pending.orElseThrow();
    served.stopServing =
        transport.serve(
            base.orElseThrow().author(),
            manifest,
            (offset, length) -> {
              served.onRead(offset + length);
              return content.read(offset, length);
            });
  }

  public boolean awaitsReceipt() {
    return pending.isPresent();
  }

  /** Returns the offer that awaits its receipt. */
  public Optional<T> offered() {
    return pending.flatMap(open -> open.offer);
  }

  /** Returns how long ago the open exchange began. */
  public long ageMillis() {
    return clock.getAsLong() - pending.orElseThrow().startMillis;
  }

  /** Returns the summary in the latest report. */
  public SourceSummary reported() {
    return reported;
  }

  public long reportedMillis() {
    return reportedMillis;
  }

  /**
   * Returns whether a receipt answers the latest report, and if so records its hold. The report is
   * repeated until the source calls {@link #end}.
   */
  public boolean accept(Author from, long serial, CollectHold hold) {
    Optional<OpenReport> answered =
        pending.filter(open -> open.serial == serial && base.orElseThrow().author().equals(from));
    answered.ifPresent(open -> open.hold = source.kind().known(hold));
    answered.ifPresent(open -> answeredOrder = open.firstOrder);
    mayBeOvertaken |= serial != reportedSerial;
    return answered.isPresent();
  }

  /**
   * Sends a report if one is due, and returns the time of the next one.
   *
   * @param report the source's present state, with the open offer
   * @param receiptNeededMillis when the source needs a new receipt even if nothing has changed
   */
  public long step(SourceReport report, long receiptNeededMillis) {
    if (base.isEmpty()) {
      return Long.MAX_VALUE;
    }
    long due =
        pending.isPresent()
            ? repeatMillis(pending.get())
            : Math.min(receiptNeededMillis, refreshMillis(report.getSummary()));
    if (!hasNews && clock.getAsLong() < due) {
      return due;
    }
    formerRunEndMillis =
        OptionalLong.of(formerRunEndMillis.orElse(clock.getAsLong() + REFRESH_MILLIS));
    // A receipt does not say which repetition it answers.
    mayBeOvertaken =
        clock.getAsLong() < formerRunEndMillis.getAsLong()
            || (pending.filter(earlier -> earlier.serial == reportedSerial).isPresent()
                && (mayBeOvertaken || !report.getSummary().equals(reported)));
    OpenReport open = pending.orElseGet(() -> new OpenReport(Optional.empty()));
    pending = Optional.of(open);
    reported = report.getSummary();
    reportedMillis = clock.getAsLong();
    reportedSerial = open.serial;
    hasNews = false;

    SourceReport.Builder ordered = report.toBuilder();
    Optional<ReportOrder> order = counter.forLink();
    if (!order.equals(answeredOrder)) {
      order.ifPresent(ordered::setLinkOrder);
    }
    notes.send(
        base.get().author(),
        CollectNote.newBuilder()
            .setSource(source.name())
            .setSerial(open.serial)
            .setReport(ordered)
            .build());
    return repeatMillis(open);
  }

  private long repeatMillis(OpenReport open) {
    long progress = open.progressMillis;
    long retry =
        Math.max(reportedMillis, progress)
            + base.orElseThrow().retryPauseMillis(reportedMillis - progress, open.hold);
    return progress > reportedMillis ? Math.min(retry, reportedMillis + REFRESH_MILLIS) : retry;
  }

  private long refreshMillis(SourceSummary summary) {
    if (summary.getHold() != reported.getHold()
        || summary.getLossesCount() != reported.getLossesCount()
        || summary.getMessages().getTooLargeTopic().isEmpty()
            != reported.getMessages().getTooLargeTopic().isEmpty()
        || !SourceFaults.kinds(summary).equals(SourceFaults.kinds(reported))) {
      return reportedMillis;
    }
    String interruption = summary.getMessages().getNotSubscribed();
    // On a costly route, the beginning of an interruption waits until it is a fault.
    if (!interruption.equals(reported.getMessages().getNotSubscribed())
        && (interruption.isEmpty() || !base.orElseThrow().isCostly())) {
      return reportedMillis + (interruption.isEmpty() ? 0 : LOSS_MILLIS);
    }
    if (!summary.getLossesList().equals(reported.getLossesList())) {
      return reportedMillis + (base.orElseThrow().isCostly() ? COSTLY_LOSS_MILLIS : LOSS_MILLIS);
    }
    boolean stale =
        mayBeOvertaken
            || summary.getWaitingFiles() != reported.getWaitingFiles()
            || summary.getMessages().getDropped() != reported.getMessages().getDropped();
    return reportedMillis
        + (stale && !base.orElseThrow().isCostly() ? REFRESH_MILLIS : IDLE_REPORT_MILLIS);
  }

  /** Returns what keeps waiting data from moving. */
  public CollectHold hold() {
    if (!mayOffer()) {
      return base.isEmpty() ? CollectHold.NO_ROUTE : CollectHold.METERED;
    }
    CollectHold hold = pending.map(open -> open.hold).orElse(CollectHold.NOT_HELD);
    long silentMillis = pending.map(open -> clock.getAsLong() - open.progressMillis).orElse(0L);
    return hold == CollectHold.NOT_HELD && silentMillis > base.orElseThrow().answerMillisMax()
        ? CollectHold.NO_ANSWER
        : hold;
  }

  /** Reports again with a new serial, because answers to the earlier reports do not apply. */
  public void restart() {
    end();
    hasNews = true;
  }

  /** Stops repeating the report and serving its data. */
  public void end() {
    pending.ifPresent(open -> open.stopServing.run());
    pending = Optional.empty();
  }
}
