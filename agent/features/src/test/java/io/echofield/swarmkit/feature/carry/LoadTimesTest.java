package io.echofield.swarmkit.feature.carry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoadTimesTest {
  private static final long DAY = 86_400_000;

  private final LoadTimes times = new LoadTimes();

  @Test
  void aTimeBeforeJoiningOrInTheFutureIsHidden() {
    times.observe(300 * DAY, 0, 200 * DAY);
    assertThat(times.shown(180 * DAY, 300 * DAY)).isZero();
    assertThat(times.shown(301 * DAY, 300 * DAY)).isZero();
    assertThat(times.shown(250 * DAY, 300 * DAY)).isEqualTo(250 * DAY);
  }

  @Test
  void settingTheClockHidesOnlyEarlierTimes() {
    times.observe(180 * DAY, 0, 0);
    times.observe(181 * DAY, DAY, 0);
    assertThat(times.shown(180 * DAY, 181 * DAY)).isEqualTo(180 * DAY);
    times.observe(301 * DAY, DAY, 0);
    assertThat(times.shown(180 * DAY, 303 * DAY)).isZero();
    assertThat(times.shown(302 * DAY, 303 * DAY)).isEqualTo(302 * DAY);
  }
}
