package io.echofield.swarmkit.security;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.machine.Daemons;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Checks signatures ahead on other cores, before the node's thread needs the results.
 *
 * <p>Each check is the same call with the same result as without it. At most {@value #CHECKS_MAX}
 * results wait to be requested; beyond that the oldest are dropped and computed on request. Any
 * thread. Idle threads end.
 */
public final class AheadVerifier implements Verifier {
  static final int CHECKS_MAX = 8_192;

  /** Limit of known authors; an author becomes known when one of its signatures is requested. */
  private static final int KEYS_MAX = 4_096;

  private static final long IDLE_SECONDS = 2;

  private final Verifier verifier;
  private final ThreadPoolExecutor others;
  private final Map<Author, Bytes> keys = new ConcurrentHashMap<>();

  // guarded by itself; by signature
  private final Map<Bytes, Check> ahead = new LinkedHashMap<>();

  private record Check(Bytes publicKey, Bytes message, FutureTask<Boolean> result) {}

  /**
   * Creates a verifier that uses other cores.
   *
   * @param cores of this machine; with one core nothing is done ahead, since there is nothing to
   *     gain
   */
  public AheadVerifier(Verifier verifier, int cores) {
    this.verifier = verifier;
    int threads = Math.max(1, cores - 1);
    this.others =
        new ThreadPoolExecutor(
            threads,
            threads,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Daemons.named("signatures"));
    others.allowCoreThreadTimeOut(true);
    if (cores < 2) {
      others.shutdown();
    }
  }

  /** Whether checks are done ahead. */
  public boolean isOfUse() {
    return !others.isShutdown();
  }

  /** Runs this on another core, before the checks that it may request. */
  public void prepare(Runnable look) {
    others.execute(look);
  }

  /** Announces that this check will be requested soon; ignored if the author's key is unknown. */
  public void expect(Author author, Bytes message, Bytes signature) {
    Bytes key = keys.get(author);
    if (key == null || !isOfUse()) {
      return;
    }
    Check check =
        new Check(key, message, new FutureTask<>(() -> verifier.verify(key, message, signature)));
    synchronized (ahead) {
      if (ahead.putIfAbsent(signature, check) != null) {
        return;
      }
      if (ahead.size() > CHECKS_MAX) {
        Iterator<Check> oldest = ahead.values().iterator();
        boolean unused = oldest.next().result().cancel(false);
        oldest.remove();
      }
    }
    others.execute(check.result());
  }

  @Override
  public boolean verify(Bytes publicKey, Bytes message, Bytes signature) {
    Optional<Check> known = take(signature);
    if (known.isPresent()
        && known.get().publicKey().equals(publicKey)
        && known.get().message().equals(message)) {
      FutureTask<Boolean> result = known.get().result();
      result.run(); // unless another core has begun
      try {
        return result.get();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // check it here
      } catch (ExecutionException e) {
        throw new IllegalStateException("a check of a signature failed", e.getCause());
      }
    }
    if (keys.size() < KEYS_MAX) {
      keys.putIfAbsent(verifier.author(publicKey), publicKey);
    }
    return verifier.verify(publicKey, message, signature);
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
