package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.id.Author;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Decides when the base asks a peer for its hourly summaries. Needs no timer. Thread-safe. */
final class DailyFetches {
  private static final long INTERVAL_MILLIS = TimeUnit.DAYS.toMillis(1);

  /** The pause after a fetch that found no free route. A van may be at its depot an hour later. */
  static final long RETRY_MILLIS = TimeUnit.HOURS.toMillis(1);

  private final long firstDelayMillis;
  private final Map<Author, Long> dueMonoByPeer = new ConcurrentHashMap<>();

  /** {@code firstDelayMillis} keeps the fetches out of the busy time after a start. */
  DailyFetches(long firstDelayMillis) {
    this.firstDelayMillis = firstDelayMillis;
  }

  /**
   * Returns whether to fetch from a peer that was just heard. One that has returned gets no first
   * delay, because it may leave again soon.
   */
  boolean begin(Author peer, boolean hasReturned, long nowMono) {
    long dueMono =
        dueMonoByPeer.computeIfAbsent(
            peer, any -> hasReturned ? nowMono : nowMono + firstDelayMillis);
    if (nowMono < dueMono) {
      return false;
    }
    dueMonoByPeer.put(peer, nowMono + RETRY_MILLIS);
    return true;
  }

  void onFinished(Author peer, long nowMono) {
    dueMonoByPeer.put(peer, nowMono + INTERVAL_MILLIS);
  }
}
