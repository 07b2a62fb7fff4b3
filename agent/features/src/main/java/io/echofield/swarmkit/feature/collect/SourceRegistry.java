package io.echofield.swarmkit.feature.collect;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSources;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The last reported state of each source, kept by the receiver for display only. Thread-safe. */
final class SourceRegistry {
  /** Maximum number of sources of one station, including those that it has not retired yet. */
  private static final int SOURCES_PER_STATION_MAX = 4 * CollectSource.COUNT_MAX;

  private final LongSupplier wallClock;

  @GuardedBy("this")
  private final SortedMap<String, KnownSource> sourceByKey = new TreeMap<>();

  SourceRegistry(KnownSources saved, LongSupplier wallClock) {
    this.wallClock = wallClock;
    saved.getSourcesList().forEach(this::put);
  }

  synchronized List<KnownSource> all() {
    return List.copyOf(sourceByKey.values());
  }

  /** Records a report, and returns false if the station has too many sources. */
  synchronized boolean recordReport(String station, String source, SourceSummary summary) {
    if (!sourceByKey.containsKey(key(station, source))
        && sourceByKey.subMap(key(station, ""), key(station, "~")).size()
            >= SOURCES_PER_STATION_MAX) {
      return false;
    }
    SourceSummary.Builder shown = summary.toBuilder().clearFaults();
    summary
        .getFaultsList()
        .forEach(
            fault ->
                shown.addFaults(
                    fault.toBuilder().setDetail(SourceFaults.printable(fault.getDetail()))));
    put(edit(station, source).setSummary(shown).setReported(wallClock.getAsLong()).build());
    return true;
  }

  synchronized void recordArrival(String station, String source, PieceHeader piece) {
    KnownSource.Builder known = edit(station, source);
    long files = piece.getSegmentsList().stream().filter(PieceFormat::completesFile).count();
    if (files > 0) {
      known.setLastArrival(wallClock.getAsLong());
    }
    put(
        known
            .setArrivedFiles(known.getArrivedFiles() + files)
            .setArrivedBytes(known.getArrivedBytes() + PieceFormat.contentBytes(piece))
            .build());
  }

  synchronized void recordHold(String station, String source, CollectHold hold, String detail) {
    put(edit(station, source).setHold(hold).setHoldDetail(SourceFaults.printable(detail)).build());
  }

  synchronized void removeIf(Predicate<KnownSource> gone) {
    sourceByKey.values().removeIf(gone);
  }

  private synchronized KnownSource.Builder edit(String station, String source) {
    return sourceByKey
        .getOrDefault(key(station, source), KnownSource.getDefaultInstance())
        .toBuilder()
        .setStation(station)
        .setSource(source);
  }

  private synchronized void put(KnownSource known) {
    sourceByKey.put(key(known.getStation(), known.getSource()), known);
  }

  private static String key(String station, String source) {
    return station + "/" + source;
  }
}
