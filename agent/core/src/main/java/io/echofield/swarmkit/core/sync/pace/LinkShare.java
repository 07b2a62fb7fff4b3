package io.echofield.swarmkit.core.sync.pace;

import io.echofield.swarmkit.core.sync.AirShare;
import io.echofield.swarmkit.core.sync.LinkLimits;
import java.util.random.RandomGenerator;

/**
 * Rate limiter for one link, measured in bytes or in airtime.
 *
 * <p>On a radio link, a pause follows each frame, whichever member sent it. The combined peak
 * rate is therefore independent of the number of members. Not thread-safe; times are monotonic
 * milliseconds and never go back.
 */
public final class LinkShare {
  /**
   * Maximum time that this node yields to peers' frames. The bound is needed because a peer may use
   * a higher peak rate.
   */
  static final long YIELD_MILLIS_MAX = 300_000;

  private LinkLimits limits;
  private final ChannelShare bucket;
  private long pauseEndMono = Long.MIN_VALUE;
  private long yieldEndMono;
  private long jitterMillis;

  /** Creates a share that has room for a whole burst. */
  public LinkShare(LinkLimits limits, long nowMono) {
    this.limits = limits;
    this.yieldEndMono = nowMono + YIELD_MILLIS_MAX;
    long burst = (long) cost(limits.frameBytesMax()) * limits.burstBytes() / limits.frameBytesMax();
    this.bucket =
        rate() > 0
            ? new ChannelShare(rate(), (int) Math.min(burst, Integer.MAX_VALUE), nowMono)
            : ChannelShare.unlimited();
  }

  /** Applies new limits to the link. Traffic already sent remains charged. */
  public void updateLimits(LinkLimits newLimits, long nowMono) {
    limits = newLimits;
    bucket.setRate(rate(), nowMono);
  }

  /** Returns when a whole frame may be sent: {@code nowMono} or later. */
  public long whenAllowed(long nowMono) {
    return Math.max(
        pauseEndMono + jitterMillis, bucket.whenAllowed(cost(limits.frameBytesMax()), nowMono));
  }

  /** Charges a sent frame to the budget, which may become negative. */
  public void consume(int bytes, long nowMono) {
    bucket.consume(cost(bytes), nowMono);
    if (limits.air().isPresent()) {
      pauseEndMono = Math.max(pauseEndMono, nowMono) + limits.air().get().pauseMillis(bytes);
      yieldEndMono = pauseEndMono + YIELD_MILLIS_MAX;
    }
  }

  /** Extends the pause for a frame that a peer sent by radio. */
  public void onPeerFrame(int bytes, long nowMono) {
    if (!limits.onAir()) {
      return;
    }
    if (nowMono > pauseEndMono + jitterMillis) {
      yieldEndMono = nowMono + YIELD_MILLIS_MAX;
    }
    long pauseMillis = limits.air().orElseThrow().pauseMillis(bytes);
    pauseEndMono = Math.min(Math.max(pauseEndMono, nowMono) + pauseMillis, yieldEndMono);
  }

  /** Adds random jitter to the pause, up to the airtime of one frame and its relay per member. */
  public void addJitter(RandomGenerator random, int peers, long nowMono) {
    if (limits.onAir()) {
      pauseEndMono = Math.max(pauseEndMono, nowMono);
      long frameMillis = cost(limits.frameBytesMax()) / 1_000;
      jitterMillis = random.nextLong(1 + 2 * frameMillis * (peers + 1));
    }
  }

  /** Cancels the pause between frames, so that an urgent frame can be sent. */
  public void endPause() {
    pauseEndMono = Long.MIN_VALUE;
  }

  /** Returns how long it takes to earn the budget for the given number of full frames. */
  public long millisFor(long frames) {
    return frames * 1_000 * cost(limits.frameBytesMax()) / Math.max(1, rate());
  }

  private int cost(int bytes) {
    return limits.air().isPresent() && bytes > 0 ? limits.air().get().cost().micros(bytes) : bytes;
  }

  private int rate() {
    return limits.air().map(AirShare::microsPerSecond).orElse(limits.bytesPerSecond());
  }
}
