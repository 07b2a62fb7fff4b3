package io.echofield.swarmkit.data.delivery.base;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.ReportOrders;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.CarriedContact;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSourceOrBuilder;
import io.echofield.swarmkit.wire.collect.KnownSources;
import io.echofield.swarmkit.wire.collect.ReportOrder;
import io.echofield.swarmkit.wire.collect.Retraction;
import io.echofield.swarmkit.wire.collect.RowStatus;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import io.echofield.swarmkit.wire.collect.Unreturned;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The last reported state of each source, which the receiver shows, and needs to send receipts by
 * carriers. Thread-safe.
 */
public final class SourceRegistry {
  /** Maximum number of sources of one station, including those that it has not retired yet. */
  private static final int SOURCES_PER_STATION_MAX = 4 * SourceKey.PER_STATION_MAX;

  /** A carried report that seems older was dated by a wrong clock. */
  private static final long JOURNEY_MILLIS_MAX = TimeUnit.DAYS.toMillis(90);

  private final LongSupplier wallClock;

  @GuardedBy("this")
  private final SortedMap<SourceKey, KnownSource> sourceByKey =
      new TreeMap<>(Comparator.comparing(SourceKey::station).thenComparing(SourceKey::source));

  private volatile Runnable changeListener = () -> {};

  private volatile Runnable saver = () -> {};
  private final AtomicBoolean hasUrgentChange = new AtomicBoolean();

  /** How a carried report compares with the recorded one. */
  enum Recency {
    LATEST,
    /** It seems older, but is recorded, because only a clock says so. */
    OUTDATED,
    IGNORED
  }

  public SourceRegistry(KnownSources saved, LongSupplier wallClock) {
    this.wallClock = wallClock;
    saved.getSourcesList().forEach(this::put);
    hasUrgentChange.set(false);
  }

  /** Sets who is told of each change. It must not block. */
  void setChangeListener(Runnable listener) {
    changeListener = listener;
  }

  /** Sets what writes the registry to disk before an answer that depends on it. It may block. */
  public void setSaver(Runnable blockingSaver) {
    saver = blockingSaver;
  }

  /**
   * Saves a change that no source may repeat for weeks: of losses, of the hold OUT_OF_STEP, or one
   * that a carrier has brought.
   */
  void saveIfUrgent() {
    if (hasUrgentChange.getAndSet(false)) {
      saver.run();
    }
  }

  /** Returns what is known of a source; only its names if it has not reported. */
  public synchronized KnownSource get(SourceKey key) {
    return edit(key).build();
  }

  public synchronized List<KnownSource> all() {
    return List.copyOf(sourceByKey.values());
  }

  /**
   * Records a report, and returns false if the station has too many sources.
   *
   * @param isFresh false if the report seems late or repeated
   */
  synchronized boolean recordReport(SourceKey key, SourceReport report, boolean isFresh) {
    if (!hasRoomFor(key)) {
      return false;
    }
    KnownSource.Builder known =
        edit(key)
            .clearCarried()
            .clearRetired()
            .clearAtRemoval()
            .clearLacking()
            .setSummary(ReportedSummaries.sanitised(report.getSummary()))
            .setReported(wallClock.getAsLong());
    ReportOrder order = report.hasOrder() ? report.getOrder() : report.getLinkOrder();
    // A link can be slower than a carrier. Its lower count then shows no restore.
    boolean isOvertaken = ReportOrders.precedes(order, known.getOrder());
    if (order.getRunsCount() > 0 && !isOvertaken) {
      known.setOrder(order);
    }
    followLosses(known, get(key), report, isFresh && !isOvertaken);
    put((known.getHold() == CollectHold.OUT_OF_STEP ? known.clearHold() : known).build());
    return true;
  }

  private static void followLosses(
      KnownSource.Builder known, KnownSource before, SourceReport report, boolean isFresh) {
    FoundFiles.follow(known, before.getSummary());
    FoundFiles.setListed(known, report.getLostHashesList());
    ToldLosses.follow(known, before, isFresh);
    ReportedSummaries.followDrops(known, before);
  }

  /**
   * Keeps only what a source that its station has removed has lost or dropped, and its rows to
   * watch.
   *
   * @param lacking see {@link Sink#findLacking}
   */
  synchronized void retire(SourceKey key, SourceReport last, Optional<FileLoss> lacking) {
    KnownSource before = get(key);
    SourceSummary.Builder summary = ReportedSummaries.ofRetired(last, before);
    KnownSource.Builder known =
        edit(key).clearCarried().clearHold().clearHoldDetail().clearLacking().clearAtRemoval();
    if (!before.getRetired() || ReportedSummaries.isOfRemovedStation(before)) {
      known.setReported(wallClock.getAsLong());
    }
    lacking.map(ReportedSummaries::bounded).ifPresent(known::setLacking);
    followLosses(known.setSummary(summary), before, last, /* isFresh= */ true);
    if ((summary.hasMessages() || hasLosses(known)) && hasRoomFor(key)) {
      put(known.setRetired(true).build());
    } else {
      remove(key);
    }
  }

  /**
   * If the station has too many sources, first forgets the retired one that reported longest ago,
   * if possible one without a loss.
   */
  private synchronized boolean hasRoomFor(SourceKey key) {
    Collection<KnownSource> others =
        sourceByKey
            .subMap(new SourceKey(key.station(), ""), new SourceKey(key.station(), "~"))
            .values();
    if (!sourceByKey.containsKey(key) && others.size() >= SOURCES_PER_STATION_MAX) {
      others.stream()
          .filter(KnownSource::getRetired)
          .min(
              Comparator.<KnownSource, Boolean>comparing(SourceRegistry::hasLosses)
                  .thenComparingLong(KnownSource::getReported))
          .ifPresent(others::remove);
    }
    return sourceByKey.containsKey(key) || others.size() < SOURCES_PER_STATION_MAX;
  }

  private static boolean hasLosses(KnownSourceOrBuilder known) {
    return !ToldLosses.of(known).isEmpty()
        || known.getRows().getLossesCount() > 0
        || known.getSummary().getMessages().getDropped()
                + known.getForgottenDrops()
                + known.getRefusedMessages()
            > 0;
  }

  /**
   * Whether a carried report is older than the recorded one. If their source has not ordered them,
   * the clocks decide, which may be wrong.
   */
  private boolean isOutdated(SourceKey key, Parcel parcel, SourceReport report) {
    ReportOrder recorded = get(key).getOrder();
    return ReportOrders.precedes(report.getOrder(), recorded)
        || (!ReportOrders.precedes(recorded, report.getOrder())
            && hasPlausibleTime(parcel)
            && parcel.loadedMillis() < get(key).getReported());
  }

  /** Whether a source was added again after a carrier got the report of its removal. */
  synchronized boolean hasRunSince(SourceKey key, Parcel parcel, SourceReport last) {
    return !get(key).getRetired() && isOutdated(key, parcel, last);
  }

  private boolean hasPlausibleTime(Parcel report) {
    long age = wallClock.getAsLong() - report.loadedMillis();
    return 0 < age && age < JOURNEY_MILLIS_MAX;
  }

  /**
   * Like {@link #recordReport}, with the time at which the carrier got the report. An outdated one
   * takes back neither a loss nor the hold OUT_OF_STEP.
   */
  synchronized Recency recordCarriedReport(SourceKey key, Parcel parcel, CollectNote note) {
    SourceReport.Builder report = note.getReport().toBuilder();
    KnownSource before = get(key);
    ReportOrder newest = before.getOrder();
    boolean outdated = isOutdated(key, parcel, note.getReport());
    if (ReportOrders.precedes(report.getOrder(), newest)) {
      return Recency.IGNORED;
    } else if (outdated) {
      report.getSummaryBuilder().addAllLosses(before.getSummary().getLossesList());
      Retraction applied = before.getSummary().getRetraction();
      if (ToldLosses.isNew(report.getSummary().getRetraction(), applied)) {
        // The report only seems outdated. Its retraction is left to the next one.
        report.getSummaryBuilder().setRetraction(applied);
      }
      if (report.getLostHashesCount() < before.getLostHashesCount()) {
        report.clearLostHashes().addAllLostHashes(before.getLostHashesList());
      }
    }
    ReportedSummaries.keepDrops(report.getSummaryBuilder(), before.getSummary(), outdated);
    boolean isRepeated = report.hasOrder() && report.getOrder().equals(newest);
    if (!recordReport(key, report.build(), !outdated && !isRepeated)) {
      return Recency.IGNORED;
    }
    if (outdated && ReportedSummaries.isOutOfStep(before)) {
      recordOutOfStep(key);
    }
    KnownSource.Builder known = edit(key);
    if (hasPlausibleTime(parcel)) {
      known.setReported(parcel.loadedMillis());
    }
    if (ReportOrders.diverge(newest, report.getOrder())) {
      known.setForgetful(true);
    }
    if (!outdated && !report.hasOrder()) {
      known.clearOrder(); // The station has gone back to 0.3.0.
    }
    put(
        known
            .setCarried(
                CarriedContact.newBuilder()
                    .setStation(ProtoBytes.proto(parcel.origin().bytes()))
                    .setSerial(note.getSerial())
                    .setAwaitsReceipt(report.getAwaitsReceipt())
                    .setCounted(report.getConfirmed().getNumber()))
            .build());
    return outdated ? Recency.OUTDATED : Recency.LATEST;
  }

  /**
   * Records that carriers shall take a receipt to a source. Returns false if the station has too
   * many sources.
   */
  @CanIgnoreReturnValue
  synchronized boolean oweReceipt(SourceKey key, Author station) {
    if (!hasRoomFor(key)) {
      return false;
    }
    KnownSource.Builder known = edit(key);
    if (known.hasSummary() && !known.hasCarried()) {
      known.getCarriedBuilder().setDataOnly(true);
    }
    known.getCarriedBuilder().setStation(ProtoBytes.proto(station.bytes())).setAwaitsReceipt(true);
    put(known.build());
    return true;
  }

  /** Takes a piece off the backlog that the source reported before the carrier left. */
  public synchronized void recordCarriedPiece(
      SourceKey key, long number, Consumer<SourceSummary.Builder> subtraction) {
    KnownSource.Builder known = edit(key);
    known.getCarriedBuilder().setCounted(number);
    SourceSummary.Builder summary = known.getSummaryBuilder();
    subtraction.accept(summary);
    if (summary.getWaitingFiles() == 0) {
      ReportedSummaries.clearDelay(summary);
    }
    put(known.build());
  }

  /** Records that the receiver's position does not fit a source, until that reports again. */
  public synchronized void recordOutOfStep(SourceKey key) {
    KnownSource.Builder known = edit(key);
    if (!ReportedSummaries.isOutOfStep(known)) {
      known.getSummaryBuilder().setHold(CollectHold.OUT_OF_STEP);
      put(known.setHold(CollectHold.OUT_OF_STEP).clearHoldDetail().build());
    }
  }

  /** Counts those of a source's lost files that have arrived with these hash prefixes. */
  public synchronized void recordFound(SourceKey key, Set<Long> arrived) {
    KnownSource.Builder known = edit(key);
    FoundFiles.add(known, arrived);
    put(known.build());
  }

  /** Counts the found files as lost again, as far as they can be found again by their hashes. */
  public synchronized void forgetFound(SourceKey key) {
    KnownSource.Builder known = edit(key);
    put(
        known
            .setFoundFiles(Math.max(0, known.getFoundFiles() - known.getFoundHashesCount()))
            .clearFoundHashes()
            .build());
  }

  public synchronized void recordForgetful(SourceKey key) {
    put(edit(key).setForgetful(true).build());
  }

  public synchronized void recordUnreturned(SourceKey key, Unreturned files) {
    KnownSource.Builder known = edit(key);
    if (known.hasAtRemoval()) {
      known.getAtRemovalBuilder().setUnreturned(files);
    }
    put(known.setUnreturned(files).build());
  }

  public synchronized void recordArrival(SourceKey key, long files, long bytes) {
    KnownSource.Builder known = edit(key);

    if (files > 0) {
      known.setLastArrival(wallClock.getAsLong());
    }
    put(
        known
            .setArrivedFiles(known.getArrivedFiles() + files)
            .setArrivedBytes(known.getArrivedBytes() + bytes)
            .build());
  }

  /**
   * Takes the messages before {@code end} off the reported backlog; {@code arrived} is false if
   * they came before.
   */
  public synchronized void recordPublished(SourceKey key, long end, boolean arrived) {
    KnownSource.Builder known = edit(key).clearHold().clearHoldDetail();
    if (arrived) {
      known.setLastArrival(wallClock.getAsLong());
    }
    SourceSummary.Builder summary = known.getSummaryBuilder();
    long left = Math.max(0, summary.getMessagesBuilder().getEnd() - end);
    if (left < summary.getWaitingFiles()) {
      summary
          .setWaitingBytes(summary.getWaitingBytes() / summary.getWaitingFiles() * left)
          .setWaitingFiles(left);
    }
    if (left == 0) {
      ReportedSummaries.clearDelay(summary);
    }
    put(known.build());
  }

  /** Records the state of a source's CSV files, unless the source has been removed. */
  public synchronized void recordRows(SourceKey key, RowStatus rows) {
    if (sourceByKey.containsKey(key) && !get(key).getRows().equals(rows)) {
      put(edit(key).setRows(rows).build());
    }
  }

  public synchronized void recordRefused(SourceKey key, int messages) {
    KnownSource.Builder known = edit(key);
    put(
        known
            .setRefusedMessages(known.getRefusedMessages() + messages)
            .setLastRefusal(wallClock.getAsLong())
            .build());
  }

  public synchronized void recordHold(SourceKey key, CollectHold hold, String detail) {
    KnownSource.Builder known = edit(key);
    boolean staysOutOfStep = hold == CollectHold.NOT_HELD && ReportedSummaries.isOutOfStep(known);
    put(
        known
            .setHold(staysOutOfStep ? CollectHold.OUT_OF_STEP : hold)
            .setHoldDetail(SourceFaults.printable(detail))
            .build());
  }

  /**
   * Sets a source's record aside. Only its lost files and dropped messages continue, because a
   * reinstalled station joins under the same name.
   */
  synchronized void onStationRemoved(SourceKey key) {
    KnownSource before = get(key);
    KnownSource.Builder known =
        KnownSource.newBuilder()
            .setStation(key.station())
            .setSource(key.source())
            .setRetired(true)
            .setUnreturned(before.getUnreturned())
            .setSummary(SourceSummary.getDefaultInstance());
    ToldLosses.follow(known, before, /* isFresh= */ true);
    if (before.getSummary().hasMessages()) {
      known
          .setForgottenDrops(before.getForgottenDrops())
          .setRefusedMessages(before.getRefusedMessages());
      known
          .getSummaryBuilder()
          .getMessagesBuilder()
          .setDropped(before.getSummary().getMessages().getDropped());
    }
    if (before.hasLacking()) {
      known.setLacking(before.getLacking());
    }
    if (before.hasAtRemoval()) {
      known.setAtRemoval(before.getAtRemoval());
    } else if (!before.getRetired()
        && (before.getLastArrival() != 0 || before.getSummary().getWaitingFiles() > 0)) {
      known.setAtRemoval(before);
    }
    if (known.hasAtRemoval() || hasLosses(known)) {
      put(known.build());
    } else {
      remove(key);
    }
  }

  /** Takes up a removed station's record again, so that rescued data comes off its backlog. */
  synchronized void onRescue(SourceKey key) {
    if (get(key).hasAtRemoval()) {
      put(get(key).getAtRemoval());
    }
  }

  private synchronized void remove(SourceKey key) {
    sourceByKey.remove(key);
    changeListener.run();
  }

  private synchronized KnownSource.Builder edit(SourceKey key) {
    return sourceByKey.getOrDefault(key, KnownSource.getDefaultInstance()).toBuilder()
        .setStation(key.station())
        .setSource(key.source());
  }

  private synchronized void put(KnownSource known) {
    KnownSource before =
        Objects.requireNonNullElse(
            sourceByKey.put(SourceKey.of(known), known), KnownSource.getDefaultInstance());
    if (!before.getSummary().getLossesList().equals(known.getSummary().getLossesList())
        || before.getForgottenDrops() != known.getForgottenDrops()
        || !before.getLacking().equals(known.getLacking())
        || before.getForgetful() != known.getForgetful()
        || !before.getUnreturned().equals(known.getUnreturned())
        || !before.getLostHashesList().equals(known.getLostHashesList())
        || before.getFoundFiles() != known.getFoundFiles()
        || ReportedSummaries.isOutOfStep(before) != ReportedSummaries.isOutOfStep(known)
        || isCarriedChange(before, known)) {
      hasUrgentChange.set(true);
    }
    changeListener.run();
  }

  private static boolean isCarriedChange(KnownSource before, KnownSource known) {
    return known.hasCarried()
        && !(before.getCarried().equals(known.getCarried())
            && before.getSummary().equals(known.getSummary())
            && before.getReported() == known.getReported());
  }
}
