package io.echofield.swarmkit.feature.collect.files.station;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets the source with the oldest file make room on a disk that several sources share. Thread-safe.
 */
public final class RoomTurns {
  /** A source that has not answered for this long has stopped or hangs. */
  private static final long ANSWER_MILLIS_MAX = 5_000;

  @GuardedBy("this")
  private final Map<Seat, Offer> offers = new HashMap<>();

  /** When a source was woken that has made no offer since. */
  @GuardedBy("this")
  private final Map<Seat, Long> wokenMillis = new HashMap<>();

  /** One source on one disk. */
  record Seat(String source, int disk) {}

  /**
   * What a source needs, and what it can give.
   *
   * @param oldestNanos the date of its oldest deletable file; {@link Long#MAX_VALUE} without one
   * @param wake must not block
   */
  record Offer(long fileBytes, long oldestNanos, Runnable wake) {}

  /**
   * Records an offer, and returns the largest size of files that any source expects on that disk.
   */
  synchronized long offer(Seat seat, Offer offer) {
    offers.put(seat, offer);
    wokenMillis.remove(seat);
    return offersBeside(seat).mapToLong(entry -> entry.getValue().fileBytes()).max().orElseThrow();
  }

  /**
   * Returns whether a source that has just made its offer has the oldest file. If another has, that
   * is woken.
   */
  synchronized boolean isTurnOf(Seat seat, long nowMillis) {
    for (Map.Entry<Seat, Long> woken : wokenMillis.entrySet()) {
      if (nowMillis - woken.getValue() > ANSWER_MILLIS_MAX) {
        offers.remove(woken.getKey());
      }
    }
    long own = offers.containsKey(seat) ? offers.get(seat).oldestNanos() : Long.MAX_VALUE;
    Optional<Map.Entry<Seat, Offer>> older =
        offersBeside(seat)
            .filter(entry -> entry.getValue().oldestNanos() < own)
            .min(Comparator.comparingLong(entry -> entry.getValue().oldestNanos()));
    if (older.isPresent()) {
      wokenMillis.putIfAbsent(older.get().getKey(), nowMillis);
      older.get().getValue().wake().run();
    }
    return older.isEmpty() && own != Long.MAX_VALUE;
  }

  private synchronized Stream<Map.Entry<Seat, Offer>> offersBeside(Seat seat) {
    return offers.entrySet().stream().filter(entry -> entry.getKey().disk() == seat.disk());
  }
}
