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
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * When a schedule is due. Has no side effects.
 *
 * <p>Times of day are local and follow cron: a time that daylight saving skips is due at the
 * change, and one that it repeats is due the first time. A cron line with a wildcard for the minute
 * or hour is due whenever the clock shows one of its times. Intervals count real time.
 *
 * @param timesOfDay times of day, ascending; empty for an interval and for {@code @reboot}
 * @param everyMillis the interval, at most a day unless all weekdays are allowed; 0 for times of
 *     day
 * @param weekdays the allowed days of the week; never empty
 * @param spreadMillis the window over which the machines' start times are staggered
 * @param cron the line that gave the times of day, and that selects the days
 */
public record Timetable(
    List<LocalTime> timesOfDay,
    long everyMillis,
    Set<DayOfWeek> weekdays,
    long spreadMillis,
    Optional<CronLine> cron) {
  /** Default window over which machines stagger a start at a fixed time of day. */
  public static final long DEFAULT_SPREAD_MILLIS = 300_000;

  public static final long DAY_MILLIS = 86_400_000;

  /**
   * Search horizon beyond which a schedule is considered never due. 29 February falls on each
   * weekday within 40 years.
   */
  private static final long NEVER_MILLIS = 50 * 365 * DAY_MILLIS;

  /**
   * Maximum number of starts per timetable, within four years, that are checked against rate
   * limits.
   */
  private static final int STARTS_COUNTED_MAX = 10_000;

  public Timetable {
    timesOfDay = List.copyOf(new TreeSet<>(timesOfDay));
    weekdays = Collections.unmodifiableSet(EnumSet.copyOf(weekdays));
    if (timesOfDay.isEmpty() == (everyMillis == 0) && cron.isEmpty()) {
      throw new IllegalArgumentException("a timetable has either times of day or an interval");
    }
  }

  static Timetable of(CronLine line, long spreadMillis) {
    return new Timetable(
        line.times(), 0, EnumSet.allOf(DayOfWeek.class), spreadMillis, Optional.of(line));
  }

  /**
   * Returns a timetable with a fixed interval. The starts of a fleet are spread over the whole
   * interval.
   */
  public static Timetable every(long millis, Set<DayOfWeek> weekdays) {
    return new Timetable(List.of(), millis, weekdays, millis, Optional.empty());
  }

  /**
   * Returns how long after the configured time a machine starts: whole seconds that depend on its
   * name.
   */
  public long delayMillis(NodeId machine) {
    return delayMillis(machine, spreadMillis);
  }

  static long delayMillis(NodeId machine, long spreadMillis) {
    // Use a digest, because the hash codes of names such as van-1 and van-2 are adjacent.
    long bits =
        UUID.nameUUIDFromBytes(machine.text().getBytes(StandardCharsets.UTF_8))
            .getMostSignificantBits();
    return (bits >>> 32) * (spreadMillis / 1_000) / (1L << 32) * 1_000;
  }

  /**
   * Whether this timetable depends on the date or time of day, and so requires the clock to be set.
   */
  boolean needsClock() {
    return !timesOfDay.isEmpty() || hasDaysOff();
  }

  /** Whether this timetable is due once per boot, and so has no latest or next time. */
  boolean atBoot() {
    return cron.filter(CronLine::atBoot).isPresent();
  }

  /** Whether each scheduled time is due exactly once a day, regardless of clock changes. */
  boolean hasFixedTimes() {
    return !timesOfDay.isEmpty() && cron.filter(CronLine::wildcard).isEmpty();
  }

  private boolean hasDaysOff() {
    return weekdays.size() < DayOfWeek.values().length;
  }

  /** Returns the last time at which a machine is due, up to and including {@code millis}. */
  long latest(long millis, ZoneId zone, long delayMillis) {
    if (timesOfDay.isEmpty()) {
      long due = floorToInterval(millis, delayMillis);
      while (!weekdays.contains(day(due, zone).getDayOfWeek())) {
        due = floorToInterval(startOfDay(day(due, zone), zone) - 1, delayMillis);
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

  /**
   * Returns the first time after {@code millis} at which a machine is due; decades later if there
   * is none.
   */
  long next(long millis, ZoneId zone, long delayMillis) {
    if (timesOfDay.isEmpty()) {
      long due = floorToInterval(millis, delayMillis) + everyMillis;
      while (!weekdays.contains(day(due, zone).getDayOfWeek())) {
        due =
            floorToInterval(startOfDay(day(due, zone).plusDays(1), zone) - 1, delayMillis)
                + everyMillis;
      }
      return due;
    }
    LocalDate end = day(millis + NEVER_MILLIS, zone);
    for (LocalDate day = day(millis - delayMillis, zone);
        day.isBefore(end);
        day = day.plusDays(1)) {
      OptionalLong due = times(day, zone, delayMillis).filter(time -> time > millis).min();
      if (due.isPresent()) {
        return due.getAsLong();
      }
    }
    return millis + NEVER_MILLIS;
  }

  /**
   * Returns the next three starts of a cron line. There are none for {@code @reboot}, and none if
   * daylight saving skips all its times.
   */
  public List<ZonedDateTime> nextRuns(long millis, ZoneId zone, long delayMillis) {
    return LongStream.iterate(millis, last -> next(last, zone, delayMillis))
        .limit(cron.isPresent() && !atBoot() ? 4 : 0)
        .skip(1)
        .takeWhile(due -> due != millis + NEVER_MILLIS)
        .mapToObj(due -> Instant.ofEpochMilli(due).atZone(zone))
        .toList();
  }

  private long floorToInterval(long millis, long delayMillis) {
    return millis - Math.floorMod(millis - delayMillis, everyMillis);
  }

  private LongStream times(LocalDate day, ZoneId zone, long delayMillis) {
    if (timesOfDay.isEmpty()
        || !cron.map(line -> line.matches(day)).orElse(weekdays.contains(day.getDayOfWeek()))) {
      return LongStream.empty();
    }
    return timesOfDay.stream()
        .flatMapToLong(time -> toEpochMillis(day.atTime(time), zone))
        .map(millis -> millis + delayMillis);
  }

  private LongStream toEpochMillis(LocalDateTime time, ZoneId zone) {
    if (!hasFixedTimes()) {
      return zone.getRules().getValidOffsets(time).stream()
          .mapToLong(offset -> time.toEpochSecond(offset) * 1_000);
    }
    ZoneOffsetTransition change = zone.getRules().getTransition(time);
    boolean skipped = change != null && change.isGap();
    return LongStream.of(
        (skipped ? change.getInstant() : time.atZone(zone).toInstant()).toEpochMilli());
  }

  private static LocalDate day(long millis, ZoneId zone) {
    return LocalDate.ofInstant(Instant.ofEpochMilli(millis), zone);
  }

  private static long startOfDay(LocalDate day, ZoneId zone) {
    return day.atStartOfDay(zone).toInstant().toEpochMilli();
  }

  /**
   * Returns the maximum combined number of starts of the timetables in any span of this length,
   * both ends included: a start that comes a moment late shortens the pause before the next.
   */
  public static long startsMax(List<Timetable> all, long spanMillis, NodeId machine) {
    long starts = 0;
    LongStream.Builder found = LongStream.builder();
    for (Timetable one : all) {
      starts += one.everyMillis > 0 ? spanMillis / one.everyMillis + 1 : 0;
      long delayMillis = one.delayMillis(machine);
      LongStream.rangeClosed(0, 4 * 365)
          .flatMap(day -> one.times(LocalDate.ofEpochDay(day), ZoneOffset.UTC, delayMillis))
          .limit(STARTS_COUNTED_MAX)
          .forEach(found);
    }
    long[] times = found.build().sorted().toArray();
    int most = 0;
    for (int last = 0; last < times.length; last++) {
      most += times[last] - times[last - most] <= spanMillis ? 1 : 0;
    }
    return starts + most;
  }

  /** Returns {@code every 15m}, {@code at 03:00, 15:00 on sat, sun} or {@code by cron "@daily"}. */
  public String text() {
    if (cron.isPresent()) {
      return "by cron \"" + cron.get().text() + "\"";
    }
    String times =
        timesOfDay.isEmpty()
            ? "every " + Spans.text(everyMillis)
            : "at "
                + timesOfDay.stream().map(LocalTime::toString).collect(Collectors.joining(", "));
    String days = weekdays.stream().map(Timetable::abbreviation).collect(Collectors.joining(", "));
    return hasDaysOff() ? times + " on " + days : times;
  }

  /** Returns {@code mon} to {@code sun}. */
  public static String abbreviation(DayOfWeek day) {
    return day.name().substring(0, 3).toLowerCase(Locale.ROOT);
  }
}
