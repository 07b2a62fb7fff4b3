package io.echofield.swarmkit.feature.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.link.DataUse;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.Tariff;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TrafficMeterTest {
  private static final LinkName LTE = new LinkName("lte");
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final long MEGABYTE = 1_000_000;

  private long wall = at("2026-12-22T09:00:00Z");
  private long mono;
  private long wire;
  private Map<LinkName, Tariff> tariffs = Map.of();
  private TrafficMeter accounts = new TrafficMeter(now(), BERLIN, tariffs, Map.of());

  private static long at(String time) {
    return Instant.parse(time).toEpochMilli();
  }

  private Now now() {
    return new Now(wall, mono);
  }

  private void pass(Duration time) {
    wall += time.toMillis();
    mono += time.toMillis();
  }

  private void move(long bytes) {
    wire += bytes;
    count();
  }

  private void count() {
    accounts.count(now(), List.of(status(wire)));
  }

  private static LinkStatus status(long wireBytes) {
    return new LinkStatus(
        LTE,
        "mqtt",
        "",
        LinkStatus.State.UP,
        "",
        "",
        0,
        0,
        0,
        0,
        0,
        0,
        false,
        wireBytes,
        Optional.empty());
  }

  /** Sets the clock, which the node notices at its next look. */
  private void setClock(String time) {
    wall = at(time);
    count();
  }

  private void restart() {
    mono = 0;
    wire = 0;
    accounts = new TrafficMeter(now(), BERLIN, tariffs, accounts.snapshot());
  }

  private void budget(long bytes) {
    tariffs = Map.of(LTE, new Tariff(bytes));
    restart();
  }

  private DataUse use() {
    return accounts.usage(now(), LTE).orElseThrow();
  }

  private int pauses() {
    return accounts.updateSlowdowns(now()).get(LTE);
  }

  @Test
  void aDayAndAMonthBeginAtMidnightOfTheMachinesTimeZone() {
    setClock("2026-12-31T22:30:00Z");
    move(500);
    assertThat(use().todayBytes()).isEqualTo(500);
    pass(Duration.ofHours(1));
    assertThat(use().todayBytes()).isZero();
    assertThat(use().monthBytes()).isZero();
    move(20);
    assertThat(use().monthBytes()).isEqualTo(20);
  }

  @Test
  void aRestartNeitherLosesNorDoublesAnything() {
    move(500);
    restart();
    assertThat(use().monthBytes()).isEqualTo(500);
    move(20);
    count();
    restart();
    assertThat(use().monthBytes()).isEqualTo(520);
  }

  @Test
  void countingContinuesWhenAReplacedLinkRestartsAtZero() {
    move(500);
    wire = 0;
    move(20);
    assertThat(use().monthBytes()).isEqualTo(520);
  }

  @Test
  void aLinkThatCannotCountHasNoTraffic() {
    accounts.count(now(), List.of(status(0)));
    assertThat(accounts.usage(now(), LTE)).isEmpty();
  }

  @Test
  void aMachineWithoutABatteryCountsItsFirstMinutesForTheRightDay() {
    move(500);
    wall = at("1970-01-01T00:00:20Z");
    restart();
    move(20);
    pass(Duration.ofMinutes(5));
    setClock("2026-12-22T10:00:00Z");
    assertThat(use().todayBytes()).isEqualTo(520);
    assertThat(use().monthBytes()).isEqualTo(520);
  }

  @Test
  void aTemporarilyWrongClockHidesTheMonthsCountButLosesNothing() {
    move(500);
    pass(Duration.ofDays(2));
    setClock("2031-03-05T10:00:00Z");
    assertThat(use().monthBytes()).isZero();
    pass(Duration.ofHours(3));
    move(20);
    setClock("2026-12-24T13:00:00Z");
    assertThat(use().monthBytes()).isEqualTo(520);
  }

  @Test
  void bytesDatedInTheFutureCountOnceTheClockWasRightForADay() {
    move(500);
    setClock("2027-01-20T10:00:00Z");
    pass(Duration.ofDays(3));
    move(70);
    restart();
    wall = at("2026-12-25T10:00:00Z");
    restart();
    assertThat(use().monthBytes()).isLessThan(570);
    pass(Duration.ofHours(25));
    count();
    assertThat(use().monthBytes()).isEqualTo(570);
    assertThat(accounts.snapshot().get(LTE).days())
        .allSatisfy((day, any) -> assertThat(day).isBefore("2026-12-27"));
  }

  @Test
  void aStaleClockAfterTheStartDoesNotMoveTheMonth() {
    move(500);
    wall = at("2026-11-30T10:00:00Z");
    restart();
    move(20);
    pass(Duration.ofHours(2));
    setClock("2026-12-22T12:00:00Z");
    assertThat(use().monthBytes()).isEqualTo(520);
  }

  @Test
  void theAccountOfALinkStaysSmall() {
    for (int day = 0; day < 400; day++) {
      pass(Duration.ofDays(1));
      move(10);
    }
    assertThat(accounts.snapshot().get(LTE).days()).hasSize(LinkUsage.DAYS_MAX);
    assertThat(use().monthBytes()).isEqualTo(10 * 26);
  }

  @Test
  void thePaceOfAMonthIsThatOfYesterdayAndToday() {
    move(MEGABYTE);
    pass(Duration.ofHours(5));
    assertThat(use().projectedMonthBytes()).isEmpty();
    pass(Duration.ofHours(1));
    assertThat(use().projectedMonthBytes()).hasValue(31 * 4 * MEGABYTE);
    pass(Duration.ofHours(8)); // midnight in Berlin
    for (int hour = 0; hour < 48; hour++) {
      pass(Duration.ofHours(1));
      move(MEGABYTE / 24);
    }
    assertThat(use().projectedMonthBytes().orElseThrow()).isBetween(30 * MEGABYTE, 33 * MEGABYTE);
  }

  @Test
  void thePaceOfTheFirstDayIsRightAlthoughTheClockWasSetLate() {
    wall = at("1970-01-01T00:00:20Z");
    budget(50 * MEGABYTE);
    pass(Duration.ofMinutes(5));
    setClock("2026-12-22T10:00:00Z");
    move(MEGABYTE);
    pass(Duration.ofHours(12));
    assertThat(use().projectedMonthBytes().orElseThrow()).isBetween(61 * MEGABYTE, 62 * MEGABYTE);
  }

  @Test
  void aLinkSlowsDownWhenItsBudgetWouldNotLast() {
    budget(30 * MEGABYTE);
    setClock("2026-12-01T00:00:00Z");
    assertThat(pauses()).isEqualTo(1);
    int slowest = 1;
    int changes = 0;
    int before = 1;
    for (int hour = 0; hour < 30 * 24; hour++) {
      pass(Duration.ofHours(1));
      move(2 * MEGABYTE / 24 / before);
      int now = pauses();
      changes += now == before ? 0 : 1;
      slowest = Math.max(slowest, now);
      before = now;
    }
    assertThat(use().monthBytes()).isBetween(20 * MEGABYTE, 30 * MEGABYTE);
    assertThat(slowest).isBetween(2, 3);
    assertThat(changes).isLessThan(8);
  }

  @Test
  void aUsedUpBudgetMakesALinkAsSlowAsPossibleUntilTheNextMonth() {
    budget(10 * MEGABYTE);
    move(11 * MEGABYTE);
    assertThat(pauses()).isEqualTo(BudgetThrottle.SLOWDOWN_MAX);
    assertThat(use().remainingBytes()).hasValue(0);
    restart();
    assertThat(pauses()).isEqualTo(BudgetThrottle.SLOWDOWN_MAX);
    setClock("2027-01-03T00:00:00Z");
    for (int hour = 0; hour < 3; hour++) {
      pass(Duration.ofHours(1));
      count();
      assertThat(pauses()).isEqualTo(BudgetThrottle.SLOWDOWN_MAX - 1 - hour);
    }
  }

  @Test
  void aLinkSlowsDownImmediatelyAndReturnsToItsPaceHourByHour() {
    budget(50 * MEGABYTE);
    move(47 * MEGABYTE);
    assertThat(pauses()).isEqualTo(BudgetThrottle.SLOWDOWN_MAX);
    pass(Duration.ofDays(19));
    assertThat(pauses()).isEqualTo(BudgetThrottle.SLOWDOWN_MAX - 1);
    pass(Duration.ofMinutes(30));
    assertThat(pauses()).isEqualTo(BudgetThrottle.SLOWDOWN_MAX - 1);
    pass(Duration.ofMinutes(30));
    assertThat(pauses()).isEqualTo(BudgetThrottle.SLOWDOWN_MAX - 2);
  }

  @Test
  void aLinkToASharedAddressUsesUpTheBudgetOfTheMeteredLink() {
    budget(10 * MEGABYTE);
    LinkStatus shared =
        new LinkStatus(
            OwnLinks.shared(1),
            "mqtt",
            "",
            LinkStatus.State.UP,
            "",
            "",
            0,
            0,
            0,
            0,
            0,
            0,
            true,
            4 * MEGABYTE,
            Optional.empty());
    accounts.count(now(), List.of(shared));
    assertThat(use().remainingBytes()).hasValue(6 * MEGABYTE);
  }

  @Test
  void aLinkWithoutABudgetNeverSlowsDown() {
    tariffs = Map.of(LTE, Tariff.OPEN);
    restart();
    move(900 * MEGABYTE);
    assertThat(accounts.updateSlowdowns(now())).isEmpty();
    assertThat(use().slowdownFactor()).isEqualTo(1);
    assertThat(use().remainingBytes()).isEmpty();
  }
}
