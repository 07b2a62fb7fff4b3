package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.LinkThread;

/**
 * Measures response times on a connection, one request at a time, and reports them to {@link
 * LineSpeed}. Thread-safe.
 */
final class AnswerTimer {
  // Request IDs. A publish uses the ID of its queue item, which is positive.
  static final long CONNECT = -1;
  static final long PING = -2;
  private static final long NONE = 0;

  private final LineSpeed speed;
  private final ConnectionActivity activity;

  @GuardedBy("this")
  private long timedRequest = NONE;

  @GuardedBy("this")
  private int requestBytes;

  @GuardedBy("this")
  private long startMillis;

  @GuardedBy("this")
  private long startBytes;

  @GuardedBy("this")
  private long lastMillis;

  AnswerTimer(LineSpeed speed, ConnectionActivity activity) {
    this.speed = speed;
    this.activity = activity;
  }

  synchronized boolean isIdle() {
    return timedRequest == NONE;
  }

  /**
   * Starts to time a request, unless another one is being timed.
   *
   * @param bytesAhead the size of earlier requests that are still in flight
   */
  synchronized void onRequest(long request, int bytes, long bytesAhead) {
    if (timedRequest == NONE) {
      timedRequest = request;
      requestBytes = bytes;
      startMillis = LinkThread.monoMillis();
      startBytes = activity.bytes() - bytesAhead;
    }
  }

  synchronized void onResponse(long request) {
    if (timedRequest == request) {
      timedRequest = NONE;
      long now = LinkThread.monoMillis();
      lastMillis = now - startMillis;
      speed.onAnswer(lastMillis, requestBytes, activity.bytes() - startBytes, now);
    }
  }

  /** Returns the most recently measured response time. */
  synchronized long lastMillis() {
    return lastMillis;
  }
}
