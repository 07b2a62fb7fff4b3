package io.echofield.swarmkit.machine;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs calls that may hang, such as I/O on a dead network disk, on a separate thread. Rejects new
 * calls while an earlier call is stuck. Not thread-safe.
 */
public final class HangGuard {
  /** Grace period that lets a call with its own deadline report its own timeout error. */
  public static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private Optional<FutureTask<?>> currentCall = Optional.empty();

  /**
   * Returns the result of the call.
   *
   * @throws TimeoutException if it has not returned by the deadline, or an earlier call still hangs
   */
  public <T> T call(Callable<T> work, long deadlineNanos)
      throws IOException, InterruptedException, TimeoutException {
    if (currentCall.filter(earlier -> !earlier.isDone()).isPresent()) {
      throw new TimeoutException();
    }
    FutureTask<T> task = new FutureTask<>(work);
    Thread thread = Daemons.thread("may-hang", task);
    currentCall = Optional.of(task);
    thread.start();
    try {
      return task.get(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw new IOException(e.getCause());
    } finally {
      thread.interrupt(); // Interrupting a finished thread has no effect.
    }
  }
}
