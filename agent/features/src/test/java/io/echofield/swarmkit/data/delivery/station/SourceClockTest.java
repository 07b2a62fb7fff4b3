package io.echofield.swarmkit.data.delivery.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.data.clock.SimulatedClocks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceClockTest {
  private static final long DAY = 86_400_000;

  private final SimulatedClocks machine = new SimulatedClocks();
  private SourceClock.Times saved = new SourceClock.Times(0, 0, 0, 0);
  private SourceClock clock = new SourceClock(machine, true, saved);
  private long produced;
  private int saves;

  private void run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      machine.run(1_000);
      SourceClock.Times times = clock.times(produced);
      if (clock.pollSave()) {
        saved = times;
        saves++;
      }
    }
  }

  private void cutPower(long days) {
    machine.step(days * DAY);
    clock = new SourceClock(machine, true, saved);
  }

  private long silentDaysAfter(int seconds) {
    run(seconds);
    return clock.silentMillis(produced) / DAY;
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 38, 120, 599, 3_600})
  void aPowerCutLosesAtMostAFifthOfTheRun(int seconds) {
    run(seconds);
    cutPower(1);
    assertThat(clock.now()).isBetween(seconds * 800L, seconds * 1_000L);
  }

  @Test
  void aLongRunSavesEveryTenMinutes() {
    run(3_600);
    saves = 0;
    run(3_600);
    assertThat(saves).isEqualTo(6);
  }

  @Test
  void aStopCountsAfterSomeMinutesAndUntilNewData() {
    run(600);
    cutPower(3);
    assertThat(silentDaysAfter(20)).isZero();
    cutPower(0);
    assertThat(silentDaysAfter(170)).isZero();
    assertThat(silentDaysAfter(10)).isEqualTo(3);
    cutPower(1);
    assertThat(silentDaysAfter(0)).isEqualTo(3);
    produced = clock.now();
    assertThat(silentDaysAfter(600)).isZero();
  }

  @Test
  void withWakesOfTwoMinutesAStopCountsOneWakeLater() {
    run(120);
    for (int day = 0; day < 4; day++) {
      cutPower(1);
      assertThat(silentDaysAfter(120)).isEqualTo(day);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {3, 30, 20_000})
  void aClockThatIsSetLateRevealsTheStop(long daysBehind) {
    run(600);
    cutPower(3 - daysBehind);
    assertThat(silentDaysAfter(300)).isZero();
    machine.step(daysBehind * DAY);
    assertThat(silentDaysAfter(1)).isEqualTo(3);
  }

  @Test
  void aClockThatIsSetAfterNewDataIsNoStopButASuspensionIs() {
    run(10);
    produced = clock.now();
    run(10);
    machine.step(5 * DAY);
    assertThat(silentDaysAfter(600)).isZero();
    machine.suspend(2 * DAY);
    assertThat(silentDaysAfter(100)).isZero();
    assertThat(silentDaysAfter(100)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(longs = {-800, 3_650})
  void aJumpOfYearsIsIgnored(long days) {
    run(600);
    cutPower(days);
    assertThat(silentDaysAfter(600)).isZero();
    cutPower(1);
    assertThat(silentDaysAfter(600)).isEqualTo(1);
  }
}
