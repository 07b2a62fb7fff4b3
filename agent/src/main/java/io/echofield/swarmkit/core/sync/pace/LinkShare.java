package io.echofield.swarmkit.core.sync.pace;

import io.echofield.swarmkit.core.sync.AirShare;
import io.echofield.swarmkit.core.sync.LinkLimits;

/**
 * Tells when a node may send on a link, by the link's limits: in bytes, or in time on the air. One
 * thread; times are monotonic milliseconds and never go back.
 */
public final class LinkShare {
  private LinkLimits limits;
  private final ChannelShare bucket;
  private long pauseEndMono = Long.MIN_VALUE;

  /** Creates a share that has room for a whole burst. */
  public LinkShare(LinkLimits limits, long nowMono) {
    this.limits = limits;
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
    return Math.max(pauseEndMono, bucket.whenAllowed(cost(limits.frameBytesMax()), nowMono));
  }

  /** Notes a frame that was sent; one that was not allowed leaves a debt. */
  public void take(int bytes, long nowMono) {
    bucket.take(cost(bytes), nowMono);
    limits
        .air()
        .ifPresent(air -> pauseEndMono = Math.max(pauseEndMono, nowMono) + air.pauseMillis(bytes));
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
