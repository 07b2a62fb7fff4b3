package io.echofield.swarmkit.core.sync.pace;

import io.echofield.swarmkit.core.sync.AirShare;
import io.echofield.swarmkit.core.sync.LinkLimits;
import java.util.random.RandomGenerator;

/**
 * Tells when a node may send on a link, by the link's limits: in bytes, or in time on the air.
 *
 * <p>On the air a pause follows each frame, whichever member sent it. So all members together
 * keep to one peak, however many they are. One thread; times are monotonic milliseconds and never
 * go back.
 */
public final class LinkShare {
  /** Longest time in which frames of peers hold this node back; a peer may have a higher peak. */
  static final long YIELD_MILLIS_MAX = 300_000;

  private LinkLimits limits;
  private final ChannelShare bucket;
  private long pauseEndMono = Long.MIN_VALUE;
  private long yieldEndMono;
  private long spreadMillis;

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

  /** Follows a new pace of the same link. What was sent before still counts. */
  public void follow(LinkLimits paced, long nowMono) {
    limits = paced;
    bucket.fillAt(rate(), nowMono);
  }

  /** Returns when a whole frame may be sent: {@code nowMono} or later. */
  public long whenAllowed(long nowMono) {
    return Math.max(
        pauseEndMono + spreadMillis, bucket.whenAllowed(cost(limits.frameBytesMax()), nowMono));
  }

  /** Notes a frame that was sent; one that was not allowed leaves a debt. */
  public void take(int bytes, long nowMono) {
    bucket.take(cost(bytes), nowMono);
    if (limits.air().isPresent()) {
      pauseEndMono = Math.max(pauseEndMono, nowMono) + limits.air().get().pauseMillis(bytes);
      yieldEndMono = pauseEndMono + YIELD_MILLIS_MAX;
    }
  }

  /** Notes a frame that a peer sent on the air. */
  public void heard(int bytes, long nowMono) {
    if (!limits.onAir()) {
      return;
    }
    if (nowMono > pauseEndMono + spreadMillis) {
      yieldEndMono = nowMono + YIELD_MILLIS_MAX;
    }
    long pauseMillis = limits.air().orElseThrow().pauseMillis(bytes);
    pauseEndMono = Math.min(Math.max(pauseEndMono, nowMono) + pauseMillis, yieldEndMono);
  }

  /** Prolongs the pause at random, by up to a frame and its relay for each member. */
  public void spread(RandomGenerator random, int peers, long nowMono) {
    if (limits.onAir()) {
      pauseEndMono = Math.max(pauseEndMono, nowMono);
      long frameMillis = cost(limits.frameBytesMax()) / 1_000;
      spreadMillis = random.nextLong(1 + 2 * frameMillis * (peers + 1));
    }
  }

  /** Ends the pause, for a frame that cannot wait. */
  public void hurry() {
    pauseEndMono = Long.MIN_VALUE;
  }

  /** Returns the time in which the share pays for so many whole frames. */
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
