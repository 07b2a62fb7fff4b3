package io.echofield.swarmkit.feature.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import java.math.BigDecimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeriodTest {
  @ParameterizedTest
  @CsvSource({"disk_free_pct, 99, 5", "battery_pct, 80, 4", "web_up, 1, 0", "temp_c, 40, 96"})
  void aSummaryWithHealthyCyclesGivesTheValueThatWasCritical(String name, long good, long bad) {
    ReadingSummary summary =
        ReadingSummary.of(new Reading(name, 1_000 * good, HealthState.OK))
            .merge(ReadingSummary.of(new Reading(name, 1_000 * bad, HealthState.CRITICAL)), 30_000);
    Period period = new Period(name, 30_000, 30_000);

    period.extend(summary, "", 30_000);

    assertThat(period.toDocument())
        .containsEntry("state", "critical")
        .containsEntry("value", BigDecimal.valueOf(bad));
  }
}
