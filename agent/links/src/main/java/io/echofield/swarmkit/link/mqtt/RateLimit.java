package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.time.Backoff;
import java.util.HashMap;
import java.util.Map;

/**
 * Paces a link whose broker asks it to slow down.
 *
 * <p>The gap between messages grows with a refusal and shrinks with each accepted message. A topic
 * that is refused repeatedly has a backoff of its own, so that a quota on it does not hold up the
 * others. Thread-safe; times are monotonic milliseconds.
 */
final class RateLimit {
  /** The link returns to full speed after this time without a refusal. */
  static final long HOLD_MILLIS = 10_000;

  /**
   * How long the link stays throttled after a DISCONNECT for a limit. It is longer, because another
   * disconnect costs more than a refusal.
   */
  static final long CLOSED_HOLD_MILLIS = 60_000;

  /** The link is shown as down if the broker has refused everything for this long. */
  static final long EXHAUSTED_MILLIS = 30_000;

  private static final long PAUSE_MILLIS = 125;
  private static final long GAP_MILLIS_MIN = 20;
  private static final long GAP_MILLIS_MAX = 1_000;

  private record Retry(int refusals, long atMillis) {}

  private final long backoffMillisMax;

  // Kept while the limit is active. Bounded by the topics that this node writes.
  @GuardedBy("this")
  private final Map<String, Retry> retryByTopic = new HashMap<>();

  @GuardedBy("this")
  private long endMillis = Long.MIN_VALUE;

  @GuardedBy("this")
  private long nextMillis = Long.MIN_VALUE;

  @GuardedBy("this")
  private long exhaustedMillis = Long.MAX_VALUE;

  @GuardedBy("this")
  private double gapMillis;

  @GuardedBy("this")
  private long closedGapMillis;

  @GuardedBy("this")
  private boolean sentSinceRefusal;

  RateLimit(long backoffMillisMax) {
    this.backoffMillisMax = backoffMillisMax;
  }

  synchronized boolean isActive(long now) {
    return now < endMillis;
  }

  synchronized boolean isExhausted(long now) {
    return isActive(now) && now >= exhaustedMillis;
  }

  /** Returns the time until the next message may be sent; 0 if one may be sent now. */
  synchronized long waitMillis(long now) {
    return Math.max(now, nextMillis) - now;
  }

  synchronized boolean allows(String topic, long now) {
    return now >= nextMillis
        && (!retryByTopic.containsKey(topic) || now >= retryByTopic.get(topic).atMillis);
  }

  synchronized void onSent(long now) {
    if (!isActive(now)) {
      retryByTopic.clear();
      exhaustedMillis = Long.MAX_VALUE;
      gapMillis = 0;
      closedGapMillis = 0;
    }
    sentSinceRefusal = true;
    nextMillis = now + Math.max((long) gapMillis, closedGapMillis);
  }

  synchronized void onAccepted(String topic) {
    retryByTopic.remove(topic);
    exhaustedMillis = Long.MAX_VALUE;
    gapMillis *= 0.97; // Thirteen accepted messages undo the slowdown from one refusal.
  }

  /** Records a refused message. Messages that were in flight together count as a single refusal. */
  synchronized void onRefused(String topic, long now) {
    if (!sentSinceRefusal) {
      return;
    }
    sentSinceRefusal = false;
    int refusals = retryByTopic.containsKey(topic) ? retryByTopic.get(topic).refusals + 1 : 1;
    if (refusals == 1) {
      gapMillis = Math.clamp(gapMillis * 1.5, GAP_MILLIS_MIN, GAP_MILLIS_MAX);
    }
    long retryMillis = now + Backoff.delayMillis(refusals, PAUSE_MILLIS, backoffMillisMax);
    retryByTopic.put(topic, new Retry(refusals, retryMillis));
    nextMillis = Math.max(nextMillis, now + PAUSE_MILLIS);
    endMillis = Math.max(endMillis, retryMillis + HOLD_MILLIS);
    exhaustedMillis = Math.min(exhaustedMillis, now + EXHAUSTED_MILLIS);
  }

  /** Records that the broker closed the connection because of a limit. */
  synchronized void onClosed(long now) {
    closedGapMillis = Math.clamp(closedGapMillis * 2, PAUSE_MILLIS, GAP_MILLIS_MAX);
    endMillis = Math.max(endMillis, now + CLOSED_HOLD_MILLIS);
  }
}
