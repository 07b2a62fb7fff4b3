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
  static final long FRESH_MILLIS = Duration.ofDays(1).toMillis();

  /** Interval within which recent amounts are merged into one. */
  private static final long GRAIN_MILLIS = Duration.ofHours(1).toMillis();

  private static final long LONG_AGO_MILLIS = Long.MIN_VALUE / 2;

  /** Minimum observation time for a monthly forecast. */
  static final long PACE_MILLIS_MIN = Duration.ofHours(6).toMillis();

  /** A recently counted amount, with its wall-clock and monotonic time. */
  private record Fresh(Now at, LocalDate day, TrafficAmount amount) {}

  private final ZoneId zone;
  private final SortedMap<LocalDate, TrafficAmount> days = new TreeMap<>();
  private final Deque<Fresh> fresh = new ArrayDeque<>();

  /** When counting began. */
  private Now begun;

  /** Begins to count. */
  LinkUsage(ZoneId zone, Now begun) {
    this.zone = zone;
    this.begun = begun;
  }

  /** Restores the usage from an earlier process. */
  LinkUsage(ZoneId zone, long begunWallMillis, Map<LocalDate, TrafficAmount> days) {
    this(zone, new Now(begunWallMillis, LONG_AGO_MILLIS));
    this.days.putAll(days);
  }

  long begunWallMillis() {
    return begun.wallMillis();
  }

  SortedMap<LocalDate, TrafficAmount> days() {
    return Collections.unmodifiableSortedMap(days);
  }

  /** Counts bytes that were transferred just now. */
  void add(Now now, TrafficAmount amount) {
    LocalDate today = day(now.wallMillis());
    fresh.removeIf(each -> now.monoMillis() - each.at.monoMillis() > FRESH_MILLIS);
    Fresh last = fresh.peekLast();
    if (last != null
        && last.day.equals(today)
        && now.monoMillis() - last.at.monoMillis() < GRAIN_MILLIS) {
      fresh.removeLast();
      fresh.addLast(new Fresh(last.at, today, last.amount.plus(amount)));
    } else {
      fresh.addLast(new Fresh(now, today, amount));
    }
    record(today, amount);
    while (days.size() > DAYS_MAX) {
      days.remove(farthest(today));
    }
  }

  private void record(LocalDate day, TrafficAmount amount) {
    days.merge(day, amount, TrafficAmount::plus);
  }

  /**
   * Returns the oldest or the newest day, whichever is farther from today. Either may have a wrong
   * date.
   */
  private LocalDate farthest(LocalDate today) {
    long before = today.toEpochDay() - days.firstKey().toEpochDay();
    long after = days.lastKey().toEpochDay() - today.toEpochDay();
    return before >= after ? days.firstKey() : days.lastKey();
  }

  /**
   * Redates recent traffic after the clock was stepped by {@code stepMillis}, which may be
   * negative.
   */
  void clockSet(Now now, long stepMillis) {
    if (now.monoMillis() - begun.monoMillis() <= FRESH_MILLIS) {
      begun = new Now(begun.wallMillis() + stepMillis, begun.monoMillis());
    }
    int all = fresh.size();
    for (int i = 0; i < all; i++) {
      Fresh each = fresh.removeFirst();
      if (now.monoMillis() - each.at.monoMillis() <= FRESH_MILLIS) {
        long wall = each.at.wallMillis() + stepMillis;
        LocalDate right = day(wall);
        days.computeIfPresent(each.day, (day, amount) -> amount.minus(each.amount));
        days.remove(each.day, TrafficAmount.NONE);
        record(right, each.amount);
        fresh.addLast(new Fresh(new Now(wall, each.at.monoMillis()), right, each.amount));
      }
    }
  }

  /**
   * Moves traffic with an impossible date (in the future, or before this program existed) to today.
   * Called only after the clock has been stable for a long time.
   *
   * @return the bytes that were moved; 0 if all dates are possible
   */
  long correct(Now now) {
    LocalDate today = day(now.wallMillis());
    if (begun.wallMillis() > now.wallMillis() || !WallTime.isPlausible(begun.wallMillis())) {
      begun = new Now(now.wallMillis() - FRESH_MILLIS, LONG_AGO_MILLIS);
    }
    TrafficAmount lost = TrafficAmount.NONE;
    for (LocalDate day : days.keySet().toArray(LocalDate[]::new)) {
      long begin = day.atStartOfDay(zone).toInstant().toEpochMilli();
      if (day.isAfter(today) || !WallTime.isPlausible(begin + FRESH_MILLIS)) {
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
    return since(month.atDay(1), month.atEndOfMonth()).bytes();
  }

  /** Returns the traffic of yesterday and today. */
  TrafficAmount lately(Now now) {
    LocalDate today = day(now.wallMillis());
    return since(today.minusDays(1), today);
  }

  /**
   * Returns the length of the period that {@link #lately} covers: since the start of yesterday, or
   * of counting.
   */
  long latelyMillis(Now now) {
    LocalDate yesterday = day(now.wallMillis()).minusDays(1);
    long begin = yesterday.atStartOfDay(zone).toInstant().toEpochMilli();
    return Math.max(0, now.wallMillis() - Math.max(begin, begun.wallMillis()));
  }

  private TrafficAmount since(LocalDate first, LocalDate last) {
    return days.subMap(first, last.plusDays(1)).values().stream()
        .reduce(TrafficAmount.NONE, TrafficAmount::plus);
  }

  private LocalDate day(long wallMillis) {
    return LocalDate.ofInstant(Instant.ofEpochMilli(wallMillis), zone);
  }
}
