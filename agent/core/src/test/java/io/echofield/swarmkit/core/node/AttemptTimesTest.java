package io.echofield.swarmkit.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AttemptTimesTest {
  private static final long CREATED = 1_800_000_000_000L;
  private static final long ERROR = 120 * 86_400_000L;

  @Test
  void oneClockGivesTheDurationEvenIfItIsWrong() {
    for (long start : new long[] {CREATED, CREATED - ERROR, CREATED + ERROR}) {
      assertThat(AttemptTimes.seconds(CREATED, start, start + 72_000)).contains(72L);
    }
  }

  @Test
  void clocksThatDisagreeGiveNoDuration() {
    assertThat(AttemptTimes.seconds(CREATED, CREATED - ERROR, CREATED)).isEmpty();
    assertThat(AttemptTimes.seconds(CREATED, CREATED + ERROR, CREATED + 72_000)).isEmpty();
  }
}
