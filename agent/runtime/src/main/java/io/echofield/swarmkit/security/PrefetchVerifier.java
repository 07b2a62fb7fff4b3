package io.echofield.swarmkit.security;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.machine.Daemons;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Verifies expected signatures ahead of time on background threads, while the caller does other
 * work.
 *
 * <p>Prefetching never changes a result. At most {@value #CHECKS_MAX} results wait to be requested;
 * beyond that the oldest are dropped and computed on request. Thread-safe. Idle threads end.
 */
public final class PrefetchVerifier implements Verifier {
  static final int CHECKS_MAX = 8_192;

  /** Number of signatures per background task. Fewer are not worth waking a thread. */
  static final int BATCH_SIZE = 16;

  /**
   * Maximum number of background threads. More threads would only wait for the one that merges the
   * entries.
   */
  private static final int THREADS_MAX = 2;

  private static final long IDLE_SECONDS = 2;

  private final Verifier delegate;
  private final ThreadPoolExecutor executor;

  // Guarded by its own monitor.
  private final Map<Bytes, Check> checkBySignature = BoundedMap.fifo(CHECKS_MAX);

  private record Check(SignatureCheck expected, Future<List<Boolean>> results, int index) {}

  /**
   * Creates a verifier that checks signatures in advance on background threads.
   *
   * @param cores number of CPU cores; with one core, nothing is prefetched
   */
  public PrefetchVerifier(Verifier delegate, int cores) {
    this.delegate = delegate;
    this.executor =
        new ThreadPoolExecutor(
            THREADS_MAX,
            THREADS_MAX,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Daemons.threadFactory("signatures"));
    executor.allowCoreThreadTimeOut(true);
    if (cores < 2) {
      executor.shutdown();
    }
  }

  @Override
  public void preverify(List<SignatureCheck> checks) {
    if (checks.size() < BATCH_SIZE || executor.isShutdown()) {
      return;
    }
    for (int from = 0; from < checks.size(); from += BATCH_SIZE) {
      submit(checks.subList(from, Math.min(checks.size(), from + BATCH_SIZE)));
    }
  }

  private void submit(List<SignatureCheck> batch) {
    Future<List<Boolean>> results =
        executor.submit(() -> batch.stream().map(this::verifyNow).toList());
    synchronized (checkBySignature) {
      for (int i = 0; i < batch.size(); i++) {
        checkBySignature.put(batch.get(i).signature(), new Check(batch.get(i), results, i));
      }
    }
  }

  private boolean verifyNow(SignatureCheck expected) {
    return delegate.verify(expected.publicKey(), expected.message(), expected.signature());
  }

  @Override
  public boolean verify(Bytes publicKey, Bytes message, Bytes signature) {
    SignatureCheck expected = new SignatureCheck(publicKey, message, signature);
    Optional<Check> prefetched = take(signature).filter(check -> check.expected().equals(expected));
    if (prefetched.isPresent()) {
      try {
        return prefetched.get().results().get().get(prefetched.get().index());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // Fall back to verifying on this thread.
      } catch (ExecutionException e) {
        throw new IllegalStateException("cannot verify a signature", e.getCause());
      }
    }
    return verifyNow(expected);
  }

  private Optional<Check> take(Bytes signature) {
    synchronized (checkBySignature) {
      return Optional.ofNullable(checkBySignature.remove(signature));
    }
  }

  @Override
  public Author author(Bytes publicKey) {
    return delegate.author(publicKey);
  }
}
