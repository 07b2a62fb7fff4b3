package io.echofield.swarmkit.link.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LongPollTimeoutTest {
  private final LongPollTimeout waits = new LongPollTimeout(25);

  private void expect(int seconds, int pulseSeconds) {
    assertThat(waits.seconds()).isEqualTo(seconds);
    assertThat(waits.pulseSeconds()).isEqualTo(pulseSeconds);
  }

  @Test
  void aProxyThatEndsSilentCallsGetsKeepAlives() {
    waits.hubAllows(240, true);
    expect(240, 0);
    waits.broke(60_100);
    expect(240, 0); // once may be chance
    waits.broke(60_050);
    expect(240, 54);
    waits.answered(240_000);
    expect(240, 54);

    waits.hubAllows(60, false); // an older hub
    expect(54, 0);
    waits.hubAllows(240, true);
    expect(240, 54);
  }

  @Test
  void aProxyThatEndsLongCallsGetsShorterOnes() {
    waits.hubAllows(240, true);
    for (int i = 0; i < 4; i++) {
      waits.broke(60_000);
    }
    expect(54, 0);
  }

  @Test
  void randomConnectionLossesChangeNothing() {
    waits.hubAllows(240, true);
    waits.broke(20_000);
    waits.broke(100_000);
    waits.broke(50_000);
    waits.answered(240_000);
    waits.broke(50_000);
    expect(240, 0);
  }

  @Test
  void aNetworkThatDropsSilentCallsGetsKeepAlives() {
    waits.hubAllows(240, true);
    waits.broke(255_000);
    waits.broke(255_000);
    expect(240, 60);
    waits.answered(LongPollTimeout.TRIAL_MILLIS_MIN);
    expect(240, 60); // trying a longer wait could delay news by minutes
    waits.broke(255_000);
    waits.broke(255_000);
    expect(60, 0);
  }

  @Test
  void aHubThatSendsNothingMeanwhileGetsShorterCalls() {
    expect(25, 0);
    waits.broke(10_000);
    waits.broke(10_000);
    expect(7, 0);
    waits.broke(2_100);
    waits.broke(2_100);
    expect(LongPollTimeout.SECONDS_MIN, 0);
  }

  @Test
  void aLongerWaitIsTriedAgainLessAndLessOften() {
    waits.hubAllows(240, true);
    waits.broke(30_000);
    waits.broke(30_000);
    expect(240, 27);
    for (long pause = LongPollTimeout.TRIAL_MILLIS_MIN;
        pause < 5 * LongPollTimeout.TRIAL_MILLIS_MAX;
        pause *= 2) {
      waits.answered(Math.min(pause, LongPollTimeout.TRIAL_MILLIS_MAX) - 1);
      expect(240, 27);
      waits.answered(1);
      expect(240, 0);
      waits.broke(30_000);
      expect(240, 27);
    }
    waits.answered(LongPollTimeout.TRIAL_MILLIS_MAX);
    waits.answered(240_000); // the van is in another network
    waits.broke(30_000);
    expect(240, 0);
  }
}
