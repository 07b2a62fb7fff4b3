package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Damaged thresholds of monitoring systems. In this module, since the other one has no fuzzer. */
@Campaign
class AlertRangeFuzzTest {
  @Test
  void aDamagedRangeIsReadOrRefused() {
    Fuzzer.test(
        Target.ofText(
            "a range",
            List.of("10", "10:", "~:10", "@-1.5:20"),
            IllegalArgumentException.class,
            text -> AlertRange.parse(text).raisesAlert(BigDecimal.TEN)));
  }
}
