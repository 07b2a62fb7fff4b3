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
  static final int PORTION_CHECKS = 16;

  /**
   * Maximum number of background threads. More threads would only wait for the one that merges the
   * entries.
   */
  private static final int THREADS_MAX = 2;

  private static final long IDLE_SECONDS = 2;

  private final Verifier verifier;
  private final ThreadPoolExecutor others;

  // guarded by itself; by signature
  private final Map<Bytes, Check> ahead = BoundedMap.fifo(CHECKS_MAX);

  private record Check(SignatureCheck expected, Future<List<Boolean>> results, int index) {}

  /**
   * Creates a verifier that uses other cores.
   *
   * @param cores number of CPU cores; with one core, nothing is prefetched
   */
  public PrefetchVerifier(Verifier verifier, int cores) {
    this.verifier = verifier;
    this.others =
        new ThreadPoolExecutor(
            THREADS_MAX,
            THREADS_MAX,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Daemons.named("signatures"));
    others.allowCoreThreadTimeOut(true);
    if (cores < 2) {
      others.shutdown();
    }
  }

  @Override
  public void preverify(List<SignatureCheck> checks) {
    if (checks.size() < PORTION_CHECKS || others.isShutdown()) {
      return;
    }
    for (int from = 0; from < checks.size(); from += PORTION_CHECKS) {
      begin(checks.subList(from, Math.min(checks.size(), from + PORTION_CHECKS)));
    }
  }

  private void begin(List<SignatureCheck> portion) {
    Future<List<Boolean>> results = others.submit(() -> portion.stream().map(this::now).toList());
    synchronized (ahead) {
      for (int i = 0; i < portion.size(); i++) {
        ahead.put(portion.get(i).signature(), new Check(portion.get(i), results, i));
      }
    }
  }

  private boolean now(SignatureCheck expected) {
    return verifier.verify(expected.publicKey(), expected.message(), expected.signature());
  }

  @Override
  public boolean verify(Bytes publicKey, Bytes message, Bytes signature) {
    SignatureCheck expected = new SignatureCheck(publicKey, message, signature);
    Optional<Check> begun = take(signature).filter(check -> check.expected().equals(expected));
    if (begun.isPresent()) {
      try {
        return begun.get().results().get().get(begun.get().index());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // Fall back to verifying on this thread.
      } catch (ExecutionException e) {
        throw new IllegalStateException("cannot verify a signature", e.getCause());
      }
    }
    return now(expected);
  }

  private Optional<Check> take(Bytes signature) {
    synchronized (ahead) {
      return Optional.ofNullable(ahead.remove(signature));
    }
  }

  @Override
  public Author author(Bytes publicKey) {
    return verifier.author(publicKey);
  }
}
