package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.node.event.Now;

/**
 * The clocks of one node: a wall clock that may be wrong, and a monotonic one that starts with each
 * process and stops while it is suspended.
 */
public final class VirtualClock {
  private static final long PARTS_PER_MILLION = 1_000_000;

  private final VirtualSwarm swarm;

  /** How far the wall clock is ahead. */
  public long skewMillis;

  /** How much faster than real time the wall clock runs, in millionths. */
  public long driftPpm;

  private long bootMillis;
  private long suspendedMillis;

  VirtualClock(VirtualSwarm swarm) {
    this.swarm = swarm;
  }

  /** Reads both clocks. */
  public Now now() {
    long time = swarm.nowMillis();
    long drift = time * driftPpm / PARTS_PER_MILLION;
    return new Now(
        VirtualSwarm.WALL_START_MILLIS + time + skewMillis + drift,
        time - bootMillis - suspendedMillis);
  }

  /** Sets the wall clock; the monotonic one does not change. */
  public void set(long wallMillis) {
    skewMillis += wallMillis - now().wallMillis();
  }

  /** Starts the monotonic clock of a new process. */
  void boot() {
    bootMillis = swarm.nowMillis();
    suspendedMillis = 0;
  }

  /** Records that the monotonic clock was stopped for this long. */
  void addSuspension(long millis) {
    suspendedMillis += millis;
  }

  /**
   * Converts a value of the monotonic clock to simulation time, assuming that the node is not
   * suspended.
   */
  long timeAt(long monoMillis) {
    return bootMillis + suspendedMillis + monoMillis;
  }
}
