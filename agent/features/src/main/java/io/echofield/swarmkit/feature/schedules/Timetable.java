package io.echofield.swarmkit.feature.schedules;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.time.Spans;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * When a schedule is due. Pure.
 *
 * <p>Times of day are local and follow cron: a time that daylight saving skips is due at the
 * change, and one that it repeats is due the first time. Intervals count real time.
 *
 * @param at times of day, ascending; empty for an interval
 * @param everyMillis the interval, at most a day unless all weekdays are allowed; 0 for times of
 *     day
 * @param weekdays not empty
 * @param spreadMillis machines start at different moments within this time
 */
public record Timetable(
    List<LocalTime> at, long everyMillis, Set<DayOfWeek> weekdays, long spreadMillis) {
  /** The spread of times of day, unless a schedule has its own. */
  public static final long SPREAD_MILLIS = 300_000;

  public static final long DAY_MILLIS = 86_400_000;
  private static final long WEEK_MILLIS = 7 * DAY_MILLIS;

  public Timetable {
    at = List.copyOf(new TreeSet<>(at));
    weekdays = Collections.unmodifiableSet(EnumSet.copyOf(weekdays));
    if (at.isEmpty() == (everyMillis == 0)) {
      throw new IllegalArgumentException("a timetable has either times of day or an interval");
    }
  }

  /** Returns an interval. The starts of a fleet are spread over all of it. */
  public static Timetable every(long millis, Set<DayOfWeek> weekdays) {
    return new Timetable(List.of(), millis, weekdays, millis);
  }

  /**
   * Returns how much later than written a machine starts: whole seconds that depend on its name.
   */
  public long delayMillis(NodeId machine) {
    return delayMillis(machine, spreadMillis);
  }

  static long delayMillis(NodeId machine, long spreadMillis) {
    // A digest, because the hash codes of van-1 and van-2 are neighbours.
    long bits =
        UUID.nameUUIDFromBytes(machine.text().getBytes(StandardCharsets.UTF_8))
            .getMostSignificantBits();
    return (bits >>> 32) * (spreadMillis / 1_000) / (1L << 32) * 1_000;
  }

  /** Whether it needs the date or the time of day, so a clock that is set. */
  boolean needsClock() {
    return !at.isEmpty() || hasDaysOff();
  }

  private boolean hasDaysOff() {
    return weekdays.size() < DayOfWeek.values().length;
  }

  /** Returns the last time at which a machine is due, up to and including {@code millis}. */
  long latest(long millis, ZoneId zone, long delayMillis) {
    if (at.isEmpty()) {
      long due = onGrid(millis, delayMillis);
      while (!weekdays.contains(day(due, zone).getDayOfWeek())) {
        due = onGrid(begin(day(due, zone), zone) - 1, delayMillis);
      }
      return due;
    }
    for (LocalDate day = day(millis, zone); ; day = day.minusDays(1)) {
      OptionalLong due = times(day, zone, delayMillis).filter(time -> time <= millis).max();
      if (due.isPresent()) {
        return due.getAsLong();
      }
    }
  }

  /** Returns the first time after {@code millis} at which a machine is due. */
  long next(long millis, ZoneId zone, long delayMillis) {
    if (at.isEmpty()) {
      long due = onGrid(millis, delayMillis) + everyMillis;
      while (!weekdays.contains(day(due, zone).getDayOfWeek())) {
        due = onGrid(begin(day(due, zone).plusDays(1), zone) - 1, delayMillis) + everyMillis;
      }
      return due;
    }
    for (LocalDate day = day(millis - delayMillis, zone); ; day = day.plusDays(1)) {
      OptionalLong due = times(day, zone, delayMillis).filter(time -> time > millis).min();
      if (due.isPresent()) {
        return due.getAsLong();
      }
    }
  }

  private long onGrid(long millis, long delayMillis) {
    return millis - Math.floorMod(millis - delayMillis, everyMillis);
  }

  private LongStream times(LocalDate day, ZoneId zone, long delayMillis) {
    return at.stream()
        .filter(time -> weekdays.contains(day.getDayOfWeek()))
        .mapToLong(time -> millis(day.atTime(time), zone) + delayMillis);
  }

  private static long millis(LocalDateTime time, ZoneId zone) {
    ZoneOffsetTransition change = zone.getRules().getTransition(time);
    boolean skipped = change != null && change.isGap();
    return (skipped ? change.getInstant() : time.atZone(zone).toInstant()).toEpochMilli();
  }

  private static LocalDate day(long millis, ZoneId zone) {
    return LocalDate.ofInstant(Instant.ofEpochMilli(millis), zone);
  }

  private static long begin(LocalDate day, ZoneId zone) {
    return day.atStartOfDay(zone).toInstant().toEpochMilli();
  }

  /**
   * Returns the most starts that timetables have together in any span of this length, both ends
   * included: a start that comes a moment late shortens the pause before the next.
   */
  public static long startsMax(List<Timetable> all, long spanMillis, NodeId machine) {
    long starts = 0;
    List<Long> ofWeek = new ArrayList<>();
    for (Timetable one : all) {
      starts += one.at.isEmpty() ? spanMillis / one.everyMillis + 1 : 0;
      for (int day = 0; day < DayOfWeek.values().length; day++) {
        one.times(LocalDate.ofEpochDay(day), ZoneOffset.UTC, one.delayMillis(machine))
            .forEach(ofWeek::add);
      }
    }
    long most = 0;
    for (long first : ofWeek) {
      long within = 0;
      for (long other : ofWeek) {
        within +=
            Math.floorDiv(spanMillis - Math.floorMod(other - first, WEEK_MILLIS), WEEK_MILLIS) + 1;
      }
      most = Math.max(most, within);
    }
    return starts + most;
  }

  /** Returns {@code every 15m} or {@code at 03:00, 15:00 on sat, sun}. */
  public String text() {
    String times =
        at.isEmpty()
            ? "every " + Spans.text(everyMillis)
            : "at " + at.stream().map(LocalTime::toString).collect(Collectors.joining(", "));
    String days = weekdays.stream().map(Timetable::word).collect(Collectors.joining(", "));
    return hasDaysOff() ? times + " on " + days : times;
  }

  /** Returns {@code mon} to {@code sun}. */
  public static String word(DayOfWeek day) {
    return day.name().substring(0, 3).toLowerCase(Locale.ROOT);
  }
}
