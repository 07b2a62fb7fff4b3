package io.echofield.swarmkit.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Seeded;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PointInTimeTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  /** A Monday. */
  private static final ZonedDateTime NOW = ZonedDateTime.of(2026, 12, 21, 9, 30, 0, 0, BERLIN);

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "monday, 2026-12-28T23:59",
    "Mon, 2026-12-28T23:59",
    "fri, 2026-12-25T23:59",
    "today, 2026-12-21T23:59",
    "tomorrow, 2026-12-22T23:59",
    "tomorrow 8:00, 2026-12-22T08:00",
    "18:00, 2026-12-21T18:00",
    "9:30, 2026-12-22T09:30",
    "fri 18:00, 2026-12-25T18:00",
    "18:00  Friday, 2026-12-25T18:00",
    "monday 18:00, 2026-12-21T18:00",
    "monday 08:00, 2026-12-28T08:00",
    "2026-12-24, 2026-12-24T23:59",
    "2026-12-24T18:00, 2026-12-24T18:00",
    "2026-12-24 18:00, 2026-12-24T18:00",
    "2026-12-24T18:00Z, 2026-12-24T19:00",
    "2026-12-24T18:00:00.5+02:00, 2026-12-24T17:00:00.5",
    "2026-12-24 18:00:10Z, 2026-12-24T19:00:10",
    "2026-12-24t18:00z, 2026-12-24T19:00",
    "2026-12-24T24:00:00Z, 2026-12-25T01:00",
    "fri\u00a018:00, 2026-12-25T18:00",
    "1H30M, 2026-12-21T11:00",
    "3D, 2026-12-24T09:30",
    "2020-01-01, 2020-01-01T23:59",
    "3d, 2026-12-24T09:30",
    "12h, 2026-12-21T21:30",
    "1 week, 2026-12-28T09:30",
  })
  void readsTimesAsPeopleWriteThem(String text, String local) {
    assertThat(PointInTime.parse(text, NOW).map(time -> time.atZone(BERLIN).toLocalDateTime()))
        .hasValueSatisfying(time -> assertThat(time).isEqualTo(local));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "18",
        "90",
        "24.12",
        "soon",
        "mo",
        "25:00",
        "9:60",
        "2026-02-30",
        "2026-13-01",
        "fri sat",
        "8:00 9:00",
        "monday 3d",
        "-3d",
        "3M",
        "3 M",
        "P3M",
        "01/02/2027",
        "3 parsecs",
        "١٢:٠٠"
      })
  void refusesWhatMayMeanSomethingElse(String text) {
    assertThat(PointInTime.parse(text, NOW)).isEmpty();
  }

  @Seeded({1, 2, 3})
  @Needs.Time
  @Gate
  void aWeekdayOrTimeMeansItsNextOccurrence(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 2_000; i++) {
      ZonedDateTime now = moment(random);
      // No clock is changed at noon.
      LocalTime time = LocalTime.of(12, random.nextInt(60));
      DayOfWeek day = DayOfWeek.of(1 + random.nextInt(7));
      String name = day.name().substring(0, 3 + random.nextInt(day.name().length() - 2));
      String word = random.nextBoolean() ? name : name.toLowerCase(Locale.ROOT);

      ZonedDateTime hour = parsed(time.toString(), now);
      assertThat(hour.toLocalTime()).as("%s at %s", time, now).isEqualTo(time);
      assertThat(Duration.between(now, hour)).isPositive().isLessThanOrEqualTo(hours(25));

      ZonedDateTime both = parsed(word + " " + time, now);
      assertThat(both.getDayOfWeek()).as("%s %s at %s", word, time, now).isEqualTo(day);
      assertThat(both.toLocalTime()).isEqualTo(time);
      assertThat(Duration.between(now, both)).isPositive().isLessThanOrEqualTo(hours(7 * 24 + 1));

      ZonedDateTime whole = parsed(word, now);
      assertThat(whole.getDayOfWeek()).isEqualTo(day);
      assertThat(ChronoUnit.DAYS.between(now.toLocalDate(), whole.toLocalDate())).isBetween(1L, 7L);

      ZonedDateTime exact = moment(random).truncatedTo(ChronoUnit.SECONDS);
      assertThat(parsed(exact.toInstant().toString(), now)).isEqualTo(exact);
    }
  }

  private static Duration hours(int hours) {
    return Duration.ofHours(hours);
  }

  private static ZonedDateTime moment(Random random) {
    List<String> zones =
        List.of("UTC", "Europe/Berlin", "America/New_York", "Asia/Kolkata", "Australia/Lord_Howe");
    return Instant.ofEpochSecond(1_700_000_000L + random.nextInt(400_000_000))
        .atZone(ZoneId.of(zones.get(random.nextInt(zones.size()))));
  }

  private static ZonedDateTime parsed(String text, ZonedDateTime now) {
    return PointInTime.parse(text, now).orElseThrow().atZone(now.getZone());
  }

  @Seeded({1, 2, 3})
  void anyTextIsATimeOrNoneButNeverThrows(long seed) {
    Random random = new Random(seed);
    String[] pieces = {
      "mon",
      "day",
      "today",
      "2026",
      "-",
      "12",
      "31",
      "T",
      "Z",
      ":",
      " ",
      "00",
      "+",
      "9",
      "d",
      "h",
      "999999999",
      "w",
      ".",
      "P",
      "\u00e9",
      "\t"
    };
    int times = 0;
    for (int i = 0; i < 5_000; i++) {
      StringBuilder text = new StringBuilder();
      for (int n = random.nextInt(9); n > 0; n--) {
        text.append(pieces[random.nextInt(pieces.length)]);
      }
      Optional<Instant> time = PointInTime.parse(text.toString(), moment(random));
      times += time.isPresent() ? 1 : 0;
    }
    assertThat(times).isPositive();
  }
}
