package io.echofield.swarmkit.testing;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * A fixed amount of parsing, as a unit of CPU time that scales with the machine and the JVM. It
 * takes about 5 ms on a 2 GHz server.
 */
final class ReferenceWork {
  private static final int PAIRS = 10_000;
  private static final String TEXT = "disk_free=1234 ".repeat(PAIRS);
  private static final Pattern PAIR = Pattern.compile("([a-z_]+)=([0-9]+)");

  /**
   * Number of measurements. Only the fastest is used, because the first ones run in the
   * interpreter.
   */
  private static final int ROUNDS = 10;

  private static final long BASELINE_NANOS = measureNanos();

  private ReferenceWork() {}

  /** Returns the CPU time of the reference work, as measured once in this process. */
  static long baselineNanos() {
    return BASELINE_NANOS;
  }

  /** Measures the CPU time of the reference work now. */
  static long measureNanos() {
    return LongStream.generate(ReferenceWork::roundNanos).limit(ROUNDS).min().orElseThrow();
  }

  private static long roundNanos() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long start = threads.getCurrentThreadCpuTime();
    long spent = 0;
    int times = 0;
    // Some kernels count CPU time in ticks that are longer than the work.
    while (spent == 0) {
      if (PAIR.matcher(TEXT).results().filter(pair -> pair.group(2).equals("1234")).count()
          != PAIRS) {
        throw new IllegalStateException("the reference text was misread");
      }
      times++;
      spent = threads.getCurrentThreadCpuTime() - start;
    }
    return spent / times;
  }
}
