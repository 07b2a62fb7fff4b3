package io.echofield.swarmkit.machine;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs calls that may hang, such as I/O on a dead network disk, on a separate thread. Rejects new
 * calls while an earlier call is stuck. Thread-safe.
 */
public final class HangGuard {
  /** Grace period that lets a call with its own deadline report its own timeout error. */
  public static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private final Optional<Executor> owner;

  /** The latest call whose caller has stopped waiting. */
  private volatile Optional<Call<?>> abandoned = Optional.empty();

  /** Creates a guard that runs each call on a new thread, and interrupts it at the deadline. */
  public HangGuard() {
    this.owner = Optional.empty();
  }

  /**
   * Creates a guard that queues calls for an existing thread. At the deadline, a call that has not
   * begun is cancelled, and any other continues.
   */
  public HangGuard(Executor owner) {
    this.owner = Optional.of(owner);
  }

  private static final class Call<T> extends FutureTask<T> {
    /** Unlike {@code isDone}, this stays false while a cancelled call is queued or running. */
    private volatile boolean returned;

    Call(Callable<T> work) {
      super(work);
    }

    @Override
    public void run() {
      super.run();
      returned = true;
    }
  }

  /**
   * Returns the result of the call.
   *
   * @throws TimeoutException if it has not returned by the deadline, or an earlier call still hangs
   */
  public <T> T call(Callable<T> work, long deadlineNanos)
      throws IOException, InterruptedException, TimeoutException {
    if (abandoned.filter(earlier -> !earlier.returned).isPresent()) {
      throw new TimeoutException();
    }
    Call<T> task = new Call<>(work);
    Runnable abandon = start(task);
    try {
      return task.get(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw new IOException(e.getCause());
    } catch (InterruptedException | TimeoutException e) {
      abandoned = Optional.of(task);
      abandon.run();
      throw e;
    }
  }

  /** Starts a call, and returns the action that abandons it. */
  private Runnable start(Call<?> task) {
    if (owner.isEmpty()) {
      return Daemons.start("may-hang", task)::interrupt;
    }
    owner.get().execute(task);
    return () -> task.cancel(false);
  }
}
