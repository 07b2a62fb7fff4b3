package io.echofield.swarmkit.machine.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** When a unit that systemd restarts each time counts as failing. */
class UnitRestartsTest {
  private final UnitRestarts restarts = new UnitRestarts();

  @Test
  void aUnitThatFailsRepeatedlyIsReported() {
    assertThat(seen(0, "running", 0)).isEmpty();
    assertThat(seen(20, "auto-restart", 1)).isEmpty();
    assertThat(seen(50, "running", 2)).isEmpty();
    assertThat(seen(90, "running", 3)).contains("restarted 3 times in 90 s: exit code 7");
    assertThat(seen(300, "running", 14)).contains("restarted 14 times in 5 min: exit code 7");
  }

  /** The counter of a unit that has failed once a month since the last start of the machine. */
  @Test
  void oldFailuresDoNotCount() {
    assertThat(seen(0, "running", 40)).isEmpty();
    assertThat(seen(10, "running", 42)).isEmpty();
    assertThat(seen(1_000, "running", 43)).isEmpty();
    assertThat(seen(1_010, "running", 45)).isEmpty();
    assertThat(seen(1_020, "running", 46)).contains("restarted 3 times in 20 s");
  }

  @Test
  void aManualStartResetsTheCount() {
    seen(0, "running", 0);
    assertThat(seen(10, "auto-restart", 9)).isPresent();
    assertThat(seen(20, "running", 0)).isEmpty();
    assertThat(seen(30, "running", 2)).isEmpty();
  }

  /** Some units work for a moment and end, and {@code Restart=always} repeats that. */
  @Test
  void aUnitThatEndsWellIsRestartedAsIntended() {
    seen(0, "running", 0);
    assertThat(restarts.observe(unit("auto-restart", 9, "success"), seconds(10))).isEmpty();
    assertThat(seen(20, "running", 19)).isEmpty();
  }

  /** Whether that is intended shows only in its work. */
  @Test
  void aRestartingUnitWithoutProofOfWorkIsReportedHoweverItEnds() {
    seen(0, "running", 0);
    restarts.observe(unit("auto-restart", 2, "success"), seconds(10));
    assertThat(restarts.suspectedLoop(seconds(10))).isEmpty();
    restarts.observe(unit("auto-restart", 62, "success"), seconds(300));
    assertThat(restarts.suspectedLoop(seconds(300))).contains("restarted 62 times in 5 min");
    assertThat(restarts.suspectedLoop(seconds(9_000))).isEmpty();
  }

  @Test
  void aRestartEachQuarterOfAnHourIsASlowLoop() {
    for (int i = 0; i < 4; i++) {
      assertThat(seen(900 * i, "running", i)).isEmpty();
    }
    assertThat(restarts.suspectedLoop(seconds(2_700))).contains("restarted 3 times in 45 min");
  }

  private Optional<String> seen(int second, String state, int count) {
    return restarts.observe(unit(state, count, "exit-code"), seconds(second));
  }

  private static UnitReport unit(String state, int count, String result) {
    return new UnitReport(
        Map.of(
            "SubState",
            state,
            "NRestarts",
            String.valueOf(count),
            "Result",
            result,
            "ExecMainCode",
            "1",
            "ExecMainStatus",
            "7"));
  }

  private static long seconds(int count) {
    return TimeUnit.SECONDS.toNanos(count);
  }
}
