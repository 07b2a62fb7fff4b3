package io.echofield.swarmkit.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ranges as defined by the guidelines for monitoring plugins. */
class AlertRangeTest {
  @ParameterizedTest
  @CsvSource({
    "10, -0.1 10.1 11, 0 5 10",
    "10:, -5 0 9.9, 10 11 1000000",
    "~:10, 10.01 11, -1000 0 10",
    "10:20, 9 21, 10 15 20",
    "@10:20, 10 15 20, 9 21 -1",
    "@5, 0 5, -1 6",
    ":7, -1 8, 0 7",
    "-5:-1.5, -6 -1 0, -5 -1.5",
    "0, 1 -1, 0"
  })
  void aValueOutsideAlerts(String range, String alerting, String good) {
    for (String value : alerting.split(" ")) {
      assertThat(AlertRange.parse(range).raisesAlert(new BigDecimal(value))).as(value).isTrue();
    }
    for (String value : good.split(" ")) {
      assertThat(AlertRange.parse(range).raisesAlert(new BigDecimal(value))).as(value).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "@", "~", "x", "1:2:3", "20:10", "10 20", "1e3", "10%"})
  void invalidRangesAreRefused(String text) {
    assertThatThrownBy(() -> AlertRange.parse(text)).isInstanceOf(IllegalArgumentException.class);
  }
}
