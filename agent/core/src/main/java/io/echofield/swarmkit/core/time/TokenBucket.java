package io.echofield.swarmkit.core.time;

/** A token bucket that rate-limits the work that other machines can cause. Not thread-safe. */
public final class TokenBucket {
  private final double capacity;
  private final double tokensPerMilli;
  private double availableTokens;
  private long lastRefillMono;

  public TokenBucket(int capacity, int perSecond) {
    this.capacity = capacity;
    this.tokensPerMilli = perSecond / 1_000.0;
    this.availableTokens = capacity;
  }

  /** Takes this many tokens; returns false and takes none if there are fewer. */
  public boolean tryAcquire(int tokens, long nowMono) {
    availableTokens =
        Math.min(capacity, availableTokens + (nowMono - lastRefillMono) * tokensPerMilli);
    lastRefillMono = nowMono;
    if (availableTokens < tokens) {
      return false;
    }
    availableTokens -= tokens;
    return true;
  }
}
