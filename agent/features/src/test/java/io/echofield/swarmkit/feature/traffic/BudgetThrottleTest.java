package io.echofield.swarmkit.feature.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetThrottleTest {
  @ParameterizedTest(name = "{0} times as long, {1} left, {2} to come: {3}")
  @CsvSource({
    "1, 100,  90, 1",
    "1, 100, 109, 1",
    "1, 100, 120, 2",
    "1, 100, 250, 3",
    "1, 100, 999, 4",
    "2, 100, 190, 2",
    "2, 100,  90, 2",
    "2, 100,  79, 1",
    "4, 100, 230, 3",
    "4, 100,   0, 3",
    "1,   0,   0, 4",
    "4,   0,  10, 4"
  })
  void aLinkIsAsSlowAsItsBudgetNeeds(int slower, long left, double forecast, int next) {
    assertThat(BudgetThrottle.nextSlowdown(slower, left, forecast)).isEqualTo(next);
  }

  @Test
  void theSameForecastNeverMakesALinkSlowerAndThenFasterAgain() {
    for (int forecast = 0; forecast < 1_000; forecast++) {
      int pace = 1;
      for (int i = 0; i < BudgetThrottle.SLOWDOWN_MAX; i++) {
        pace = BudgetThrottle.nextSlowdown(pace, 100, forecast);
      }
      assertThat(BudgetThrottle.nextSlowdown(pace, 100, forecast))
          .as("forecast " + forecast)
          .isEqualTo(pace);
    }
  }
}
