package io.echofield.swarmkit.core.sync.pace;

import java.util.ArrayDeque;
import java.util.Deque;

/** Notices many arrivals in a short time. One thread; times are monotonic milliseconds. */
public final class BurstDetector {
  private final int arrivalsMin;
  private final Deque<Long> newestMono = new ArrayDeque<>();

  /** {@code arrivalsMin}: how many make a burst, 1 or more. */
  public BurstDetector(int arrivalsMin) {
    this.arrivalsMin = arrivalsMin;
  }

  /** Notes an arrival. */
  public void heard(long nowMono) {
    newestMono.addLast(nowMono);
    if (newestMono.size() > arrivalsMin) {
      newestMono.removeFirst();
    }
  }

  /** Returns whether enough of them came within this time. */
  public boolean isBurst(long windowMillis, long nowMono) {
    return newestMono.size() == arrivalsMin && nowMono - newestMono.getFirst() < windowMillis;
  }
}
