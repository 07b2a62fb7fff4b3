package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.KernelFiles;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures the one-minute load average, {@code load1}, from {@code /proc/loadavg}. The thresholds
 * apply per CPU.
 */
final class LoadCheck implements HealthCheck {
  private static final Pattern ONE_MINUTE_LOAD = Pattern.compile("^([0-9]{1,9}\\.[0-9]{1,3}) ");

  private final Path file;
  private final Path sys;
  private final Hysteresis perProcessor;

  LoadCheck(Path proc, Path sys, Limit perProcessor) {
    this.file = proc.resolve("loadavg");
    this.sys = sys;
    this.perProcessor = Hysteresis.high(perProcessor);
  }

  @Override
  public List<Reading> run(long deadlineNanos) throws CheckException {
    String text =
        KernelFiles.readText(file).orElseThrow(() -> new CheckException("cannot read " + file));
    Matcher first = ONE_MINUTE_LOAD.matcher(text);
    if (!first.find()) {
      throw new CheckException(file + " does not begin with a load average");
    }
    double load = Double.parseDouble(first.group(1));
    return List.of(reading(load, Processors.online(sys), perProcessor));
  }

  /**
   * Returns a check that gets the load from the JVM, for systems without {@code /proc}. It gives no
   * reading if the system reports no load.
   */
  static HealthCheck ofJvm(Limit limit) {
    Hysteresis perProcessor = Hysteresis.high(limit);
    return deadlineNanos -> {
      double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
      int processors = Runtime.getRuntime().availableProcessors();
      return load < 0 ? List.of() : List.of(reading(load, processors, perProcessor));
    };
  }

  static Reading reading(double load, int processors, Hysteresis perProcessor) {
    long milli = Math.round(load * 1_000);
    return new Reading("load1", milli, perProcessor.classify(milli / processors));
  }
}
