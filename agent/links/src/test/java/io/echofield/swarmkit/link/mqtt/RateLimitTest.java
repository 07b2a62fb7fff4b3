package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RateLimitTest {
  private final RateLimit rate = new RateLimit(8_000);

  @ParameterizedTest
  @ValueSource(ints = {2, 10, 100})
  void aBusyLinkUsesMostOfTheRateWithFewRefusals(int allowed) {
    double tokens = 0;
    int accepted = 0;
    int refused = 0;
    for (long now = 0; now < 100_000; now++) {
      tokens = Math.min(allowed, tokens + allowed / 1_000.0);
      if (rate.allows("t", now)) {
        rate.onSent(now);
        if (tokens >= 1) {
          tokens--;
          accepted++;
          rate.onAccepted("t");
        } else {
          refused++;
          rate.onRefused("t", now);
        }
      }
    }
    assertThat(accepted).isGreaterThan(allowed * 90);
    assertThat(refused).isLessThan(accepted / 4);
  }

  @Test
  void aQuotaIsExhaustedUntilOneMessagePassesAndThenTheLimitEnds() {
    long now = 0;
    for (; now < RateLimit.EXHAUSTED_MILLIS; now++) {
      assertThat(rate.isExhausted(now)).isFalse();
      if (rate.allows("t", now)) {
        rate.onSent(now);
        rate.onRefused("t", now);
      }
    }
    assertThat(rate.isExhausted(now)).isTrue();
    rate.onAccepted("t");
    assertThat(rate.isExhausted(now)).isFalse();
    now += 8_000 + RateLimit.HOLD_MILLIS;
    rate.onSent(now);
    assertThat(rate.isActive(now)).isFalse();
    assertThat(rate.waitMillis(now)).isZero();
  }

  @Test
  void eachDisconnectHalvesTheRate() {
    rate.onClosed(0);
    rate.onSent(0);
    assertThat(rate.waitMillis(0)).isEqualTo(125);
    rate.onClosed(500);
    rate.onSent(500);
    assertThat(rate.waitMillis(500)).isEqualTo(250);
    assertThat(rate.isActive(500 + RateLimit.CLOSED_HOLD_MILLIS)).isFalse();
  }
}
