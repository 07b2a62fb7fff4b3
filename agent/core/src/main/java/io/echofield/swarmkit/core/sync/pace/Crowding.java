package io.echofield.swarmkit.core.sync.pace;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Notices that many members of a large group reconcile together. That happens when messages take
 * longer than the random waits allow for, so that no answer replaces another. Each further answer
 * would then cause several more, and prolong the delay. One thread; times are monotonic
 * milliseconds.
 */
public final class Crowding {
  /** Twice the RANGES and HEADS messages of the longest single answer. */
  static final int MESSAGES_MAX = 24;

  private final Deque<Long> newestMono = new ArrayDeque<>();

  /** Notes a RANGES or HEADS message of another member. */
  public void heard(long nowMono) {
    newestMono.addLast(nowMono);
    if (newestMono.size() > MESSAGES_MAX) {
      newestMono.removeFirst();
    }
  }

  /** Returns whether {@value #MESSAGES_MAX} of them arrived within this time. */
  public boolean isCrowded(long windowMillis, long nowMono) {
    return newestMono.size() == MESSAGES_MAX && nowMono - newestMono.getFirst() < windowMillis;
  }
}
