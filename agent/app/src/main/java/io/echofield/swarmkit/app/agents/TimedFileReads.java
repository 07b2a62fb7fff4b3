package io.echofield.swarmkit.app.agents;

import io.echofield.swarmkit.machine.HangGuard;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads files with a timeout: a dead network share may never answer. Thread-safe. */
public final class TimedFileReads {
  /**
   * The read timeout. It is shorter than the ten seconds that a sleeping disk may need, because the
   * user may prefer to ask another node.
   */
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private TimedFileReads() {}

  /**
   * Runs a read with a timeout and returns its result.
   *
   * @throws IOException if the read fails or times out; after a timeout it continues in the
   *     background
   */
  public static <T> T await(Callable<T> read) throws IOException {
    try {
      return new HangGuard().call(read, System.nanoTime() + TIMEOUT_NANOS);
    } catch (TimeoutException e) {
      throw new IOException("the disk is not responding", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
