package io.echofield.swarmkit.api;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for results from a node. Must not be called on the driver thread. */
public final class NodeAnswers {
  private static final long DEFAULT_TIMEOUT_MILLIS = 30_000;

  private NodeAnswers() {}

  /**
   * Waits for the node's result and returns it, or rethrows the node's exception.
   *
   * @throws IllegalStateException if no answer comes within 30 s
   */
  public static <T> T await(CompletableFuture<T> future) {
    return await(future, DEFAULT_TIMEOUT_MILLIS);
  }

  /**
   * Waits up to {@code timeoutMillis} for the result, and returns it or throws the node's
   * exception.
   */
  public static <T> T await(Future<T> future, long timeoutMillis) {
    try {
      return future.get(timeoutMillis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new IllegalStateException(e.getCause());
    } catch (TimeoutException e) {
      throw new IllegalStateException(
          "the node did not answer within " + timeoutMillis / 1_000 + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
