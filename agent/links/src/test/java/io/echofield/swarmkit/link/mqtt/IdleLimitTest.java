package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.link.Traffic;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class IdleLimitTest {
  private static final long DAY_SECONDS = TimeUnit.DAYS.toSeconds(1);

  private final IdleLimit idleLimit = IdleLimit.defaults();
  private long nowSeconds;

  @Test
  void longerIdleTimesAreTriedAsLongAsTheyWork() {
    assertThat(idle(100_000, 1_000)).isEqualTo(290);
    assertThat(idleLimit.keepAliveSeconds(now())).isEqualTo(300);
  }

  @Test
  void aShorterIdleLimitIsRememberedForADay() {
    int deaths = 0;
    for (int ping = 0; ping < 100; ping++) {
      deaths += survives(150) ? 0 : 1;
    }
    assertThat(deaths).isEqualTo(1);
    assertThat(limitSeconds()).isEqualTo(115);
    assertThat(idleLimit.keepAliveSeconds(now())).as("so that the will comes soon").isEqualTo(125);

    nowSeconds += DAY_SECONDS;
    assertThat(idle(1_000, 100)).isEqualTo(175);
  }

  @Test
  void theLimitIsLoweredIfTheFirstIdleTimeIsTooLong() {
    assertThat(survives(70)).isFalse();
    assertThat(limitSeconds()).isEqualTo(55);
    assertThat(idle(70, 10_000)).isEqualTo(55);
    assertThat(survives(10)).isFalse();
    assertThat(survives(10)).isFalse();
    assertThat(survives(10)).isFalse();
    assertThat(limitSeconds()).isEqualTo(25);
  }

  @Test
  void oneLostConnectionDoesNotLowerALimitThatWorked() {
    assertThat(idle(100_000, 2_000)).isEqualTo(290);
    assertThat(survives(0)).isFalse();
    assertThat(survives(100_000)).isTrue();
    assertThat(survives(0)).isFalse();
    assertThat(limitSeconds()).isEqualTo(290);
    assertThat(survives(0)).isFalse();
    assertThat(limitSeconds()).as("another network").isEqualTo(115);
  }

  @Test
  void aConnectionLostWhileInUseDoesNotChangeTheLimit() {
    for (int i = 0; i < 10; i++) {
      idleLimit.recordFailure(5_000, now());
    }
    assertThat(limitSeconds()).isEqualTo(115);
  }

  @Test
  void aPingIsSentWhenTheLineIsIdleAndBeforeTheBrokerExpectsOne() {
    ConnectionActivity line = new ConnectionActivity(new Traffic(), 0);
    PingSchedule upkeep = new PingSchedule(idleLimit, line, 300);
    assertThat(upkeep.millisUntilPing(0)).isEqualTo(115_000);
    line.onSend(100_000);
    line.onReceive(100_200);
    assertThat(upkeep.millisUntilPing(100_200)).as("any message does").isEqualTo(115_000);
    assertThat(upkeep.millisUntilPing(215_200)).isZero();
    upkeep.onPingSent(215_200);
    assertThat(upkeep.millisUntilPing(215_201)).as("one is enough").isPositive();

    line.onSend(215_210);
    line.onReceive(215_300);
    assertThat(upkeep.millisUntilPing(215_300)).as("a longer one").isEqualTo(175_000);
    for (long at = 216_000; at < 500_000; at += 1_000) {
      line.onReceive(at);
    }
    assertThat(upkeep.millisUntilPing(499_000))
        .as("the broker hears nothing, however much it sends")
        .isEqualTo(215_210 + 295_000 - 499_000);
  }

  @Test
  void theBrokersKeepAliveCounts() {
    PingSchedule upkeep = new PingSchedule(idleLimit, new ConnectionActivity(new Traffic(), 0), 20);
    assertThat(upkeep.millisUntilPing(0)).isEqualTo(18_000);
  }

  @Test
  void theWaitForAnAnswerDoesNotCountAsIdleTime() {
    ConnectionActivity line = new ConnectionActivity(new Traffic(), 0);
    PingSchedule upkeep = new PingSchedule(idleLimit, line, 300);
    line.onSend(20_000);
    upkeep.onConnectionLost(80_000);
    line.onReceive(80_000);
    line.onSend(195_000);
    upkeep.onConnectionLost(215_000);
    assertThat(limitSeconds()).as("only the second one was").isEqualTo(55);
  }

  /** Idles on a line that forgets after {@code lineSeconds}; returns the limit at the end. */
  private long idle(long lineSeconds, long seconds) {
    for (long end = nowSeconds + seconds; nowSeconds < end; ) {
      assertThat(survives(lineSeconds)).isTrue();
    }
    return limitSeconds();
  }

  private boolean survives(long lineSeconds) {
    long idle = idleLimit.millis();
    nowSeconds += idle / 1_000;
    boolean alive = idle <= lineSeconds * 1_000;
    if (alive) {
      idleLimit.recordSuccess(idle, now());
    } else {
      idleLimit.recordFailure(idle, now());
    }
    return alive;
  }

  private long limitSeconds() {
    return idleLimit.millis() / 1_000;
  }

  private long now() {
    return nowSeconds * 1_000;
  }
}
