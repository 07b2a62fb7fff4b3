package io.echofield.swarmkit.tools.sim.nearby;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Seeded;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.sim.ScenarioCampaign;

class NearbyScheduleTest {
  @Seeded({1, 2, 3, 4, 9, 77})
  @Shows({"N-7", "N-9", "N-10", "N-12"})
  void neighboursSyncWithoutTheBase(long seed) {
    ScenarioCampaign.Result result = NearbySchedule.run(seed, 2, 5);

    assertThat(result.violations()).isEmpty();
    assertThat(result.actions()).isPositive();
  }
}
