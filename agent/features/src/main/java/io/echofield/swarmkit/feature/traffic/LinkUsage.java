package io.echofield.swarmkit.feature.traffic;

import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.time.WallTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One link's traffic on each day. Not thread-safe.
 *
 * <p>The clock may be wrong. A day's amount stays with its date, so a clock that is wrong for a
 * while hides a month but never deletes one. Traffic of the last 24 hours is redated when the clock
 * is set: a machine without a battery learns the time some minutes after its start.
 */
final class LinkUsage {
  /** Maximum number of days kept; more than two months. */
  static final int DAYS_MAX = 70;

  /** Age up to which recorded traffic is redated when the clock is set. */
  static final long REDATE_WINDOW_MILLIS = Duration.ofDays(1).toMillis();

  /** Interval within which recent amounts are merged into one. */
  private static final long MERGE_INTERVAL_MILLIS = Duration.ofHours(1).toMillis();

  private static final long LONG_AGO_MILLIS = Long.MIN_VALUE / 2;

  /** Minimum observation time for a monthly forecast. */
  static final long FORECAST_MILLIS_MIN = Duration.ofHours(6).toMillis();

  /** A recently counted amount, with its wall-clock and monotonic time. */
  private record RecentAmount(Now at, LocalDate day, TrafficAmount amount) {}

  private final ZoneId zone;
  private final SortedMap<LocalDate, TrafficAmount> days = new TreeMap<>();
  private final Deque<RecentAmount> recentAmounts = new ArrayDeque<>();

  /** When counting began. */
  private Now startedAt;

  /** Creates an empty usage record that starts at the given time. */
  LinkUsage(ZoneId zone, Now startedAt) {
    this.zone = zone;
    this.startedAt = startedAt;
  }

  /** Restores the usage from an earlier process. */
  LinkUsage(ZoneId zone, long startWallMillis, Map<LocalDate, TrafficAmount> days) {
    this(zone, new Now(startWallMillis, LONG_AGO_MILLIS));
    this.days.putAll(days);
  }

  long startWallMillis() {
    return startedAt.wallMillis();
  }

  SortedMap<LocalDate, TrafficAmount> days() {
    return Collections.unmodifiableSortedMap(days);
  }

  /** Counts bytes that were transferred just now. */
  void add(Now now, TrafficAmount amount) {
    LocalDate today = day(now.wallMillis());
    recentAmounts.removeIf(each -> now.monoMillis() - each.at.monoMillis() > REDATE_WINDOW_MILLIS);
    RecentAmount last = recentAmounts.peekLast();
    if (last != null
        && last.day.equals(today)
        && now.monoMillis() - last.at.monoMillis() < MERGE_INTERVAL_MILLIS) {
      recentAmounts.removeLast();
      recentAmounts.addLast(new RecentAmount(last.at, today, last.amount.plus(amount)));
    } else {
      recentAmounts.addLast(new RecentAmount(now, today, amount));
    }
    record(today, amount);
    while (days.size() > DAYS_MAX) {
      days.remove(farthestDay(today));
    }
  }

  private void record(LocalDate day, TrafficAmount amount) {
    days.merge(day, amount, TrafficAmount::plus);
  }

  /**
   * Returns the oldest or the newest day, whichever is farther from today. Either may have a wrong
   * date.
   */
  private LocalDate farthestDay(LocalDate today) {
    long before = today.toEpochDay() - days.firstKey().toEpochDay();
    long after = days.lastKey().toEpochDay() - today.toEpochDay();
    return before >= after ? days.firstKey() : days.lastKey();
  }

  /**
   * Redates recent traffic after the clock was stepped by {@code stepMillis}, which may be
   * negative.
   */
  void onClockStep(Now now, long stepMillis) {
    if (now.monoMillis() - startedAt.monoMillis() <= REDATE_WINDOW_MILLIS) {
      startedAt = new Now(startedAt.wallMillis() + stepMillis, startedAt.monoMillis());
    }
    int all = recentAmounts.size();
    for (int i = 0; i < all; i++) {
      RecentAmount each = recentAmounts.removeFirst();
      if (now.monoMillis() - each.at.monoMillis() <= REDATE_WINDOW_MILLIS) {
        long wall = each.at.wallMillis() + stepMillis;
        LocalDate right = day(wall);
        days.computeIfPresent(each.day, (day, amount) -> amount.minus(each.amount));
        days.remove(each.day, TrafficAmount.NONE);
        record(right, each.amount);
        recentAmounts.addLast(
            new RecentAmount(new Now(wall, each.at.monoMillis()), right, each.amount));
      }
    }
  }

  /**
   * Moves traffic with an impossible date (in the future, or before this program existed) to today.
   * Called only after the clock has been stable for a long time.
   *
   * @return the number of bytes moved; 0 if all dates are valid
   */
  long fixImpossibleDates(Now now) {
    LocalDate today = day(now.wallMillis());
    if (startedAt.wallMillis() > now.wallMillis()
        || !WallTime.isPlausible(startedAt.wallMillis())) {
      startedAt = new Now(now.wallMillis() - REDATE_WINDOW_MILLIS, LONG_AGO_MILLIS);
    }
    TrafficAmount lost = TrafficAmount.NONE;
    for (LocalDate day : days.keySet().toArray(LocalDate[]::new)) {
      long begin = day.atStartOfDay(zone).toInstant().toEpochMilli();
      if (day.isAfter(today) || !WallTime.isPlausible(begin + REDATE_WINDOW_MILLIS)) {
        lost = lost.plus(days.remove(day));
      }
    }
    if (!lost.equals(TrafficAmount.NONE)) {
      record(today, lost);
    }
    return lost.bytes();
  }

  long todayBytes(Now now) {
    return days.getOrDefault(day(now.wallMillis()), TrafficAmount.NONE).bytes();
  }

  long monthBytes(Now now) {
    YearMonth month = YearMonth.from(day(now.wallMillis()));
    return totalBetween(month.atDay(1), month.atEndOfMonth()).bytes();
  }

  /** Returns the traffic of yesterday and today. */
  TrafficAmount recentTraffic(Now now) {
    LocalDate today = day(now.wallMillis());
    return totalBetween(today.minusDays(1), today);
  }

  /**
   * Returns the length of the period that {@link #recentTraffic} covers: since the start of
   * yesterday, or of counting.
   */
  long recentPeriodMillis(Now now) {
    LocalDate yesterday = day(now.wallMillis()).minusDays(1);
    long begin = yesterday.atStartOfDay(zone).toInstant().toEpochMilli();
    return Math.max(0, now.wallMillis() - Math.max(begin, startedAt.wallMillis()));
  }

  private TrafficAmount totalBetween(LocalDate first, LocalDate last) {
    return days.subMap(first, last.plusDays(1)).values().stream()
        .reduce(TrafficAmount.NONE, TrafficAmount::plus);
  }

  private LocalDate day(long wallMillis) {
    return LocalDate.ofInstant(Instant.ofEpochMilli(wallMillis), zone);
  }
}
