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
    traffic.recordRead(1);
    traffic.recordRead(bytes - 1);
  }

  @Test
  void aConnectionCostsBytesBeforeItCarriesAny() {
    assertThat(moved(() -> traffic.recordConnection(false))).isEqualTo(328);
    assertThat(moved(() -> traffic.recordConnection(true))).isBetween(3_368L, 6_400L);
  }

  @Test
  void pingsCostMostlyHeaders() {
    Runnable ping =
        () -> {
          traffic.recordWrite(16);
          now += 30;
          readMessage(2);
        };
    traffic.recordConnection(false);
    assertThat(moved(() -> times(20, 700, ping))).isCloseTo(3_532, withinPercentage(PER_CENT));
    traffic.recordConnection(true);
    assertThat(moved(() -> times(20, 700, ping))).isCloseTo(5_000, withinPercentage(PER_CENT));
  }

  @Test
  void aMessageWithoutAnAnswerIsAcknowledgedAlone() {
    Runnable publish = () -> traffic.recordWrite(400);
    traffic.recordConnection(false);
    assertThat(moved(() -> times(20, 700, publish))).isCloseTo(10_080, withinPercentage(PER_CENT));
    traffic.recordConnection(true);
    assertThat(moved(() -> times(20, 700, publish))).isCloseTo(10_840, withinPercentage(PER_CENT));
  }

  @Test
  void anAnswerAcknowledgesItsRequest() {
    Runnable request =
        () -> {
          traffic.recordWrite(600);
          now += 10;
          readMessage(1_200);
        };
    traffic.recordConnection(true);
    assertThat(moved(() -> times(20, 300, request))).isCloseTo(40_640, withinPercentage(PER_CENT));
  }

  /** As captured between two nodes and mosquitto. */
  @Test
  void messagesThatGoBothWaysAreAcknowledgedAlone() {
    Runnable publishAndReceive =
        () -> {
          traffic.recordWrite(53);
          readMessage(4);
          now += 600;
          readMessage(72);
          traffic.recordWrite(4);
        };
    traffic.recordConnection(false);
    int packets = 8;
    assertThat(moved(() -> times(20, 4_000, publishAndReceive)))
        .isCloseTo(20L * (133 + packets * 52), withinPercentage(PER_CENT));
  }

  @Test
  void receivedMessagesCostTheirAcknowledgementsToo() {
    traffic.recordConnection(true);
    assertThat(moved(() -> times(20, 300, () -> readMessage(300))))
        .isCloseTo(8_998, withinPercentage(PER_CENT));
  }

  @Test
  void eachMessageOfABurstIsARecordOfItsOwn() {
    traffic.recordConnection(false);
    long plain = moved(() -> times(200, 0, () -> readMessage(300)));
    traffic.recordConnection(true);
    long secure = moved(() -> times(200, 0, () -> readMessage(300)));
    assertThat(plain).isCloseTo(71_924, withinPercentage(15));
    assertThat(secure).isCloseTo(81_368, withinPercentage(15));
  }

  @Test
  void aLongTransferCostsLittleMoreThanItsBytes() {
    traffic.recordConnection(true);
    assertThat(moved(() -> times(250, 1, () -> traffic.recordWrite(8_000))))
        .isCloseTo(2_126_914, withinPercentage(PER_CENT));
    now += 1_000;
    assertThat(moved(() -> times(125, 1, () -> readMessage(16_000))))
        .isCloseTo(2_102_508, withinPercentage(PER_CENT));
  }
}
