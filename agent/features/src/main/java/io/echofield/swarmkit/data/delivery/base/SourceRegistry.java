package io.echofield.swarmkit.data.delivery.base;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.collect.CarriedContact;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSources;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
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

  public SourceRegistry(KnownSources saved, LongSupplier wallClock) {
    this.wallClock = wallClock;
    saved.getSourcesList().forEach(this::put);
  }

  /** Sets who is told of each change. It must not block. */
  void setChangeListener(Runnable listener) {
    changeListener = listener;
  }

  public synchronized List<KnownSource> all() {
    return List.copyOf(sourceByKey.values());
  }

  /** Records a report, and returns false if the station has too many sources. */
  synchronized boolean recordReport(SourceKey key, SourceSummary summary) {
    if (!hasRoomFor(key)) {
      return false;
    }
    SourceSummary.Builder shown = summary.toBuilder().clearFaults();
    summary
        .getFaultsList()
        .forEach(
            fault ->
                shown.addFaults(
                    fault.toBuilder().setDetail(SourceFaults.printable(fault.getDetail()))));
    put(edit(key).clearCarried().setSummary(shown).setReported(wallClock.getAsLong()).build());
    return true;
  }

  private synchronized boolean hasRoomFor(SourceKey key) {
    return sourceByKey.containsKey(key)
        || sourceByKey
                .subMap(new SourceKey(key.station(), ""), new SourceKey(key.station(), "~"))
                .size()
            < SOURCES_PER_STATION_MAX;
  }

  /** Like {@link #recordReport}, with the time at which the carrier got the report. */
  synchronized boolean recordCarriedReport(SourceKey key, Parcel parcel, CollectNote note) {
    SourceReport report = note.getReport();
    if (!recordReport(key, report.getSummary())) {
      return false;
    }
    KnownSource.Builder known = edit(key);
    long age = known.getReported() - parcel.loadedMillis();
    if (0 < age && age < JOURNEY_MILLIS_MAX) {
      known.setReported(parcel.loadedMillis());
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
    return true;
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
    known.getCarriedBuilder().setStation(ProtoBytes.proto(station.bytes())).setAwaitsReceipt(true);
    put(known.build());
    return true;
  }

  /** Takes a piece off the backlog that the source reported before the carrier left. */
  public synchronized void recordCarriedPiece(SourceKey key, PieceOffer piece) {
    KnownSource.Builder known = edit(key);
    long number = piece.getAfter().getNumber() + 1;
    if (number <= known.getCarried().getCounted()) {
      return;
    }
    known.getCarriedBuilder().setCounted(number);
    if (!piece.getSkip()) {
      SourceSummary.Builder summary = known.getSummaryBuilder();
      long bytes = Math.max(0, summary.getWaitingBytes() - piece.getSize());
      summary
          .setWaitingBytes(bytes)
          .setWaitingFiles(
              bytes == 0 ? 0 : Math.max(1, summary.getWaitingFiles() - piece.getFiles()));
      if (bytes == 0) {
        clearDelay(summary);
      }
    }
    put(known.build());
  }

  /** Whether this node has stored any data of a source. */
  public synchronized boolean hasArrivals(SourceKey key) {
    KnownSource known = sourceByKey.get(key);
    return known != null && known.getArrivedBytes() > 0;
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
      clearDelay(summary);
    }
    put(known.build());
  }

  private static void clearDelay(SourceSummary.Builder summary) {
    List<SourceFault> faults =
        summary.getFaultsList().stream()
            .filter(fault -> fault.getKind() != SourceFault.Kind.LATE)
            .toList();
    summary.clearHold().clearFaults().addAllFaults(faults);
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
    put(edit(key).setHold(hold).setHoldDetail(SourceFaults.printable(detail)).build());
  }

  synchronized void remove(SourceKey key) {
    sourceByKey.remove(key);
    changeListener.run();
  }

  private synchronized KnownSource.Builder edit(SourceKey key) {
    return sourceByKey.getOrDefault(key, KnownSource.getDefaultInstance()).toBuilder()
        .setStation(key.station())
        .setSource(key.source());
  }

  private synchronized void put(KnownSource known) {
    sourceByKey.put(SourceKey.of(known), known);
    changeListener.run();
  }
}
