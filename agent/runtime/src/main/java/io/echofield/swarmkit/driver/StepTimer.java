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
  private static final long LONG_MILLIS = 20;

  private boolean measures;
  private long begunNanos;
  private long begunCpuNanos;

  void begin() {
    measures = LOG.isDebugEnabled();
    if (measures) {
      begunCpuNanos = cpuNanos();
      begunNanos = System.nanoTime();
    }
  }

  void end() {
    long cpuMillis = measures ? TimeUnit.NANOSECONDS.toMillis(cpuNanos() - begunCpuNanos) : 0;
    if (cpuMillis >= LONG_MILLIS) {
      long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
      LOG.debug("step=long ms={} cpu_ms={}", millis, cpuMillis);
    }
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
