package io.echofield.swarmkit.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StepTimeoutTest {
  private final StepTimeout progress = new StepTimeout(1_000);

  @Test
  void timeCountsFromTheStartOfTheStep() {
    assertThat(progress.stalledMillis(List.of(), 4_000)).isEqualTo(3_000);
  }

  @Test
  void aNewFactIsProgressHoweverLateItComes() {
    assertThat(progress.stalledMillis(List.of("a"), 2_000)).isZero();
    assertThat(progress.stalledMillis(List.of("a"), 9_000)).isEqualTo(7_000);
    assertThat(progress.stalledMillis(List.of("a", "b"), 900_000)).isZero();
  }

  @Test
  void aFactThatDisappearsOrReturnsIsNoProgress() {
    assertThat(progress.stalledMillis(List.of("a", "b"), 2_000)).isZero();
    assertThat(progress.stalledMillis(List.of("a"), 3_000)).isEqualTo(1_000);
    assertThat(progress.stalledMillis(List.of("a", "b"), 4_000)).isEqualTo(2_000);
  }
}
