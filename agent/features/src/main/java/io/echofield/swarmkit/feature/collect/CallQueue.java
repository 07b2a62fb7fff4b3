package io.echofield.swarmkit.feature.collect;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Lets other threads use an object that is confined to a {@link WorkerThread}, without hanging with
 * its disk. Thread-safe.
 */
final class CallQueue<T> {
  private final WorkerThread thread;
  private final long timeoutMillis;
  private final String busyReason;
  private final Queue<Pending<T, ?>> queue = new ConcurrentLinkedQueue<>();

  /**
   * Whether a call has timed out since the thread last ran any. Further calls then fail
   * immediately.
   */
  private volatile boolean stalled;

  /** Work on the confined object. */
  interface Work<T, R> {
    R apply(T target) throws IOException;
  }

  private record Pending<T, R>(Work<T, R> work, CompletableFuture<R> result) {
    void run(T target) throws IOException {
      try {
        result.complete(work.apply(target));
      } catch (IOException | RuntimeException e) {
        result.completeExceptionally(e);
        throw e;
      }
    }
  }

  CallQueue(WorkerThread thread, long timeoutMillis, String busyReason) {
    this.thread = thread;
    this.timeoutMillis = timeoutMillis;
    this.busyReason = busyReason;
  }

  /**
   * Runs work on the owning thread, and waits for it. Work that has begun continues after a
   * timeout.
   */
  <R> R call(Work<T, R> work) throws IOException {
    Pending<T, R> pending = new Pending<>(work, new CompletableFuture<>());
    if (stalled) {
      throw new IOException(busyReason);
    }
    queue.add(pending);
    thread.wake(0);
    try {
      return pending.result().get(timeoutMillis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException known
          ? known
          : new IOException(e.getCause().getMessage(), e);
    } catch (TimeoutException e) {
      stalled = true;
      thread.wake(0);
      throw new IOException(busyReason, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      queue.remove(pending);
    }
  }

  /** Runs the queued work. Call on the owning thread. */
  void runAll(T target) throws IOException {
    stalled = false;
    for (Pending<T, ?> next = queue.poll(); next != null; next = queue.poll()) {
      next.run(target);
    }
  }

  /** Fails the queued work, because the object cannot be used. */
  void failAll(IOException error) {
    queue.forEach(pending -> pending.result().completeExceptionally(error));
  }
}
