package io.echofield.swarmkit.feature.transfer;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides how much a reader may have requested and not received: what the line carries in its round
 * trip and {@value #QUEUE_MILLIS} ms. So a file fills the line, but other messages wait only that
 * long behind it. The idea is that of LEDBAT (RFC 6817). Pure; one thread.
 */
final class RequestWindow {
  static final int BYTES_MIN = 2_048;
  static final int BYTES_MAX = 1 << 20;
  static final long QUEUE_MILLIS = 300;

  private static final int BYTES_FIRST = 16_384;

  /** The window holds this many requests. */
  private static final int REQUESTS = 6;

  private static final long SILENCE_MILLIS_MIN = 2_000;

  /** A request, and how many bytes had arrived when it was sent. */
  private record Sent(long offset, long end, long monoMillis, long arrived) {}

  private final Deque<Sent> sent = new ArrayDeque<>();
  private int bytes = BYTES_FIRST;
  private long arrived;
  private long roundTripMillis = Long.MAX_VALUE;
  private long answerMillis;

  /** Returns the length of the next request; 0 if there is no room for one. */
  int next(long outstanding) {
    return outstanding < bytes ? Math.max(BYTES_MIN / 2, bytes / REQUESTS) : 0;
  }

  void requested(long offset, int length, long nowMillis) {
    sent.add(new Sent(offset, offset + length, nowMillis, arrived));
  }

  /** Takes the next bytes of the stream. */
  void arrived(long offset, int length, long nowMillis) {
    arrived += length;
    if (!sent.isEmpty() && sent.getFirst().offset() == offset) {
      roundTripMillis = Math.min(roundTripMillis, nowMillis - sent.getFirst().monoMillis());
    }
    while (!sent.isEmpty() && sent.getFirst().end() <= offset + length) {
      Sent answered = sent.removeFirst();
      answerMillis = Math.max(1, nowMillis - answered.monoMillis());
      long delay = Math.min(roundTripMillis, answerMillis) + QUEUE_MILLIS;
      long fitting = (arrived - answered.arrived()) * delay / answerMillis;
      // At most what the answer brought is added, which doubles the window in each round trip.
      long most = Math.min(BYTES_MAX, bytes + answered.end() - answered.offset());
      bytes = (int) Math.max(BYTES_MIN, Math.min(most, Math.max(fitting, bytes * 3L / 4)));
    }
  }

  /** Forgets the requests, which are made again, and begins carefully: the line may be another. */
  void restart() {
    sent.clear();
    bytes = Math.max(BYTES_MIN, Math.min(BYTES_FIRST, bytes / 2));
    roundTripMillis = Long.MAX_VALUE;
  }

  /** Returns after how long a silence the requests count as lost. */
  long silenceMillisMax() {
    return Math.max(SILENCE_MILLIS_MIN, 3 * answerMillis);
  }
}
