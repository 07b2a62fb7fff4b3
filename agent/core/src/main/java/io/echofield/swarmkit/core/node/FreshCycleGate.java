package io.echofield.swarmkit.core.node;

/**
 * Requires a new health cycle before a blocked repair may start, because the fault may have ended
 * together with whatever blocked the repair. Times are monotonic. Not thread-safe.
 */
final class FreshCycleGate {
  private boolean isBlocked;
  private long unblockedMono = Long.MIN_VALUE;
  private long lastCycleStartMono = Long.MIN_VALUE;
  private boolean needsCycle;

  /** Records that the repair is currently blocked. */
  void markBlocked() {
    isBlocked = true;
  }

  /**
   * Records that the repair is no longer blocked, and checks whether it may start.
   *
   * @return whether a health cycle that started after the repair was unblocked has finished
   */
  boolean tryPass(long mono) {
    if (isBlocked) {
      isBlocked = false;
      unblockedMono = mono;
    }
    needsCycle = lastCycleStartMono < unblockedMono;
    return !needsCycle;
  }

  /** Whether the repair is waiting only for a new health cycle. */
  boolean needsCycle() {
    return needsCycle;
  }

  /**
   * Records the end of a health cycle that started at the given time.
   *
   * @return whether the repair was waiting for this cycle
   */
  boolean onCycleFinished(long startMono) {
    lastCycleStartMono = startMono;
    boolean awaited = needsCycle && startMono >= unblockedMono;
    needsCycle &= !awaited;
    return awaited;
  }
}
