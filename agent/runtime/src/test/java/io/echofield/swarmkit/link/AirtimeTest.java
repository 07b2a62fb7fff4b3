package io.echofield.swarmkit.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AirtimeTest {
  private static final long MINUTE = 60_000;

  @Test
  void airtimeOlderThanAnHourIsForgotten() {
    HourlySum hour = new HourlySum();
    // System.nanoTime may start with a negative value.
    long start = -90 * MINUTE;
    hour.add(100, start);
    hour.add(10, start + 30 * MINUTE);
    assertThat(hour.sum(start + 59 * MINUTE)).isEqualTo(110);
    assertThat(hour.sum(start + 60 * MINUTE)).isEqualTo(10);
    hour.add(1, start + 89 * MINUTE);
    assertThat(hour.sum(start + 90 * MINUTE)).isEqualTo(1);
    assertThat(hour.sum(start + 1_000 * MINUTE)).isZero();
  }

  @Test
  void bytesBecomeSecondsAndPartsOfTheBudget() {
    // 15 % of 1,200 bit/s; half of that amount for an hour.
    Airtime used = new Airtime(1_200, 22, 39_600, 150_000);
    assertThat(used.seconds(used.allBytes())).isEqualTo(1_000);
    assertThat(used.budgetPercent()).isBetween(14.0, 15.0);
    assertThat(used.usedPercent()).isEqualTo(50);
  }
}
