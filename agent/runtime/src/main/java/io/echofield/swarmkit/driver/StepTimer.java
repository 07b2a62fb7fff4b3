package io.echofield.swarmkit.driver;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs steps of the driver thread that used much CPU time. Does nothing and loads no classes unless
 * debug logging is enabled. Confined to the driver thread.
 */
final class StepTimer {
  private static final Logger LOG = LoggerFactory.getLogger(StepTimer.class);
  private static final long SLOW_STEP_MILLIS = 20;

  private boolean enabled;
  private long startNanos;
  private long startCpuNanos;

  void begin() {
    enabled = LOG.isDebugEnabled();
    if (enabled) {
      startCpuNanos = cpuNanos();
      startNanos = System.nanoTime();
    }
  }

  void end() {
    long cpuMillis = enabled ? TimeUnit.NANOSECONDS.toMillis(cpuNanos() - startCpuNanos) : 0;
    if (cpuMillis >= SLOW_STEP_MILLIS) {
      long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
      LOG.debug("step=long ms={} cpu_ms={}", millis, cpuMillis);
    }
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
