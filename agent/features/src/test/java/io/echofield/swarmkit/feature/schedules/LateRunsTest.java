package io.echofield.swarmkit.feature.schedules;

import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.DAY;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.HOUR;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.MINUTE;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.at;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.every;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.schedule;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.text.WaitCode;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs that are made up, wait for another job, last long, or meet a new time zone. */
class LateRunsTest {
  private static SimulatedMachine atNoon(ScheduledAction... schedules) throws Exception {
    SimulatedMachine machine =
        new SimulatedMachine(ZoneId.of("Europe/Berlin"), "2027-06-01T12:00", schedules);
    machine.oneAtATime = true;
    machine.boot();
    machine.runFor(MINUTE);
    return machine;
  }

  private static ScheduledAction beside(String action, Timetable when) {
    return ScheduledAction.withUniqueName(
        List.of(), new ActionName(action), new TreeMap<>(), when, false, true, true);
  }

  private static List<String> started(SimulatedMachine machine) {
    return machine.starts.stream().map(SimulatedMachine.Start::schedule).toList();
  }

  @ParameterizedTest
  @CsvSource({"24, on, off, false", "34, off, on, false", "24, on, off, true", "34, off, on, true"})
  void missedRunsAreMadeUpInTheOrderOfTheirTimes(
      int hours, String first, String last, boolean paused) throws Exception {
    Timetable evening = at("18:00");
    SimulatedMachine machine =
        atNoon(
            beside("off", at("06:00")),
            schedule(
                "on",
                new Timetable(
                    evening.timesOfDay(), 0, evening.weekdays(), 5 * MINUTE, Optional.empty())));
    machine.runMillis = 3 * MINUTE;
    if (paused) {
      machine.verdict = new ExecutionGate.Wait(WaitCode.WAIT_SWARM_PAUSED.reason());
      machine.runFor(hours * HOUR);
      assertThat(machine.status().skippedRuns()).as("a pause is no problem").isEmpty();
      machine.verdict = SimulatedMachine.RUN;
    } else {
      machine.bootAfter(hours * HOUR);
    }
    machine.runFor(HOUR);

    assertThat(started(machine)).containsExactly(first, last);
    assertThat(machine.starts.get(1).millis() - machine.starts.get(0).millis())
        .isGreaterThanOrEqualTo(machine.runMillis);
  }

  @Test
  void aMissedRunComesBeforeOneThatIsDueRightAfterTheStart() throws Exception {
    Timetable evening = at("18:00");
    SimulatedMachine machine =
        atNoon(
            schedule("off", at("06:00")),
            schedule(
                "on",
                new Timetable(
                    evening.timesOfDay(), 0, evening.weekdays(), 5 * MINUTE, Optional.empty())));
    machine.bootAfter(18 * HOUR - 2 * MINUTE);
    machine.runFor(HOUR);

    assertThat(started(machine)).containsExactly("on", "off");
  }

  @ParameterizedTest
  @CsvSource({
    "870, Europe/Athens, 06-02T03:30+03:00 06-03T03:00+03:00",
    "930, Europe/London, 06-02T02:00+01:00 06-03T03:00+01:00",
    "600, Asia/Tokyo, 06-03T03:00+09:00"
  })
  void aNewTimeZoneAppliesAndASmallStepNeitherSkipsNorRepeatsARun(
      int minutes, ZoneId zone, String starts) throws Exception {
    SimulatedMachine machine = atNoon(schedule("maps", at("03:00")));
    machine.runFor((minutes - 1) * MINUTE);
    machine.zone = zone;
    machine.runFor(DAY + 2 * HOUR);

    assertThat(String.join(" ", machine.startTimes())).isEqualTo(starts);
  }

  @Test
  void runsThatALongJobCostsAreReportedUntilTheNextOneHasEnded() throws Exception {
    SimulatedMachine machine =
        atNoon(schedule("sample", at("13:10", "13:20", "13:30")), schedule("backup", at("13:00")));
    machine.runMillis = HOUR;
    machine.runFor(HOUR + 12 * MINUTE);
    assertThat(machine.shown).containsExactly("schedule backup: at 13:00");
    assertThat(machine.status().skippedRuns()).isEmpty();
    machine.runFor(5 * MINUTE);
    assertThat(machine.status().skippedRuns()).hasValue(0);
    machine.runFor(20 * MINUTE);
    assertThat(machine.status().findings().readings())
        .contains(new Reading("sample_left_out", 2_000, HealthState.DEGRADED));

    machine.runMillis = MINUTE;
    machine.runFor(HOUR);
    assertThat(machine.status().skippedRuns()).isEmpty();
  }

  @Test
  void theUsualWaitForAnotherScheduleIsNoProblem() throws Exception {
    SimulatedMachine machine =
        atNoon(schedule("upload", at("13:01")), schedule("backup", at("13:00")));
    machine.runMillis = HOUR;
    machine.runFor(DAY + HOUR + 50 * MINUTE);

    assertThat(machine.status().waitReason()).isPresent();
    assertThat(machine.status().skippedRuns()).isEmpty();
  }

  @Test
  void aRebootThatALongJobCostsStaysReportedOverARestart() throws Exception {
    SimulatedMachine machine =
        atNoon(schedule("reboot", at("13:10")), schedule("backup", at("13:00")));
    machine.runMillis = HOUR;
    machine.runFor(3 * HOUR);
    machine.bootAfter(0);

    assertThat(started(machine)).containsExactly("backup");
    assertThat(machine.status().skippedRuns()).hasValue(1);
  }

  @Test
  void slowIntervalsStarveNoQuickOne() throws Exception {
    SimulatedMachine machine =
        atNoon(
            schedule("a", every(3 * MINUTE)),
            schedule("b", every(4 * MINUTE)),
            schedule("c", every(MINUTE)));
    machine.runMillis = 10 * MINUTE;
    machine.runFor(10 * HOUR);

    assertThat(started(machine)).filteredOn("c"::equals).hasSizeGreaterThan(18);
  }

  @Test
  void onlyAnUnusuallyLongRunBecomesATaskAndItsCancelIsNoFailure() throws Exception {
    SimulatedMachine machine = atNoon(schedule("sync", at("13:00")));
    machine.runMillis = 2 * MINUTE;
    machine.runFor(5 * DAY);
    assertThat(machine.shown).as("the first run").hasSize(1);

    machine.runMillis = HOUR;
    machine.result = new RunResult(false, "the script was stopped");
    machine.cancelled = true;
    machine.runFor(DAY);
    assertThat(machine.shown).hasSize(2);
    assertThat(machine.status().failures()).isZero();

    machine.cancelled = false;
    machine.runFor(DAY);
    assertThat(machine.status().failures()).isOne();
    assertThat(machine.ledger).as("its own task shows the failure").isEmpty();
  }

  @Test
  void aScriptWithoutATimeoutIsNeverLateAndRecoversByRunning() throws Exception {
    SimulatedMachine machine = atNoon(beside("logger", SimulatedMachine.cron("* * * * *")));
    machine.runMillis = 1_000 * HOUR;
    machine.runFor(HOUR);
    assertThat(machine.starts).hasSize(1);
    assertThat(machine.status().skippedRuns()).isEmpty();

    machine.restartAgent();
    machine.runFor(MINUTE);
    assertThat(machine.status().failures()).isOne();
    machine.runFor(3 * MINUTE);
    assertThat(machine.starts).hasSize(2);
    assertThat(machine.status().failures()).isZero();
  }
}
