package io.echofield.swarmkit.link.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LongPollTimeoutTest {
  private final LongPollTimeout waits = new LongPollTimeout(25);

  private void expect(int seconds, int pulseSeconds) {
    assertThat(waits.seconds()).isEqualTo(seconds);
    assertThat(waits.keepAliveSeconds()).isEqualTo(pulseSeconds);
  }

  @Test
  void aProxyThatEndsSilentCallsGetsKeepAlives() {
    waits.setHubLimits(240, true);
    expect(240, 0);
    waits.recordFailure(60_100);
    expect(240, 0); // once may be chance
    waits.recordFailure(60_050);
    expect(240, 54);
    waits.recordSuccess(240_000);
    expect(240, 54);

    waits.setHubLimits(60, false); // a caller that is not metered
    expect(54, 0);
    waits.setHubLimits(240, true);
    expect(240, 54);
  }

  @Test
  void aProxyThatEndsLongCallsGetsShorterOnes() {
    waits.setHubLimits(240, true);
    for (int i = 0; i < 4; i++) {
      waits.recordFailure(60_000);
    }
    expect(54, 0);
  }

  @Test
  void randomConnectionLossesChangeNothing() {
    waits.setHubLimits(240, true);
    waits.recordFailure(20_000);
    waits.recordFailure(100_000);
    waits.recordFailure(50_000);
    waits.recordSuccess(240_000);
    waits.recordFailure(50_000);
    expect(240, 0);
  }

  @Test
  void aNetworkThatDropsSilentCallsGetsKeepAlives() {
    waits.setHubLimits(240, true);
    waits.recordFailure(255_000);
    waits.recordFailure(255_000);
    expect(240, 60);
    waits.recordSuccess(LongPollTimeout.TRIAL_MILLIS_MIN);
    expect(240, 60); // trying a longer wait could delay news by minutes
    waits.recordFailure(255_000);
    waits.recordFailure(255_000);
    expect(60, 0);
  }

  @Test
  void aHubThatSendsNothingMeanwhileGetsShorterCalls() {
    expect(25, 0);
    waits.recordFailure(10_000);
    waits.recordFailure(10_000);
    expect(7, 0);
    waits.recordFailure(2_100);
    waits.recordFailure(2_100);
    expect(LongPollTimeout.SECONDS_MIN, 0);
  }

  @Test
  void aLongerWaitIsTriedAgainLessAndLessOften() {
    waits.setHubLimits(240, true);
    waits.recordFailure(30_000);
    waits.recordFailure(30_000);
    expect(240, 27);
    for (long pause = LongPollTimeout.TRIAL_MILLIS_MIN;
        pause < 5 * LongPollTimeout.TRIAL_MILLIS_MAX;
        pause *= 2) {
      waits.recordSuccess(Math.min(pause, LongPollTimeout.TRIAL_MILLIS_MAX) - 1);
      expect(240, 27);
      waits.recordSuccess(1);
      expect(240, 0);
      waits.recordFailure(30_000);
      expect(240, 27);
    }
    waits.recordSuccess(LongPollTimeout.TRIAL_MILLIS_MAX);
    waits.recordSuccess(240_000); // the van is in another network
    waits.recordFailure(30_000);
    expect(240, 0);
  }
}
