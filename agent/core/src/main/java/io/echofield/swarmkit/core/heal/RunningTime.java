package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.time.WallTime;

/**
 * Measures the time since this node first ran, for limits that a restart does not reset.
 *
 * <p>Time while the node did not run is taken from the wall clock; it does not count if that clock
 * was never set. Not thread-safe.
 */
public final class RunningTime {
  private final long baseRun;
  private final long baseWall;
  private boolean begun;
  private long begunRun;
  private long begunMono;

  /** Continues from the stored time. */
  public RunningTime(HealingState restored) {
    this.baseRun = restored.run();
    this.baseWall = restored.wallMillis();
  }

  /** Returns the running time in milliseconds; the first call sets its beginning. */
  public long at(long wallMillis, long mono) {
    if (!begun) {
      begun = true;
      boolean trusted = WallTime.isPossible(baseWall) && WallTime.isPossible(wallMillis);
      begunRun = baseRun + (trusted ? Math.max(0, wallMillis - baseWall) : 0);
      begunMono = mono;
    }
    return begunRun + (mono - begunMono);
  }

  /** Converts a running time to the monotonic clock. */
  public long mono(long run) {
    long ahead = run - begunRun;
    return ahead > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : begunMono + ahead;
  }
}
