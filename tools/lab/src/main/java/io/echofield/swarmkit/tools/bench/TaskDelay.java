package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;

import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Measures how much a transfer that fills a slow line delays tasks. */
final class TaskDelay {
  static final String WORKLOAD = "100 kB/s";
  static final long BYTES_PER_SECOND = 100_000;
  static final Metric SPEED = new Metric("speed", "MB/s", Metric.Better.HIGHER);
  static final Metric DELAY = new Metric("a task on the full line", "s", LOWER);
  static final Metric WORST_DELAY = new Metric("the slowest such task", "s", LOWER);

  private static final Metric IDLE = new Metric("a task on the idle line", "s", LOWER);
  private static final int TASKS = 10;

  /** The transfer gets this many seconds of the line before tasks are timed. */
  private static final int HEAD_START_SECONDS = 3;

  /** A transfer that outlasts the measurement. */
  interface Load {
    void start() throws IOException;
  }

  private TaskDelay() {}

  /**
   * Times tasks on the idle line, and then during the transfer.
   *
   * @param bytes counts the traffic in the transfer's direction
   */
  static List<Measurement> measure(AgentPair pair, Load load, LongSupplier bytes)
      throws IOException, InterruptedException {
    double[] idle = sortedTaskSeconds(pair, 0);
    long busyBytes = bytes.getAsLong() + HEAD_START_SECONDS * BYTES_PER_SECOND;
    load.start();
    Wait.until("the line is full", AgentPair.WAIT_MILLIS_MAX, () -> bytes.getAsLong() >= busyBytes);
    long before = bytes.getAsLong();
    long start = System.nanoTime();
    double[] full = sortedTaskSeconds(pair, 1_000);
    double seconds = (System.nanoTime() - start) / 1e9;
    return List.of(
        new Measurement(IDLE, idle[TASKS / 2]),
        new Measurement(DELAY, full[TASKS / 2]),
        new Measurement(WORST_DELAY, full[TASKS - 1]),
        new Measurement(SPEED, (bytes.getAsLong() - before) / 1e6 / seconds));
  }

  private static double[] sortedTaskSeconds(AgentPair pair, long pauseMillis)
      throws IOException, InterruptedException {
    double[] seconds = new double[TASKS];
    for (int i = 0; i < TASKS; i++) {
      TimeUnit.MILLISECONDS.sleep(pauseMillis);
      seconds[i] = pair.taskSeconds();
    }
    Arrays.sort(seconds);
    return seconds;
  }
}
