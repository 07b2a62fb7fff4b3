package io.echofield.swarmkit.feature.schedules;

import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.DAY;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.HOUR;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.MINUTE;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.cron;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Sizes;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The times of crontab lines. The properties echofield.seed and echofield.cron.lines try others.
 */
class CronLineTest {
  private static final long SEED = Long.getLong("echofield.seed", 1);
  private static final int LINES_PER_ZONE =
      Integer.getInteger("echofield.cron.lines", Sizes.shortened(2, 25));
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final long BEGIN = Instant.parse("2028-01-01T00:00:00Z").toEpochMilli();
  private static final int MINUTES = 366 * 24 * 60;

  /** Santiago changes at midnight, and Lord Howe by half an hour. */
  @ParameterizedTest
  @ValueSource(
      strings = {"Europe/Berlin", "America/New_York", "America/Santiago", "Australia/Lord_Howe"})
  @Shortened
  @Needs.Time
  @Gate
  void generatedLinesFireWhenAClockThatLooksEachMinuteFindsThem(String name) {
    ZoneId zone = ZoneId.of(name);
    Random random = new Random(SEED + name.hashCode());
    List<LocalDateTime> clock =
        LongStream.rangeClosed(0, MINUTES)
            .mapToObj(minute ->
                LocalDateTime.ofInstant(Instant.ofEpochMilli(BEGIN + minute * MINUTE), zone))
            .toList();
    for (int i = 0; i < LINES_PER_ZONE; i++) {
      RandomCronLine line = new RandomCronLine(random);
      List<Long> expected = eachMinute(line, clock);
      if (CronLine.read(line.text()) instanceof Decoded.Rejected<CronLine> refused) {
        assertThat(refused.reason()).as(line.text()).startsWith("never fires");
        assertThat(expected).as(line.text()).isEmpty();
        continue;
      }
      Timetable when = cron(line.text());
      long before = BEGIN;
      for (int at = 0; at < expected.size(); at++) {
        long due = expected.get(at);
        // Of a line with many starts, only a sample and those where the day or the offset changes.
        if (at % (1 + expected.size() / 100) == 0
            || due - before > DAY / 2
            || isNearChange(due, zone)) {
          assertThat(when.next(before, zone, 0)).as(line.text()).isEqualTo(due);
          assertThat(when.latest(due, zone, 0)).as(line.text()).isEqualTo(due);
          assertThat(Math.max(BEGIN, when.latest(due - 1, zone, 0)))
              .as(line.text())
              .isEqualTo(before);
        }
        before = due;
      }
      assertThat(when.next(before, zone, 0))
          .as(line.text())
          .isGreaterThan(BEGIN + MINUTES * MINUTE);
    }
  }

  private static boolean isNearChange(long millis, ZoneId zone) {
    return !zone.getRules()
        .getOffset(Instant.ofEpochMilli(millis - 2 * HOUR))
        .equals(zone.getRules().getOffset(Instant.ofEpochMilli(millis + 2 * HOUR)));
  }

  /** A wildcard follows the clock. Fixed times follow a clock that neither skips nor goes back. */
  private static List<Long> eachMinute(RandomCronLine line, List<LocalDateTime> clock) {
    List<Long> starts = new ArrayList<>();
    LocalDateTime steady = clock.get(0);
    boolean wildcard = line.hasWildcard();
    for (int minute = 1; minute < clock.size(); minute++) {
      boolean fires = wildcard && line.matches(clock.get(minute));
      while (!wildcard && steady.isBefore(clock.get(minute))) {
        steady = steady.plusMinutes(1);
        fires |= line.matches(steady);
      }
      if (fires) {
        starts.add(BEGIN + minute * MINUTE);
      }
    }
    return starts;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "30 4 1,15 * 5 | 2027-01-02 | 2027-01-08T04:30 2027-01-15T04:30 2027-01-22T04:30",
        "0 0 */2 * fri | 2027-01-02 | 2027-01-15T00:00 2027-01-29T00:00 2027-02-05T00:00",
        "0 0 1-31/2 * fri | 2027-01-06 | 2027-01-07T00:00 2027-01-08T00:00 2027-01-09T00:00",
        "0 0 * * 6-7 | 2027-01-01 | 2027-01-02T00:00 2027-01-03T00:00 2027-01-09T00:00",
        "0 0 30 2 mon | 2027-01-01 | 2027-02-01T00:00 2027-02-08T00:00 2027-02-15T00:00",
        "0 0 29 2 */7 | 2027-01-01 | 2032-02-29T00:00 2060-02-29T00:00 2088-02-29T00:00",
        "*/90\t1  * * * | 2027-01-01 | 2027-01-01T01:00 2027-01-02T01:00 2027-01-03T01:00",
        "30 2 * * * | 2027-03-27 | 2027-03-27T02:30 2027-03-28T03:00 2027-03-29T02:30",
        "*/60 2 * * * | 2027-03-27 | 2027-03-27T02:00 2027-03-29T02:00 2027-03-30T02:00",
        "30 2 * * * | 2027-10-31 | 2027-10-31T02:30 2027-11-01T02:30 2027-11-02T02:30",
        "@hourly | 2027-10-31 | 2027-10-31T01:00 2027-10-31T02:00 2027-10-31T02:00",
        "@daily | 2027-01-01 | 2027-01-02T00:00 2027-01-03T00:00 2027-01-04T00:00",
        "@midnight | 2027-01-01 | 2027-01-02T00:00 2027-01-03T00:00 2027-01-04T00:00",
        "@weekly | 2027-01-01 | 2027-01-03T00:00 2027-01-10T00:00 2027-01-17T00:00",
        "@monthly | 2027-01-01 | 2027-02-01T00:00 2027-03-01T00:00 2027-04-01T00:00",
        "@yearly | 2027-01-01 | 2028-01-01T00:00 2029-01-01T00:00 2030-01-01T00:00",
        "@annually | 2027-01-01 | 2028-01-01T00:00 2029-01-01T00:00 2030-01-01T00:00"
      })
  void theNextThreeRuns(String line, String day, String runs) {
    long millis = LocalDateTime.parse(day + "T00:00").atZone(BERLIN).toInstant().toEpochMilli();

    assertThat(cron(line).nextRuns(millis, BERLIN, 0))
        .map(run -> run.toLocalDateTime().toString())
        .containsExactly(runs.split(" "));
  }

  @Test
  void aWildcardThatDaylightSavingAlwaysSkipsHasNoRun() {
    Timetable lastSundayOfMarch = cron("* 2 25-31 3 */7");

    assertThat(lastSundayOfMarch.nextRuns(BEGIN, BERLIN, 0)).isEmpty();
    assertThat(lastSundayOfMarch.latest(BEGIN, BERLIN, 0)).isLessThan(BEGIN);
    assertThat(lastSundayOfMarch.nextRuns(BEGIN, ZoneId.of("UTC"), 0)).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "52 6 1 * * root run-parts /etc/cron.monthly | keep only `52 6 1 * *`, put the command",
        "0 3 * * * /usr/bin/backup | keep only `0 3 * * *`",
        "0 3 * * * 7z a logs | keep only `0 3 * * *`",
        "0 3 * * * mon-check | keep only `0 3 * * *`",
        "@reboot /usr/bin/start | keep only `@reboot`",
        "@daily root backup now please | keep only `@daily`",
        "0 0 12 * * ? | remove the field for seconds",
        "0 0 12 * * MON-FRI | remove the field for seconds",
        "0 0 12 * * * 2030 | remove the field for seconds",
        "0 3 1 | in quotes",
        "'' | in quotes",
        "@every 5m | write @hourly",
        "5/10 * * * * | write 5-59/10",
        "0 22-2 * * * | write 22-23,0-2",
        "0 0 * * mon-sun | write 1-7",
        "0 0 * * fri-mon | write 5-7,0-1",
        "60 * * * * | the minute cannot be `60`; write 0 to 59",
        "0 0 0 * * | write 1 to 31",
        "0 0 * * monday | write 0 to 7, or sun to sat",
        "0 0 L * * | write 1 to 31",
        "0 0 * * 5#2 | write *, a number",
        "*/0 * * * * | write *, a number",
        "1,,2 * * * * | write *, a number",
        "0 0 30 2 * | never fires",
        "0 0 31 4,jun */2 | never fires"
      })
  void aRefusalSaysWhatToWrite(String line, String advice) {
    assertThat(CronLine.read(line).<String>fold(CronLine::text, why -> "no: " + why))
        .startsWith("no: ")
        .contains(advice);
  }

  @Test
  @Shortened
  void aDamagedLineIsRefusedWithAdviceOrHasRuns() {
    Random random = new Random(SEED);
    String signs = "*/,-@ \t0123456789a?#$\\\u0663\n";
    int accepted = 0;
    for (int i = 0; i < 40 * LINES_PER_ZONE; i++) {
      StringBuilder text = new StringBuilder(new RandomCronLine(random).text());
      for (int edits = random.nextInt(1, 4); edits > 0; edits--) {
        int at = random.nextInt(text.length());
        String sign = String.valueOf(signs.charAt(random.nextInt(signs.length())));
        text.replace(at, at + random.nextInt(2), sign.repeat(random.nextInt(9) == 0 ? 12 : 1));
      }
      if (CronLine.read(text.toString()) instanceof Decoded.Rejected<CronLine> refused) {
        assertThat(refused.reason()).as("%s", text).matches(".+; .+");
      } else {
        accepted++;
        assertThat(cron(text.toString()).nextRuns(BEGIN, ZoneId.of("UTC"), 0))
            .as("%s", text)
            .hasSize(3)
            .isSorted();
      }
    }
    assertThat(accepted).isPositive();
  }
}
