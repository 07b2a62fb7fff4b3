package io.echofield.swarmkit.core.node;

/**
 * Requires a new health cycle before a node acts that was held back: the problem may have ended
 * together with what held the node back. Times are monotonic. One thread.
 */
final class FreshCycleGate {
  private boolean held;
  private long freeMono = Long.MIN_VALUE;
  private long lookedMono = Long.MIN_VALUE;
  private boolean wanted;

  /** Call while something holds the node back. */
  void held() {
    held = true;
  }

  /**
   * Call when nothing holds the node back any more.
   *
   * @return whether a health cycle has begun since
   */
  boolean taken(long mono) {
    if (held) {
      held = false;
      freeMono = mono;
    }
    wanted = lookedMono < freeMono;
    return !wanted;
  }

  /** Whether the node waits only for this cycle. */
  boolean wanted() {
    return wanted;
  }

  /**
   * Call when a health cycle ended that began at this time.
   *
   * @return whether it is the one that the node waited for
   */
  boolean looked(long begunMono) {
    lookedMono = begunMono;
    boolean awaited = wanted && begunMono >= freeMono;
    wanted &= !awaited;
    return awaited;
  }
}
