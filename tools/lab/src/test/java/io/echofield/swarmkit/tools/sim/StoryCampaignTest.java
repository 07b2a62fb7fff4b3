package io.echofield.swarmkit.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoryCampaignTest {
  private static final int SCHEDULES = 25;

  @Test
  void aFleetRepairsOneNodeAtATimeAndNotWhileMostAreUnhealthy() throws Exception {
    StoryCampaign.Summary summary =
        StoryCampaign.run(
            HealingSchedule::run,
            1,
            SCHEDULES,
            Runtime.getRuntime().availableProcessors(),
            (seed, passed) -> {});
    assertThat(summary.failures()).isEmpty();
    assertThat(summary.schedules()).isEqualTo(SCHEDULES);
    // Otherwise nothing was checked.
    assertThat(summary.deeds()).isGreaterThan(SCHEDULES);
  }

  @Test
  void eachLastingSilenceIsReportedOnceAndNothingElseIs() throws Exception {
    int schedules = 12;
    StoryCampaign.Summary summary =
        StoryCampaign.run(
            AlarmSchedule::run,
            1,
            schedules,
            Runtime.getRuntime().availableProcessors(),
            (seed, passed) -> {});
    assertThat(summary.failures()).isEmpty();
    assertThat(summary.schedules()).isEqualTo(schedules);
    // Otherwise nothing was checked.
    assertThat(summary.deeds()).isGreaterThan(4L * schedules);
  }

  /**
   * Metered nodes lose the one that reports to them, or hear two of them, or brokers are joined.
   */
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {56, 71, 84, 88, 282, 315, 509, 928})
  void aMeteredNodeReportsNoFalseSilenceOrReturn(long seed) {
    assertThat(AlarmSchedule.run(seed).violations()).isEmpty();
  }
}
