package io.echofield.swarmkit.core.time;

/** A token bucket that rate-limits the work that other machines can cause. Not thread-safe. */
public final class TokenBucket {
  private final double max;
  private final double perMilli;
  private double left;
  private long filledMono;

  public TokenBucket(int max, int perSecond) {
    this.max = max;
    this.perMilli = perSecond / 1_000.0;
    this.left = max;
  }

  /** Takes this many tokens; returns false and takes none if there are fewer. */
  public boolean take(int tokens, long nowMono) {
    left = Math.min(max, left + (nowMono - filledMono) * perMilli);
    filledMono = nowMono;
    if (left < tokens) {
      return false;
    }
    left -= tokens;
    return true;
  }
}
