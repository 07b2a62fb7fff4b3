package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.time.WallTime;

/**
 * Measures the time since this node first ran, for limits that a restart does not reset.
 *
 * <p>Time while the node did not run is taken from the wall clock; it does not count if that clock
 * was never set. Not thread-safe.
 */
public final class RunningTime {
  private final long storedRunMillis;
  private final long storedWallMillis;
  private boolean started;
  private long startRunMillis;
  private long startMono;

  /** Continues from the stored time. */
  public RunningTime(HealingState restored) {
    this.storedRunMillis = restored.runMillis();
    this.storedWallMillis = restored.wallMillis();
  }

  /** Returns the running time in milliseconds; the first call starts the clock. */
  public long millisAt(long wallMillis, long mono) {
    if (!started) {
      started = true;
      boolean trusted = WallTime.isPlausible(storedWallMillis) && WallTime.isPlausible(wallMillis);
      startRunMillis = storedRunMillis + (trusted ? Math.max(0, wallMillis - storedWallMillis) : 0);
      startMono = mono;
    }
    return startRunMillis + (mono - startMono);
  }

  /** Converts a running time to the monotonic clock. */
  public long toMonotonic(long runMillis) {
    long ahead = runMillis - startRunMillis;
    return ahead > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : startMono + ahead;
  }
}
