package io.echofield.swarmkit.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Times in calls. */
class ArgumentsTest {
  @ParameterizedTest
  @ValueSource(strings = {"2026-12-24T18:00:00Z", "2026-12-24T18:00Z", "2026-12-24 19:00+01:00"})
  void aTimeIsReadAsInCommands(String text) {
    assertThat(new Arguments(Map.of("until", text)).time("until"))
        .isEqualTo(Instant.parse("2026-12-24T18:00:00Z"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"3M", "24.12", "1798135200", "01/02/2027"})
  void aTimeWithTwoMeaningsIsRefused(String text) {
    assertThatThrownBy(() -> new Arguments(Map.of("until", text)).time("until"))
        .hasMessageStartingWith("`until` must be a time like");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0.001, 1", "1.5, 2"})
  void onlyZeroSecondsMeanNever(double given, long seconds) {
    assertThat(new Arguments(Map.of("expires_s", given)).number("expires_s", 0, 0, 9))
        .isEqualTo(seconds);
  }
}
