package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.wire.TransferMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits the bytes that a receiver has requested from one source but not yet received to what the
 * link carries in one round trip plus {@value #QUEUE_MILLIS} ms. Files thus fill the link, but
 * delay other messages only that long. Based on LEDBAT (RFC 6817).
 *
 * <p>All sources on a link share a second {@link Limit}, because the bottleneck may be at either
 * end. Does no I/O. Not thread-safe.
 */
final class RequestWindow {
  private static final long QUEUE_MILLIS = 300;
  private static final int BYTES_MIN = 2_048;
  private static final int INITIAL_BYTES = 8_192;

  /** It stays below the 2 MiB that a broker of 0.3.0 queues, so an upgrade can pass through one. */
  private static final int BYTES_MAX = 7 << 18;

  /**
   * Growth per round trip until the line first queues. A burst that takes {@code QUEUE_MILLIS}
   * divided by this may grow that much.
   */
  private static final int START_FACTOR = 4;

  /** Compression counts up to this factor, because the next bytes may not shrink at all. */
  private static final int COMPRESSION_FACTOR_MAX = 6;

  private static final int REQUESTS_MIN = 2;
  private static final int REQUESTS_MAX = 16;

  /** Number of requests that is always enough to fill the window. */
  private static final int REQUESTS_PER_WINDOW = 12;

  /** Longest delay that is attributed to a rate limit. */
  private static final long PACED_MILLIS_MAX = 1_000;

  private static final long SILENCE_MILLIS_MIN = 2_000;
  private static final long SLOW_SILENCE_MILLIS_MIN = 30_000;
  private static final long LATE_MILLIS_MAX = 20_000;

  /**
   * Divides the length of a silence to give the retry delay. Requests become rarer while nothing
   * arrives, because each may cost money.
   */
  private static final int BACKOFF_DIVISOR = 4;

  private static final long BACKOFF_MILLIS_MAX = 600_000;

  private final Limit sourceLimit = new Limit();

  /** Outstanding requests, oldest first, which is the order in which they are answered. */
  private final List<SentRequest> outstanding = new ArrayList<>();

  private long roundTripMillis = Long.MAX_VALUE;

  /** The baseline response time: the round-trip time, or longer if the link is rate-limited. */
  private long baseMillis = Long.MAX_VALUE;

  private long answerMillis;
  private boolean silent;
  private boolean slow;

  // Monotonic times of the last message, the last progress on the oldest request, and the last lost
  // request.
  private long lastMessageMillis;
  private long lastProgressMillis;
  private long lostMillis = Long.MAX_VALUE;

  /** How many bytes and requests may be unanswered. */
  static final class Limit {
    private int bytes = INITIAL_BYTES;
    private double requests = 2 * REQUESTS_MIN;
    private long outstandingBytes;
    private int outstandingRequests;
    private long receivedBytes;
    private long answers;
    private boolean isStarting = true;

    private boolean hasRoom() {
      return outstandingRequests < requests && outstandingBytes < bytes;
    }
  }

  /** The part of a limit that a request uses, and the limit's totals when it was sent. */
  private record Reservation(Limit limit, int length, long receivedBytes, long answers) {
    static Reservation take(Limit limit, int length) {
      limit.outstandingBytes += length;
      limit.outstandingRequests++;
      return new Reservation(limit, length, limit.receivedBytes, limit.answers);
    }

    void release(int missing) {
      limit.outstandingBytes -= missing;
      limit.outstandingRequests--;
    }

    /**
     * Adjusts the limit after a response; {@code ratio} is below 1 if the response was late. The
     * request count is reduced before the request size, because some brokers limit messages rather
     * than bytes.
     */
    void onAnswered(double ratio, long queueMillis) {
      limit.isStarting &= queueMillis < QUEUE_MILLIS / START_FACTOR;
      double requestsBefore = limit.requests;
      int bytesBefore = limit.bytes;
      follow(ratio);
      // The first answer sets the round trip, so it cannot show a queue.
      if (limit.isStarting && limit.answers > 1) {
        limit.requests = Math.min(REQUESTS_MAX, requestsBefore + 1);
        limit.bytes = Math.min(BYTES_MAX, bytesBefore + (START_FACTOR - 1) * length);
      }
    }

    private void follow(double ratio) {
      double requests = (++limit.answers - answers) * ratio;
      double bytes = (limit.receivedBytes - receivedBytes) * ratio;
      double floor = ratio < 1 ? 0.75 : 1;
      // Grow by at most the size of the response, which doubles the window per round trip.
      requests = Math.min(Math.min(REQUESTS_MAX, limit.requests + 1), requests);
      bytes = Math.max(bytes, limit.bytes * (requests < REQUESTS_MIN ? floor : 1));
      limit.requests = Math.max(REQUESTS_MIN, Math.max(requests, limit.requests * floor));
      limit.bytes =
          (int) Math.max(BYTES_MIN, Math.min(Math.min(BYTES_MAX, limit.bytes + length), bytes));
    }
  }

  /** A request that is not answered in full. */
  static final class SentRequest {
    final StreamId stream;
    final int round;
    private final long offset;
    private final int length;
    private final long millis;
    private final List<Reservation> reservations = new ArrayList<>();
    private int missing;

    /** Whether it was sent together with others after a pause, before any answer. */
    private boolean isInBurst;

    private SentRequest(StreamId stream, int round, long offset, int length, long millis) {
      this.stream = stream;
      this.round = round;
      this.offset = offset;
      this.length = length;
      this.millis = millis;
      this.missing = length;
    }
  }

  static long backoffMillis(long waitedMillis) {
    return Backoff.afterWaiting(
        waitedMillis, BACKOFF_DIVISOR, SILENCE_MILLIS_MIN, BACKOFF_MILLIS_MAX);
  }

  /** Sets whether the route includes a slow link, which repeated requests would only congest. */
  void setSlow(boolean slowLine) {
    if (slowLine && !slow) {
      sourceLimit.bytes = BYTES_MIN;
      sourceLimit.isStarting = false;
    }
    slow = slowLine;
  }

  /** Returns the length of the next request; 0 if there is no room for one. */
  int nextLength(Limit link) {
    if (silent || !sourceLimit.hasRoom() || !link.hasRoom()) {
      return silent && outstanding.isEmpty() ? BYTES_MIN / 2 : 0;
    }
    // Request what the link carries in half the queueing delay, up to the normal part size.
    int bytes = Math.min(sourceLimit.bytes, link.bytes);
    boolean paced = baseMillis - roundTripMillis > QUEUE_MILLIS / 2;
    double half = bytes * QUEUE_MILLIS / 2.0 / ((paced ? 0.0 : roundTripMillis) + QUEUE_MILLIS);
    int least = Math.max(BYTES_MIN / 2, bytes / REQUESTS_PER_WINDOW);
    return Math.max(least, Math.min(TransferMessage.PART_BYTES_MAX, (int) half));
  }

  /** Records a request. One to a silent source does not use the link's shared limit. */
  void onRequestSent(
      Limit link, StreamId stream, int round, long offset, int length, long nowMillis) {
    lastMessageMillis = outstanding.isEmpty() && !silent ? nowMillis : lastMessageMillis;
    SentRequest request = new SentRequest(stream, round, offset, length, nowMillis);
    request.isInBurst =
        outstanding.stream()
            .allMatch(one ->
                one.isInBurst
                    && one.missing == one.length
                    && nowMillis - one.millis < QUEUE_MILLIS);
    request.reservations.add(Reservation.take(sourceLimit, length));
    request.reservations.add(Reservation.take(silent ? new Limit() : link, length));
    outstanding.add(request);
  }

  /**
   * Records a received part, even a duplicate. Also call {@link #markActive}.
   *
   * @param sentBytes its size on the line, which is less than its length if it was compressed
   */
  void onPartReceived(
      StreamId stream, int round, long offset, int length, int sentBytes, long nowMillis) {
    for (SentRequest one : outstanding) {
      long within = offset - one.offset;
      if (one.stream.equals(stream) && one.round == round && within >= 0 && within < one.length) {
        lastProgressMillis = outstanding.indexOf(one) == 0 ? nowMillis : lastProgressMillis;
        onPartReceived(
            one, Math.min(length, one.missing), sentBytes, Math.max(1, nowMillis - one.millis));
        return;
      }
    }
    // No outstanding request matches, so one that was considered lost was only late.
    lastProgressMillis = nowMillis;
    answerMillis = Math.max(answerMillis, Math.min(LATE_MILLIS_MAX, nowMillis - lostMillis));
  }

  private void onPartReceived(SentRequest request, int length, int sentBytes, long millis) {
    roundTripMillis = Math.min(roundTripMillis, millis);
    baseMillis = Math.min(baseMillis, millis);
    request.missing -= length;
    for (Reservation reservation : request.reservations) {
      reservation.limit().outstandingBytes -= length;
      reservation.limit().receivedBytes += Math.min(length, COMPRESSION_FACTOR_MAX * sentBytes);
      reservation.limit().isStarting &= length <= COMPRESSION_FACTOR_MAX * sentBytes;
    }
    if (request.missing == 0) {
      remove(request);
      answerMillis = millis;
      lostMillis = Long.MAX_VALUE;
      boolean least = request.reservations.stream().allMatch(one -> one.limit().bytes == BYTES_MIN);
      if (least && millis > baseMillis + QUEUE_MILLIS) {
        // The smallest window has not reduced the delay, so bandwidth is not its cause.
        baseMillis = Math.max(baseMillis, Math.min(millis, PACED_MILLIS_MAX));
      }
      // A whole window queues for one round trip, although it is no more than the line holds.
      boolean isOwnQueue = request.isInBurst && millis <= 2 * baseMillis + QUEUE_MILLIS;
      double ratio = Math.max(isOwnQueue ? 1 : 0, (double) (baseMillis + QUEUE_MILLIS) / millis);
      request.reservations.forEach(
          reservation -> reservation.onAnswered(ratio, millis - baseMillis));
    }
  }

  private void remove(SentRequest request) {
    outstanding.remove(request);
    request.reservations.forEach(reservation -> reservation.release(request.missing));
  }

  /** Forgets the requests of a stream. */
  void forget(StreamId stream) {
    outstanding.stream().filter(one -> one.stream.equals(stream)).toList().forEach(this::remove);
  }

  /** Marks the source as active, because it sent a message or should be retried soon. */
  void markActive(long nowMillis) {
    silent = false;
    lastMessageMillis = nowMillis;
  }

  /** Resets the backoff, because the source may have ignored only one stream. */
  void resetBackoff(long nowMillis) {
    lastMessageMillis = nowMillis;
  }

  /** Forgets and returns the requests that count as lost. */
  List<SentRequest> expire(long nowMillis) {
    List<SentRequest> lost = new ArrayList<>();
    while (!outstanding.isEmpty()) {
      SentRequest oldest = outstanding.getFirst();
      long timeout = Math.max(3 * answerMillis, backoffMillis(oldest.millis - lastMessageMillis));
      if (slow) {
        timeout = Math.max(timeout, SLOW_SILENCE_MILLIS_MIN);
      }
      if (nowMillis < Math.max(oldest.millis, lastProgressMillis) + timeout) {
        break;
      } else if (nowMillis >= lastMessageMillis + timeout && !silent) {
        // Restart with a small window, because the route may have changed.
        silent = true;
        sourceLimit.isStarting = !slow;
        sourceLimit.bytes = Math.clamp(sourceLimit.bytes / 2, BYTES_MIN, INITIAL_BYTES);
        roundTripMillis = Long.MAX_VALUE;
        baseMillis = Long.MAX_VALUE;
      }
      lostMillis = oldest.millis;
      remove(oldest);
      lost.add(oldest);
    }
    return lost;
  }
}
