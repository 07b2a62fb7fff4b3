package io.echofield.swarmkit.feature.schedules;

import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.DAY;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.HOUR;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.MINUTE;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.RUN;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.STEP;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.at;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.every;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.schedule;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.text.WaitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulerTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final RunResult FULL = new RunResult(false, "exit 23");
  private static final RunResult FINE = new RunResult(true, "fine");
  private static final ExecutionGate.Verdict PAUSED =
      new ExecutionGate.Wait(WaitCode.WAIT_SWARM_PAUSED.reason());

  private static SimulatedMachine machine(String localTime, String action, Timetable when) {
    SimulatedMachine machine = new SimulatedMachine(BERLIN, localTime, schedule(action, when));
    machine.boot();
    return machine;
  }

  /** At noon on 1 June, with a schedule for 03:00. */
  private static SimulatedMachine nightly(String action) {
    return machine("2027-06-01T12:00", action, at("03:00"));
  }

  @Test
  void aTimeThatDaylightSavingSkipsRunsAtTheChangeAndOneThatItRepeatsRunsOnce() throws Exception {
    SimulatedMachine spring = machine("2027-03-27T12:00", "maps", at("02:15", "02:45"));
    spring.runFor(DAY);
    SimulatedMachine autumn = machine("2027-10-30T12:00", "maps", at("02:30"));
    autumn.runFor(2 * DAY);

    assertThat(spring.startTimes()).containsExactly("03-28T03:00+02:00");
    assertThat(autumn.startTimes()).containsExactly("10-31T02:30+02:00", "11-01T02:30+01:00");
  }

  @Test
  void anIntervalKeepsToItsWeekdays() throws Exception {
    SimulatedMachine machine =
        machine("2027-06-01T12:00", "sync", Timetable.every(HOUR, EnumSet.of(DayOfWeek.SATURDAY)));
    machine.runFor(7 * DAY);

    assertThat(machine.startTimes()).hasSize(24).allMatch(time -> time.startsWith("06-05"));
    assertThat(machine.status().nextRunMillis())
        .isBetween(machine.millis("2027-06-12T00:00"), machine.millis("2027-06-12T01:00"));
  }

  @Test
  void theStartsOfAFleetAreSpread() {
    Map<Long, Long> byMinute =
        IntStream.rangeClosed(1, 100)
            .mapToObj(number -> every(5 * MINUTE).delayMillis(new NodeId("van-" + number)))
            .collect(Collectors.groupingBy(delay -> delay / MINUTE, Collectors.counting()));

    assertThat(byMinute).containsOnlyKeys(0L, 1L, 2L, 3L, 4L);
    assertThat(byMinute.values()).allMatch(count -> count >= 10 && count <= 30);
  }

  @Test
  void aRunThatStillRunsIsNotStartedAgain() throws Exception {
    SimulatedMachine machine =
        machine("2027-06-01T12:00", "sync", at("13:00", "13:10", "13:20", "13:30"));
    machine.runMillis = 25 * MINUTE;
    machine.runFor(3 * HOUR);

    assertThat(machine.startTimes()).containsExactly("06-01T13:00+02:00", "06-01T13:30+02:00");
    assertThat(machine.ledger).isEmpty();
  }

  @Test
  void aNewOrChangedScheduleHasMissedNothing() throws Exception {
    SimulatedMachine machine = nightly("maps");
    machine.runFor(HOUR);
    machine.schedules = List.of(schedule("maps", at("12:30")));
    machine.runFor(DAY);

    assertThat(machine.startTimes()).containsExactly("06-02T12:30+02:00");
  }

  @ParameterizedTest
  @CsvSource({"maps, 1", "reboot, 0"})
  void aLongPauseLeavesOneRunButNoRestart(String action, int runs) throws Exception {
    SimulatedMachine machine = nightly(action);
    machine.verdict = PAUSED;
    machine.runFor(3 * DAY);
    assertThat(machine.status().waitReason().stream()).hasSize(runs);
    machine.verdict = RUN;
    machine.runFor(HOUR);

    assertThat(machine.starts).hasSize(runs);
    assertThat(machine.ledger).isEmpty();
  }

  @Test
  void aRebootIsNotRepeatedIfTheClockComesUpBehind() throws Exception {
    SimulatedMachine machine = nightly("reboot");
    machine.ofRoot = Optional.of(FINE);
    machine.runFor(15 * HOUR + STEP);
    machine.clockOffMillis = -40 * MINUTE;
    machine.bootAfter(MINUTE);
    machine.runFor(5 * HOUR);

    assertThat(machine.starts).hasSize(1);
    assertThat(machine.status().result()).isEqualTo("fine");
    assertThat(machine.ledger).isEmpty();
  }

  @Test
  void aClockThatJumpsEveryMinuteCausesAtMostOneRunAnHourBesideThoseThatItHitsExactly()
      throws Exception {
    SimulatedMachine machine = nightly("maps");
    SplittableRandom random = new SplittableRandom(1);
    for (int minute = 0; minute < 600; minute++) {
      machine.clockOffMillis = random.nextLong(1_000) * DAY;
      machine.runFor(MINUTE);
    }

    assertThat(machine.starts).hasSizeBetween(1, 10);
  }

  @Test
  void withoutAClockIntervalsAddUpOverShortLivesAndTimesOfDayWait() throws Exception {
    SimulatedMachine machine =
        new SimulatedMachine(
            BERLIN,
            "2027-06-01T12:00",
            schedule("maps", at("01:10")),
            schedule("sync", every(6 * HOUR)));
    for (int boot = 0; boot < 48; boot++) {
      machine.bootIn1970After(HOUR);
      machine.runFor(HOUR + MINUTE);
    }

    assertThat(machine.starts)
        .extracting(SimulatedMachine.Start::schedule)
        .containsOnly("sync")
        .hasSizeBetween(7, 8);
    assertThat(machine.status().waitReason().orElseThrow().is(WaitCode.WAIT_CLOCK)).isTrue();
  }

  @Test
  void nothingStartsUnlessItIsOnDisk() throws Exception {
    SimulatedMachine machine = nightly("maps");
    machine.runFor(HOUR);
    machine.diskFull = true;
    machine.runFor(DAY);
    assertThat(machine.starts).isEmpty();
    assertThat(machine.scheduler.storeError()).isPresent();
    machine.diskFull = false;
    machine.refusesStart = true;
    machine.runFor(HOUR);
    machine.refusesStart = false;
    machine.bootAfter(0);
    machine.runFor(HOUR);

    assertThat(machine.starts).hasSize(1);
    assertThat(machine.ledger).isEmpty();
  }

  @Test
  void writesTwiceForEachRunAndNotBetween() throws Exception {
    SimulatedMachine machine = nightly("maps");
    machine.runFor(3 * DAY);

    assertThat(machine.writes).isEqualTo(1 + 2 * 3);
  }

  @Test
  void onlyTheFirstFailureAndTheRecoveryAreTasksAlsoOverRestarts() throws Exception {
    SimulatedMachine machine = nightly("maps");
    machine.result = FULL;
    machine.runFor(2 * DAY);
    machine.bootAfter(0);
    machine.runFor(DAY);
    assertThat(machine.status().findings().readings())
        .contains(new Reading("maps_bad_runs", 3_000, HealthState.DEGRADED));
    machine.result = FINE;
    machine.runFor(2 * DAY);

    assertThat(machine.ledger).containsExactly("failed: exit 23", "done: fine", "cancel 0");
    assertThat(machine.status().failures()).isZero();
  }

  @Test
  void aFailureOnAFullDiskIsWrittenLater() throws Exception {
    SimulatedMachine machine = nightly("maps");
    machine.result = FULL;
    machine.runFor(15 * HOUR + STEP);
    machine.diskFull = true;
    machine.runFor(HOUR);
    machine.diskFull = false;
    machine.runFor(HOUR);

    assertThat(machine.ledger).containsExactly("failed: exit 23");
  }

  @Test
  void aScheduleThatFlapsDoesNotFillTheLedger() throws Exception {
    SimulatedMachine machine = machine("2027-06-01T12:00", "sync", every(2 * MINUTE));
    for (int run = 0; run < 300; run++) {
      machine.result = run % 2 == 0 ? FULL : FINE;
      machine.runFor(2 * MINUTE);
    }

    assertThat(machine.ledger).filteredOn(line -> line.startsWith("failed")).hasSizeBetween(10, 13);
  }

  @Test
  void aTaskThatDoesTheSameEndsTheFailure() throws Exception {
    SimulatedMachine machine = nightly("maps");
    machine.verdict = new ExecutionGate.Refuse("no such script");
    machine.runFor(DAY);
    machine.scheduler.onActionEnded(
        new Scheduler.Completion(TaskId.ROSTER, new ActionName("other"), Map.of(), FINE, false));
    machine.runFor(MINUTE);
    assertThat(machine.status().failures()).isOne();
    machine.scheduler.onActionEnded(
        new Scheduler.Completion(TaskId.ROSTER, new ActionName("maps"), Map.of(), FINE, false));
    machine.runFor(MINUTE);

    assertThat(machine.status().failures()).isZero();
    assertThat(machine.ledger).containsExactly("failed: no such script", "cancel 0");
  }

  @Test
  void removingAScheduleEndsItsFailure() throws Exception {
    SimulatedMachine machine = nightly("maps");
    machine.result = FULL;
    machine.runFor(DAY);
    machine.schedules = List.of();
    machine.bootAfter(0);
    machine.runFor(HOUR);
    machine.bootAfter(0);

    assertThat(machine.ledger).containsExactly("failed: exit 23", "cancel 0");
    assertThat(machine.scheduler.hasRemoved()).isFalse();
  }

  @Test
  void whereRunsNeedApprovalOneTaskWaitsAtATime() throws Exception {
    SimulatedMachine machine = nightly("maps");
    machine.verdict = new ExecutionGate.Wait(WaitCode.WAIT_APPROVAL.reason());
    machine.runFor(3 * DAY);
    assertThat(machine.ledger).containsExactly("open");
    assertThat(machine.status().waitReason().orElseThrow().is(WaitCode.WAIT_APPROVAL)).isTrue();
    machine.open.forEach(task ->
        machine.scheduler.onActionEnded(
            new Scheduler.Completion(task, new ActionName("maps"), Map.of(), FULL, false)));
    machine.open.clear();
    machine.runFor(DAY);

    assertThat(machine.status().failures()).isOne();
    assertThat(machine.ledger).containsExactly("open", "open");
    assertThat(machine.starts).isEmpty();
  }

  @Test
  void aDamagedFileCountsAsNone(@TempDir Path folder) throws IOException {
    ScheduleFile file = new ScheduleFile(folder);
    file.write(Map.of("clock", 5));
    assertThat(file.read().get("clock")).isEqualTo(5);

    for (String damage : List.of("", "{\"clock\": ", "[1]", "\0\0\0")) {
      Files.writeString(folder.resolve("schedules.json"), damage);
      assertThat(file.read()).isEmpty();
    }
  }
}
