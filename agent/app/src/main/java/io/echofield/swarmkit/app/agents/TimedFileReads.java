package io.echofield.swarmkit.app.agents;

import io.echofield.swarmkit.machine.HangGuard;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads files with a timeout: a dead network share may never answer. Any thread. */
public final class TimedFileReads {
  /**
   * Less than the ten seconds that a sleeping disk may need: the user may know a better node to
   * ask.
   */
  private static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  private TimedFileReads() {}

  /**
   * Returns the result of {@code look}.
   *
   * @throws IOException as {@code look} throws it, or if it takes too long; it then continues alone
   */
  public static <T> T await(Callable<T> look) throws IOException {
    try {
      return new HangGuard().call(look, System.nanoTime() + NANOS_MAX);
    } catch (TimeoutException e) {
      throw new IOException("the disk is not responding", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
