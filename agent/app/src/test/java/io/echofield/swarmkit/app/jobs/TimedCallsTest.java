package io.echofield.swarmkit.app.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Waits;
import org.junit.jupiter.api.Test;

class TimedCallsTest {
  private static final int CALLS = 5_000;

  @Test
  void aNewCallMayStartImmediatelyAfterAnAnswer() throws Exception {
    TimedCalls calls = new TimedCalls("test");
    long deadline = Waits.ampleDeadlineNanos();
    for (int i = 0; i < CALLS; i++) {
      int answer = i;
      assertThat(TimedCalls.await(calls.start("share", () -> answer), deadline)).isEqualTo(i);
    }
    calls.stop(0);
  }
}
