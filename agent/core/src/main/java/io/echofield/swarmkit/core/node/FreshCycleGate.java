package io.echofield.swarmkit.core.node;

/**
 * Requires a new health cycle before a blocked repair may start, because the fault may have ended
 * together with whatever blocked the repair. Times are monotonic. Not thread-safe.
 */
final class FreshCycleGate {
  private boolean held;
  private long freeMono = Long.MIN_VALUE;
  private long lookedMono = Long.MIN_VALUE;
  private boolean wanted;

  /** Records that the repair is currently blocked. */
  void held() {
    held = true;
  }

  /**
   * Records that the repair is no longer blocked, and checks whether it may start.
   *
   * @return whether a health cycle that started after the repair was unblocked has finished
   */
  boolean taken(long mono) {
    if (held) {
      held = false;
      freeMono = mono;
    }
    wanted = lookedMono < freeMono;
    return !wanted;
  }

  /** Whether the repair is waiting only for a new health cycle. */
  boolean wanted() {
    return wanted;
  }

  /**
   * Records the end of a health cycle that started at the given time.
   *
   * @return whether the repair was waiting for this cycle
   */
  boolean looked(long begunMono) {
    lookedMono = begunMono;
    boolean awaited = wanted && begunMono >= freeMono;
    wanted &= !awaited;
    return awaited;
  }
}
