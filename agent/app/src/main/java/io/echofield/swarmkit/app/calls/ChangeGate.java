package io.echofield.swarmkit.app.calls;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/**
 * Provides mutual exclusion between API calls and node restarts. A restart waits for calls in
 * progress, and later calls wait for the new node. Thread-safe.
 */
public final class ChangeGate {
  private static final long WAIT_SECONDS_MAX = 30;

  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  /** Returns the lock that a restart holds. */
  public Lock restartLock() {
    return lock.writeLock();
  }

  /** Runs a call while blocking restarts. The call itself must not restart the node. */
  ApiAnswer runCall(Supplier<ApiAnswer> call) {
    if (!tryAcquireReadLock()) {
      return ApiAnswer.error(
          Exit.UNAVAILABLE,
          "the node is restarting, so nothing was done",
          "try again in a few seconds");
    }
    try {
      return call.get();
    } finally {
      lock.readLock().unlock();
    }
  }

  private boolean tryAcquireReadLock() {
    try {
      return lock.readLock().tryLock(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
