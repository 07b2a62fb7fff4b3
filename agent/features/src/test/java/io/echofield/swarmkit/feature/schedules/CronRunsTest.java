package io.echofield.swarmkit.feature.schedules;

import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.DAY;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.HOUR;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.MINUTE;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.at;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.cron;
import static io.echofield.swarmkit.feature.schedules.SimulatedMachine.every;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.text.WaitCode;
import java.time.ZoneId;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a machine starts of cron lines, and of schedules that are not made up. */
class CronRunsTest {
  private static ScheduledAction schedule(String action, Timetable when, boolean catchUp) {
    return ScheduledAction.withUniqueName(
        List.of(), new ActionName(action), new TreeMap<>(), when, false, true, catchUp);
  }

  private static ScheduledAction line(String action, String line) {
    return schedule(action, cron(line), true);
  }

  private static SimulatedMachine booted(String localTime, ScheduledAction... schedules) {
    SimulatedMachine machine =
        new SimulatedMachine(ZoneId.of("Europe/Berlin"), localTime, schedules);
    machine.boot();
    return machine;
  }

  @Test
  void aWildcardRunsInBothHoursThatDaylightSavingRepeats() throws InterruptedException {
    SimulatedMachine machine = booted("2027-10-31T01:50", line("poll", "*/30 * * * *"));
    machine.runFor(2 * HOUR);

    assertThat(machine.startTimes())
        .containsExactly(
            "10-31T02:00+02:00", "10-31T02:30+02:00", "10-31T02:00+01:00", "10-31T02:30+01:00");
  }

  @Test
  void aWildcardFollowsANewZoneAndAClockThatGoesBack() throws InterruptedException {
    SimulatedMachine machine = booted("2027-06-01T12:01", line("poll", "*/10 * * * *"));
    machine.runFor(HOUR);
    machine.zone = ZoneId.of("Europe/Helsinki");
    machine.runFor(HOUR);
    assertThat(machine.starts).hasSize(12);

    machine.clockOffMillis = -90 * MINUTE;
    machine.runFor(HOUR);
    assertThat(machine.starts).hasSize(18);
  }

  @Test
  void aLineKeepsItsMinuteWhileOthersAreMadeUp() throws InterruptedException {
    SimulatedMachine machine =
        booted(
            "2027-06-01T00:30",
            line("first", "0 1 * * *"),
            line("second", "0 2 * * *"),
            line("punctual", "5 3 * * *"));
    machine.runFor(MINUTE);
    machine.runMillis = HOUR;
    machine.bootAfter(149 * MINUTE);
    machine.runFor(2 * HOUR);

    assertThat(machine.starts)
        .map(SimulatedMachine.Start::schedule)
        .containsExactly("first", "punctual", "second");
    assertThat(machine.startTimes()).element(1).isEqualTo("06-01T03:05+02:00");
  }

  @Test
  void rebootRunsOnceForEachBootAlsoWithoutAClock() throws InterruptedException {
    SimulatedMachine machine = booted("2027-06-01T12:00", line("warm-up", "@reboot"));
    machine.runFor(3 * MINUTE);
    machine.restartAgent();
    machine.runFor(DAY);
    machine.restartAgent();
    machine.runFor(HOUR);
    assertThat(machine.starts).hasSize(1);
    assertThat(machine.status().nextRunMillis()).isEqualTo(ScheduleStatus.AT_BOOT_MILLIS);

    machine.bootIn1970After(MINUTE);
    machine.runFor(3 * MINUTE);
    assertThat(machine.starts).hasSize(2);
    machine.clockOffMillis = 0;
    machine.runFor(HOUR);
    assertThat(machine.starts).hasSize(2);
  }

  @Test
  void rebootThatIsAddedLaterWaitsForTheNextBoot() throws InterruptedException {
    SimulatedMachine machine = booted("2027-06-01T12:00");
    machine.runFor(HOUR);
    machine.schedules = List.of(line("warm-up", "@reboot"));
    machine.runFor(HOUR);
    machine.restartAgent();
    machine.runFor(HOUR);
    assertThat(machine.starts).isEmpty();

    machine.bootAfter(MINUTE);
    machine.runFor(MINUTE);
    assertThat(machine.starts).hasSize(1);
  }

  @Test
  void rebootOutlastsAWaitAFullDiskAndAPowerCutDuringItsRun() throws InterruptedException {
    SimulatedMachine machine = booted("2027-06-01T12:00", line("warm-up", "@reboot"));
    machine.runFor(MINUTE);
    machine.verdict = new ExecutionGate.Wait(WaitCode.WAIT_OTHER_ACTION.reason());
    machine.bootAfter(MINUTE);
    machine.runFor(HOUR);
    machine.verdict = SimulatedMachine.RUN;
    machine.diskFull = true;
    machine.restartAgent();
    machine.runFor(HOUR);
    assertThat(machine.starts).hasSize(1);

    machine.diskFull = false;
    machine.runFor(HOUR);
    assertThat(machine.starts).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void withoutCatchUpNoKindOfScheduleMakesUpAMissedRun(boolean catchUp)
      throws InterruptedException {
    for (Timetable when : List.of(cron("0 3 * * *"), at("03:00"), every(DAY))) {
      SimulatedMachine machine = booted("2027-06-01T12:00", schedule("water", when, catchUp));
      machine.runFor(MINUTE);
      machine.bootAfter(2 * DAY);
      machine.runFor(5 * MINUTE);
      assertThat(machine.starts).as(when.text()).hasSize(catchUp ? 1 : 0);
      assertThat(machine.status().skippedRuns()).isEmpty();

      machine.runFor(DAY);
      assertThat(machine.starts).as(when.text()).hasSize(catchUp ? 2 : 1);
    }
  }
}
