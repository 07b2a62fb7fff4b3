package io.echofield.swarmkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.api.Test;

/**
 * Compares the estimate with what the counters of an interface with packets of 1,500 bytes showed
 * for the same messages between two programs in Java 17 on Linux.
 */
class TrafficTest {
  private static final double PER_CENT = 10;

  private long now;
  private final Traffic traffic = new Traffic(() -> now);

  private long moved(Runnable what) {
    long before = traffic.bytes();
    what.run();
    return traffic.bytes() - before;
  }

  private void times(int count, long pauseMillis, Runnable what) {
    for (int i = 0; i < count; i++) {
      now += pauseMillis;
      what.run();
    }
  }

  /** As MQTT clients read: the first byte alone. */
  private void readMessage(int bytes) {
    traffic.read(1);
    traffic.read(bytes - 1);
  }

  @Test
  void aConnectionCostsBytesBeforeItCarriesAny() {
    assertThat(moved(() -> traffic.connected(false))).isEqualTo(328);
    assertThat(moved(() -> traffic.connected(true))).isBetween(3_368L, 6_400L);
  }

  @Test
  void pingsCostMostlyHeaders() {
    Runnable ping =
        () -> {
          traffic.written(16);
          now += 30;
          readMessage(2);
        };
    traffic.connected(false);
    assertThat(moved(() -> times(20, 700, ping))).isCloseTo(3_532, withinPercentage(PER_CENT));
    traffic.connected(true);
    assertThat(moved(() -> times(20, 700, ping))).isCloseTo(5_000, withinPercentage(PER_CENT));
  }

  @Test
  void aMessageWithoutAnAnswerIsAcknowledgedAlone() {
    Runnable publish = () -> traffic.written(400);
    traffic.connected(false);
    assertThat(moved(() -> times(20, 700, publish))).isCloseTo(10_080, withinPercentage(PER_CENT));
    traffic.connected(true);
    assertThat(moved(() -> times(20, 700, publish))).isCloseTo(10_840, withinPercentage(PER_CENT));
  }

  @Test
  void anAnswerAcknowledgesItsRequest() {
    Runnable request =
        () -> {
          traffic.written(600);
          now += 10;
          readMessage(1_200);
        };
    traffic.connected(true);
    assertThat(moved(() -> times(20, 300, request))).isCloseTo(40_640, withinPercentage(PER_CENT));
  }

  /** As captured between two nodes and mosquitto. */
  @Test
  void messagesThatGoBothWaysAreAcknowledgedAlone() {
    Runnable publishAndReceive =
        () -> {
          traffic.written(53);
          readMessage(4);
          now += 600;
          readMessage(72);
          traffic.written(4);
        };
    traffic.connected(false);
    int packets = 8;
    assertThat(moved(() -> times(20, 4_000, publishAndReceive)))
        .isCloseTo(20L * (133 + packets * 52), withinPercentage(PER_CENT));
  }

  @Test
  void receivedMessagesCostTheirAcknowledgementsToo() {
    traffic.connected(true);
    assertThat(moved(() -> times(20, 300, () -> readMessage(300))))
        .isCloseTo(8_998, withinPercentage(PER_CENT));
  }

  @Test
  void eachMessageOfABurstIsARecordOfItsOwn() {
    traffic.connected(false);
    long plain = moved(() -> times(200, 0, () -> readMessage(300)));
    traffic.connected(true);
    long secure = moved(() -> times(200, 0, () -> readMessage(300)));
    assertThat(plain).isCloseTo(71_924, withinPercentage(15));
    assertThat(secure).isCloseTo(81_368, withinPercentage(15));
  }

  @Test
  void aLongTransferCostsLittleMoreThanItsBytes() {
    traffic.connected(true);
    assertThat(moved(() -> times(250, 1, () -> traffic.written(8_000))))
        .isCloseTo(2_126_914, withinPercentage(PER_CENT));
    now += 1_000;
    assertThat(moved(() -> times(125, 1, () -> readMessage(16_000))))
        .isCloseTo(2_102_508, withinPercentage(PER_CENT));
  }
}
