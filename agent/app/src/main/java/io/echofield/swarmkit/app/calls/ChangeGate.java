package io.echofield.swarmkit.app.calls;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/**
 * Keeps calls and restarts of the node apart: a restart waits for the calls that have begun, and
 * later ones wait for the new node. Any thread.
 */
public final class ChangeGate {
  private static final long WAIT_SECONDS_MAX = 30;

  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  /** Returns the lock that a restart holds. */
  public Lock restart() {
    return lock.writeLock();
  }

  /** Answers a call that does not restart the node itself. */
  ApiAnswer pass(Supplier<ApiAnswer> call) {
    if (!enter()) {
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

  private boolean enter() {
    try {
      return lock.readLock().tryLock(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
