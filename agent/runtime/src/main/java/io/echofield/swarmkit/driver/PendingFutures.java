package io.echofield.swarmkit.driver;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Futures for callers of the node; all of them complete at the latest when its thread ends. */
final class PendingFutures {
  // Set at construction.
  private final CompletableFuture<Optional<Throwable>> ended = new CompletableFuture<>();
  private final AtomicLong numbers = new AtomicLong();
  // futures that have not completed yet
  private final Map<Long, CompletableFuture<?>> open = new ConcurrentHashMap<>();

  /** Completes when the thread has ended: empty after a shutdown, else with the cause. */
  CompletableFuture<Optional<Throwable>> ended() {
    return ended;
  }

  /** Creates a future that fails at the latest when the thread ends. Thread-safe. */
  <T> CompletableFuture<T> make() {
    CompletableFuture<T> future = new CompletableFuture<>();
    long number = numbers.incrementAndGet();
    open.put(number, future);
    CompletableFuture<T> unused = future.whenComplete((value, error) -> open.remove(number));
    if (ended.isDone()) {
      breakAll(ended.join());
    }
    return future;
  }

  /** Fails all pending futures. Call when the driver thread has ended. */
  void end(Optional<Throwable> cause) {
    ended.complete(cause);
    breakAll(cause);
  }

  private void breakAll(Optional<Throwable> cause) {
    Throwable reason = cause.orElseGet(NodeStoppedException::new);
    open.forEach((number, future) -> future.completeExceptionally(reason));
  }
}
