package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.Reading;
import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * Measures the load of the last minute on systems without {@code /proc}: {@code load1}, from the
 * JVM. Returns no reading if the system does not report a load.
 */
final class JvmLoadCheck implements HealthCheck {
  private final Hysteresis perProcessor;

  JvmLoadCheck(Limit perProcessor) {
    this.perProcessor = Hysteresis.high(perProcessor);
  }

  @Override
  public List<Reading> run(long deadlineNanos) {
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    int processors = Runtime.getRuntime().availableProcessors();
    return load < 0 ? List.of() : List.of(LoadCheck.reading(load, processors, perProcessor));
  }
}
