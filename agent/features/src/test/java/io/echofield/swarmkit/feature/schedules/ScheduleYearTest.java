package io.echofield.swarmkit.feature.schedules;

import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.DAY;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.HOUR;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.MINUTE;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.NAME;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.STEP;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.at;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.every;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.schedule;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A year of one machine with power cuts, both changes of daylight saving and wrong clocks.
 *
 * <p>The model shares no code with the product. It finds the due times as cron does, by reading a
 * local clock each minute, and knows from the true time what each fault must do to them.
 */
@Needs.Time
class ScheduleYearTest {
  private static final long INTERVAL = 15 * MINUTE;

  /** The spread of runs that are made up, and the steps of the simulation. */
  private static final long SLACK = MINUTE + 2 * STEP;

  private static final List<ScheduledAction> AT_TIMES =
      List.of(
          timed("update-maps", EnumSet.allOf(DayOfWeek.class), "02:30"),
          timed("report", EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY), "00:00", "18:00"),
          timed("reboot", EnumSet.of(DayOfWeek.SUNDAY), "04:00"));

  private enum Trouble {
    POWER_CUT,
    /** A power cut, after which the clock starts in 1970. */
    YEAR_1970,
    BEHIND,
    AHEAD,
    YEARS_AHEAD
  }

  /** {@code amount}: how far the clock is wrong; in 1970, how long the power is off first. */
  private record Episode(Trouble trouble, long from, long to, long amount) {}

  /** A run that is expected to start at this true time. */
  private record Expected(long millis, boolean madeUp) {}

  private static ScheduledAction timed(String action, Set<DayOfWeek> days, String... times) {
    return schedule(
        action,
        new Timetable(
            at(times).timesOfDay(), 0, days, Timetable.DEFAULT_SPREAD_MILLIS, Optional.empty()));
  }

  static Stream<Arguments> years() {
    return Stream.of(Arguments.of(1, "Europe/Berlin"), Arguments.of(3, "America/Santiago"));
  }

  @ParameterizedTest(name = "seed {0} in {1}")
  @MethodSource("years")
  void makesTheRunsThatTheModelExpects(long seed, ZoneId zone) throws InterruptedException {
    ScheduledAction often = schedule("sync-data", every(INTERVAL));
    SimulatedMachine machine =
        new SimulatedMachine(
            zone,
            "2027-01-01T10:07",
            Stream.concat(AT_TIMES.stream(), Stream.of(often)).toArray(ScheduledAction[]::new));
    machine.runMillis = 4 * MINUTE;
    long begin = machine.trueMillis;
    long end = begin + 365 * DAY;
    List<Episode> episodes = episodes(new SplittableRandom(seed), zone, begin, end);
    assertThat(episodes).extracting(Episode::trouble).contains(Trouble.values());

    live(machine, episodes, end);

    StringBuilder summary = new StringBuilder("seed " + seed + ", " + episodes.size() + " faults;");
    for (ScheduledAction schedule : AT_TIMES) {
      List<Expected> expected =
          expected(schedule, cron(schedule.when(), zone, begin, end), episodes);
      List<Long> made = starts(machine, schedule);
      for (int i = 0; i < Math.min(made.size(), expected.size()); i++) {
        Expected run = expected.get(i);
        assertThat(made.get(i) - run.millis())
            .as("%s at %s", schedule.name(), Instant.ofEpochMilli(run.millis()).atZone(zone))
            .isBetween(0L, run.madeUp() ? SLACK : STEP);
      }
      assertThat(made).as(schedule.name()).hasSameSizeAs(expected);
      long madeUp = expected.stream().filter(Expected::madeUp).count();
      summary.append(
          " "
              + schedule.name()
              + " expected "
              + expected.size()
              + " ("
              + madeUp
              + " made up), made "
              + made.size()
              + ";");
    }
    long expected =
        checkInterval(starts(machine, often), episodes, often.when().delayMillis(NAME), begin, end);
    // Each run that a power cut ended is a failure, a recovery and its cancel; nothing else is.
    assertThat(machine.ledger).hasSize(3 * machine.interrupted);
    System.out.println(
        summary
            + " sync-data expected about "
            + expected
            + ", made "
            + starts(machine, often).size()
            + "; interrupted "
            + machine.interrupted);
  }

  /**
   * Returns faults with a quiet day between them. They begin and end at minute 7 of ten, and so
   * never together with a due time, and leave the nights of daylight saving alone.
   */
  private static List<Episode> episodes(
      SplittableRandom random, ZoneId zone, long begin, long end) {
    List<Episode> episodes = new ArrayList<>();
    for (long from = begin + DAY; from < end - 45 * DAY; from += DAY + tens(random, 3 * DAY)) {
      Trouble trouble =
          episodes.size() == 10
              ? Trouble.POWER_CUT
              : Trouble.values()[random.nextInt(Trouble.values().length)];
      long amount = tens(random, 5 * HOUR);
      long length =
          episodes.size() == 10
              ? 30 * DAY
              : tens(random, random.nextBoolean() ? 3 * DAY : 6 * HOUR);
      if (trouble == Trouble.YEARS_AHEAD) {
        // For half an hour before noon, when nothing is due by either clock.
        from =
            Instant.ofEpochMilli(from + DAY)
                .atZone(zone)
                .with(LocalTime.of(11, 7))
                .toInstant()
                .toEpochMilli();
        length = 30 * MINUTE;
      }
      long to = from + length + (trouble == Trouble.YEAR_1970 ? amount : 0);
      long change =
          zone.getRules()
              .nextTransition(Instant.ofEpochMilli(from - DAY))
              .getInstant()
              .toEpochMilli();
      if (change > to + DAY) {
        episodes.add(new Episode(trouble, from, to, amount));
        from = to;
      }
    }
    return episodes;
  }

  private static long tens(SplittableRandom random, long maxMillis) {
    return (1 + random.nextLong(maxMillis / (10 * MINUTE))) * 10 * MINUTE;
  }

  private static void live(SimulatedMachine machine, List<Episode> episodes, long end)
      throws InterruptedException {
    machine.boot();
    for (Episode episode : episodes) {
      machine.runFor(episode.from() - machine.trueMillis);
      switch (episode.trouble()) {
        case POWER_CUT -> machine.bootAfter(episode.to() - episode.from());
        case YEAR_1970 -> machine.bootIn1970After(episode.amount());
        case BEHIND -> machine.clockOffMillis = -episode.amount();
        case AHEAD -> machine.clockOffMillis = episode.amount();
        case YEARS_AHEAD -> machine.clockOffMillis = 3_653 * DAY;
      }
      machine.runFor(episode.to() - machine.trueMillis);
      machine.clockOffMillis = 0;
    }
    machine.runFor(end - machine.trueMillis);
  }

  private static List<Long> starts(SimulatedMachine machine, ScheduledAction schedule) {
    return machine.starts.stream()
        .filter(start -> start.schedule().equals(schedule.name()))
        .map(SimulatedMachine.Start::millis)
        .toList();
  }

  /**
   * Returns the due times: a local minute counts when the clock first shows it, or jumps over it.
   */
  private static List<Long> cron(Timetable when, ZoneId zone, long begin, long end) {
    Set<Long> due = new TreeSet<>();
    LocalDateTime seen = LocalDateTime.ofInstant(Instant.ofEpochMilli(begin), zone);
    for (long millis = begin; millis < end; millis += MINUTE) {
      LocalDateTime shown = LocalDateTime.ofInstant(Instant.ofEpochMilli(millis), zone);
      while (seen.isBefore(shown)) {
        seen = seen.plusMinutes(1);
        if (when.timesOfDay().contains(seen.toLocalTime())
            && when.weekdays().contains(seen.getDayOfWeek())) {
          due.add(millis + when.delayMillis(NAME));
        }
      }
    }
    return List.copyOf(due);
  }

  private static List<Expected> expected(
      ScheduledAction schedule, List<Long> dueTimes, List<Episode> episodes) {
    // A set, so that all that one fault made the machine miss is one run.
    Set<Expected> runs = new TreeSet<>(Comparator.comparingLong(Expected::millis));
    for (long due : dueTimes) {
      runs.add(
          episodes.stream()
              .flatMap(episode -> moved(due, episode).stream())
              .findFirst()
              .orElse(new Expected(due, false)));
    }
    // No machine can tell this from years without power.
    episodes.stream()
        .filter(episode -> episode.trouble() == Trouble.YEARS_AHEAD)
        .forEach(episode -> runs.add(new Expected(episode.from(), true)));
    return runs.stream().filter(run -> !run.madeUp() || !schedule.name().equals("reboot")).toList();
  }

  /** Returns what a fault makes of a due time; empty if it does not touch it. */
  private static Optional<Expected> moved(long due, Episode episode) {
    long last = episode.to() + (episode.trouble() == Trouble.AHEAD ? episode.amount() : 0);
    if (due < episode.from() || due >= last) {
      return Optional.empty();
    }
    Expected afterwards = new Expected(episode.to(), true);
    long early = due - episode.amount();
    long late = due + episode.amount();
    return Optional.of(
        switch (episode.trouble()) {
          case POWER_CUT, YEAR_1970, YEARS_AHEAD -> afterwards;
          case BEHIND -> late < episode.to() ? new Expected(late, false) : afterwards;
          case AHEAD ->
              early >= episode.from()
                  ? new Expected(early, false)
                  : new Expected(episode.from(), true);
        });
  }

  /**
   * Checks an interval: exact while all is well, and with any clock neither twice as often nor half
   * as often. Returns how many intervals the machine had power.
   */
  private static long checkInterval(
      List<Long> made, List<Episode> episodes, long delay, long begin, long end) {
    NavigableSet<Long> starts = new TreeSet<>(made);
    long powered = 0;
    for (long due = begin + Math.floorMod(delay - begin, INTERVAL);
        due < end - INTERVAL;
        due += INTERVAL) {
      long time = due;
      if (episodes.stream()
          .noneMatch(each -> time >= each.from() - INTERVAL && time < each.to() + 2 * INTERVAL)) {
        assertThat(starts.subSet(due, due + INTERVAL))
            .allMatch(start -> start - time < STEP)
            .hasSize(1);
      }
      powered +=
          episodes.stream().anyMatch(each -> time >= each.from() && time < powerBack(each)) ? 0 : 1;
    }
    for (int i = 1; i < made.size(); i++) {
      long before = made.get(i - 1);
      long start = made.get(i);
      Optional<Episode> cut =
          episodes.stream()
              .filter(each ->
                  powerBack(each) > each.from() && before < each.from() && start >= each.from())
              .findFirst();
      if (cut.isPresent()) {
        assertThat(start - powerBack(cut.get())).isBetween(0L, INTERVAL + SLACK);
      } else {
        assertThat(start - before)
            .as("before %s", Instant.ofEpochMilli(start))
            .isBetween(INTERVAL / 2, 2 * INTERVAL + SLACK);
      }
    }
    assertThat(Math.abs(made.size() - powered)).isLessThanOrEqualTo(2L * episodes.size());
    return powered;
  }

  private static long powerBack(Episode episode) {
    return switch (episode.trouble()) {
      case POWER_CUT -> episode.to();
      case YEAR_1970 -> episode.from() + episode.amount();
      case BEHIND, AHEAD, YEARS_AHEAD -> episode.from();
    };
  }
}
