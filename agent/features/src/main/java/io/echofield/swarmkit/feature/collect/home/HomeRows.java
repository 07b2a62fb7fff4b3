package io.echofield.swarmkit.feature.collect.home;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.data.delivery.base.ReportedSummaries;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Adds to the rows of {@code file.list} what is at home, until when that is complete, and when a
 * station will be full. Has no side effects.
 */
final class HomeRows {
  /** A pace is the mean of at most this many complete days, and of at least that many. */
  private static final int PACE_DAYS_MAX = 14;

  private static final int PACE_DAYS_MIN = 3;

  /** No pace supports an estimate beyond a year. */
  private static final long ESTIMATE_SECONDS_MAX = TimeUnit.DAYS.toSeconds(365);

  /** With any other fault, a source may have data that its report does not count. */
  private static final Set<SourceFault.Kind> HARMLESS =
      Set.of(
          SourceFault.Kind.LATE,
          SourceFault.Kind.SILENT,
          SourceFault.Kind.UNDELETABLE,
          SourceFault.Kind.UNSENDABLE,
          SourceFault.Kind.SPOOL_FULL,
          SourceFault.Kind.DISK_FULL,
          SourceFault.Kind.DROPPED);

  private final Map<SourceKey, Holding> holdings;
  private final Map<SourceKey, KnownSource> sources = new HashMap<>();
  private final Map<String, List<KnownSource>> sourcesByStation;
  private final long nowMillis;

  private HomeRows(List<KnownSource> received, Map<SourceKey, Holding> holdings, long nowMillis) {
    this.holdings = holdings;
    this.nowMillis = nowMillis;
    received.forEach(source -> sources.put(SourceKey.of(source), source));
    sourcesByStation = received.stream().collect(Collectors.groupingBy(KnownSource::getStation));
  }

  static List<SourceRow> of(
      List<SourceRow> rows,
      List<KnownSource> received,
      Map<SourceKey, Holding> holdings,
      long nowMillis) {
    return rows.stream()
        .map(new HomeRows(received, holdings, nowMillis)::extend)
        .filter(row -> !isMovedAway(row))
        .toList();
  }

  /** A removed station keeps its rows only while the folder has its files. */
  private static boolean isMovedAway(SourceRow row) {
    return row.isRemoved() && row.home().filter(home -> home.files() == 0).isPresent();
  }

  private SourceRow extend(SourceRow row) {
    SourceKey key = new SourceKey(row.node(), row.source());
    KnownSource source = sources.get(key);
    if (source == null) {
      return row;
    }
    // The row's time is corrected for a wrong clock.
    long asOfMillis = row.asOf().map(time -> Instant.parse(time).toEpochMilli()).orElse(nowMillis);
    return row.withHome(
        Optional.ofNullable(holdings.get(key)).map(HomeRows::home),
        // The base's own source, or a reading, may know more than the last report.
        completeUntil(source, asOfMillis)
            .filter(time -> !row.isInDoubt() && (row.waiting().orElse(0L) == 0 || waits(source)))
            .map(Documents::time),
        secondsLeft(source)
            .filter(seconds -> !row.isRemoved() && 0 <= seconds && seconds <= ESTIMATE_SECONDS_MAX)
            .map(seconds -> Documents.time(asOfMillis + 1_000 * seconds)),
        Optional.of(source.getSummary())
            .filter(summary -> summary.hasRoom() && !summary.hasMessages())
            .map(summary -> summary.getRoom().getFreeBytes()));
  }

  private static boolean waits(KnownSource source) {
    return source.getSummary().getWaitingFiles() > 0;
  }

  private static SourceRow.Home home(Holding holding) {
    long today = holding.today();
    long oldest = today - Holding.DAYS + 1;
    long first =
        holding.earliestDay() < oldest
            ? oldest
            : LongStream.rangeClosed(oldest, today)
                .filter(day -> holding.filesOn(day) + holding.movedOn(day) > 0)
                .findFirst()
                .orElse(today);
    List<Long> moved = byDay(first, today, holding::movedOn);
    boolean hasFiles = holding.files() > 0;
    return new SourceRow.Home(
        holding.files(),
        holding.bytes(),
        hasFiles ? Optional.of(date(holding.earliestDay())) : Optional.empty(),
        hasFiles ? Optional.of(date(holding.latestDay())) : Optional.empty(),
        Documents.time(holding.countedMillis()),
        new SourceRow.Days(
            date(first),
            byDay(first, today, holding::filesOn),
            byDay(first, today, holding::bytesOn),
            Optional.of(moved).filter(all -> all.stream().anyMatch(files -> files > 0))));
  }

  private static List<Long> byDay(long first, long last, LongUnaryOperator amount) {
    return LongStream.rangeClosed(first, last).map(amount).boxed().toList();
  }

  private static String date(long day) {
    return LocalDate.ofEpochDay(day).toString();
  }

  /** Returns a time before which all that the source had is at home, or is counted as lost. */
  private Optional<Long> completeUntil(KnownSource source, long asOfMillis) {
    SourceSummary summary = source.getSummary();
    if (!source.hasSummary()
        || source.getReported() == 0
        || source.getRetired()
        || ReportedSummaries.isOutOfStep(source)
        || !summary.getFaultsList().stream()
            .map(SourceFault::getKind)
            .allMatch(HARMLESS::contains)) {
      return Optional.empty();
    } else if (!waits(source)) {
      return Optional.of(asOfMillis);
    }
    long seconds =
        summary.hasMessages()
            ? Optional.ofNullable(holdings.get(SourceKey.of(source)))
                .map(Holding::lastRowSeconds)
                .orElse(0L)
            : summary.getEarliestWaiting();
    // A growing file has waited for longer than its date shows.
    long waitingSince =
        Math.min(asOfMillis, source.getReported()) / 1_000 - summary.getOldestAgeSeconds();
    return Optional.of(Math.min(seconds, waitingSince))
        .filter(time -> 0 < time && time <= asOfMillis / 1_000)
        .map(time -> 1_000 * time);
  }

  /** Returns how long after its report the source can keep new data, if nobody comes. */
  private Optional<Long> secondsLeft(KnownSource source) {
    if (!source.getSummary().hasRoom()) {
      return Optional.empty();
    } else if (source.getSummary().hasMessages()) {
      return Optional.of(source.getSummary().getRoom().getSeconds());
    }
    double roomBytes = (double) source.getSummary().getRoom().getFreeBytes();
    double bytesPerDay = 0;
    for (KnownSource other : sourcesByStation.get(source.getStation())) {
      if (other.getSummary().getRoom().getDisk() == source.getSummary().getRoom().getDisk()) {
        roomBytes += (double) other.getSummary().getRoom().getDeletableBytes();
        bytesPerDay += bytesPerDay(other).orElse(0);
      }
    }
    return bytesPerDay(source).isPresent()
        ? Optional.of(Math.round(roomBytes / bytesPerDay * TimeUnit.DAYS.toSeconds(1)))
        : Optional.empty();
  }

  /**
   * Returns the mean of the last days that are complete at home. It is empty unless most of them
   * have data, and the owner has moved none of it away.
   */
  private OptionalDouble bytesPerDay(KnownSource source) {
    Holding holding = holdings.get(SourceKey.of(source));
    Optional<Long> until = completeUntil(source, source.getReported());
    if (holding == null || holding.files() == 0 || until.isEmpty()) {
      return OptionalDouble.empty();
    }
    long end = Holding.dayOf(until.get() / 1_000);
    // The source's first day is not a whole one.
    long first = Math.max(holding.earliestDay() + 1, end - PACE_DAYS_MAX);
    long[] bytes = LongStream.range(first, end).map(holding::bytesOn).toArray();
    boolean isSteady =
        bytes.length >= PACE_DAYS_MIN
            && 2 * LongStream.of(bytes).filter(sum -> sum > 0).count() > bytes.length
            && LongStream.range(first, end).allMatch(day -> holding.movedOn(day) == 0);
    return isSteady ? LongStream.of(bytes).average() : OptionalDouble.empty();
  }
}
