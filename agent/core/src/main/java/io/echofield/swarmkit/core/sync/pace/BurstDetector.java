package io.echofield.swarmkit.core.sync.pace;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Detects bursts: many arrivals within a short time. Not thread-safe; times are monotonic
 * milliseconds.
 */
public final class BurstDetector {
  private final int arrivalsMin;
  private final Deque<Long> recentArrivalsMono = new ArrayDeque<>();

  /**
   * Creates a detector for bursts of at least {@code arrivalsMin} arrivals, which must be 1 or
   * more.
   */
  public BurstDetector(int arrivalsMin) {
    this.arrivalsMin = arrivalsMin;
  }

  /** Records an arrival. */
  public void recordArrival(long nowMono) {
    recentArrivalsMono.addLast(nowMono);
    if (recentArrivalsMono.size() > arrivalsMin) {
      recentArrivalsMono.removeFirst();
    }
  }

  /** Returns whether enough arrivals for a burst occurred within the window. */
  public boolean isBurst(long windowMillis, long nowMono) {
    return recentArrivalsMono.size() == arrivalsMin
        && nowMono - recentArrivalsMono.getFirst() < windowMillis;
  }
}
