package io.echofield.swarmkit.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.tools.sim.check.Checkers;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs a few random schedules; {@code SimIT} runs more. */
@io.echofield.swarmkit.testing.Campaign
class RandomSchedulesTest {
  private static final long FIRST = Sizes.firstSeed();
  private static final int SCHEDULES = Sizes.of("random.schedules", 1, 6);

  @Test
  void everyInvariantHolds() throws InterruptedException {
    SeedRunner campaign =
        new SeedRunner(
            SimRun.withRealKeys(Checkers::all),
            seed -> Schedule.of(seed, Schedule.Nodes.DEFAULT, Schedule.OPERATIONS),
            0);
    int cores = Runtime.getRuntime().availableProcessors();
    SeedRunner.Summary summary =
        campaign.run(FIRST, FIRST + SCHEDULES - 1, cores, (seed, passed) -> {});
    List<String> failures =
        summary.failures().stream()
            .map(failure -> "echofield sim replay " + failure.seed() + ": " + failure.violations())
            .toList();
    assertThat(failures).isEmpty();
    assertThat(summary.schedules()).isEqualTo(SCHEDULES);
  }
}
