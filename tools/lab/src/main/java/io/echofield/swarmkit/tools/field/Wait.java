package io.echofield.swarmkit.tools.field;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Waits for another process. */
public final class Wait {
  /** Polling interval, which limits the precision of measured times. */
  public static final long POLL_MILLIS = 50;

  private Wait() {}

  /** A condition to wait for. */
  public interface Condition {
    boolean isMet() throws IOException;
  }

  /**
   * Polls until the condition is met, and returns the elapsed seconds.
   *
   * @throws IOException if the condition is not met in time
   */
  public static double until(String description, long timeoutMillis, Condition condition)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (!condition.isMet()) {
      if (System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(timeoutMillis)) {
        throw new IOException(
            "timed out after " + timeoutMillis / 1_000 + " s waiting until " + description);
      }
      Thread.sleep(POLL_MILLIS);
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
