package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.FileStep;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs work on another thread, because a call to a hung drive neither fails nor returns. One thread
 * calls {@link #call}; any may call {@link #onProgress}.
 */
final class DriveAccess {
  /**
   * A drive is hung after this many looks without progress. With a look each second, a drive that
   * writes 170 kB/s still syncs a parcel in time.
   */
  static final int SILENT_LOOKS_MAX = 50;

  private final long lookMillis;
  private final FileStep afterLook;
  private final AtomicInteger silentLooks = new AtomicInteger();

  /** The drive has stopped answering. Each further access would wait as long again. */
  static final class HungException extends IOException {
    private static final long serialVersionUID = 1;

    HungException() {
      super("it has stopped answering");
    }
  }

  /** {@code afterLook} runs whenever the work has not ended yet, and may throw to end the wait. */
  DriveAccess(long lookMillis, FileStep afterLook) {
    this.lookMillis = lookMillis;
    this.afterLook = afterLook;
  }

  void onProgress() {
    silentLooks.set(0);
  }

  /** Throws if another thread has waited too long for the drive. */
  void requireAnswer(long silentMillis) throws HungException {
    if (silentMillis >= SILENT_LOOKS_MAX * lookMillis) {
      throw new HungException();
    }
  }

  /** Returns the result of the work, however long it takes while it makes progress. */
  <T> T call(Callable<T> work) throws IOException {
    FutureTask<T> task = new FutureTask<>(work);
    onProgress();
    Daemons.start("drive-access", task);
    while (silentLooks.getAndIncrement() < SILENT_LOOKS_MAX) {
      try {
        return task.get(lookMillis, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        afterLook.run();
      } catch (ExecutionException e) {
        throw e.getCause() instanceof IOException cause
            ? cause
            : new IOException(e.getCause().getMessage(), e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the node is stopping");
      }
    }
    throw new HungException();
  }
}
