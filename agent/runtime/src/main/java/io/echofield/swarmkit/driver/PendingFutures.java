package io.echofield.swarmkit.driver;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks the futures returned to callers, and ensures that all complete when the driver thread
 * exits.
 */
final class PendingFutures {
  // Set at construction.
  private final CompletableFuture<Optional<Throwable>> termination = new CompletableFuture<>();
  private final AtomicLong idSequence = new AtomicLong();
  // futures that have not completed yet
  private final Map<Long, CompletableFuture<?>> pendingById = new ConcurrentHashMap<>();

  /** Completes when the thread has ended: empty after a shutdown, else with the cause. */
  CompletableFuture<Optional<Throwable>> ended() {
    return termination;
  }

  /**
   * Creates a future that fails if it is still incomplete when the driver thread exits.
   * Thread-safe.
   */
  <T> CompletableFuture<T> create() {
    CompletableFuture<T> future = new CompletableFuture<>();
    long number = idSequence.incrementAndGet();
    pendingById.put(number, future);
    var _ = future.whenComplete((value, error) -> pendingById.remove(number));
    if (termination.isDone()) {
      failAll(termination.join());
    }
    return future;
  }

  /** Fails all pending futures. Call when the driver thread has ended. */
  void end(Optional<Throwable> cause) {
    termination.complete(cause);
    failAll(cause);
  }

  private void failAll(Optional<Throwable> cause) {
    Throwable reason = cause.orElseGet(NodeStoppedException::new);
    pendingById.forEach((number, future) -> future.completeExceptionally(reason));
  }
}
