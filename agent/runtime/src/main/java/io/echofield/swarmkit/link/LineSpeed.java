package io.echofield.swarmkit.link;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Measures the round-trip time of an MQTT or HTTP link, decides whether the connection is slow, and
 * derives the timeouts.
 *
 * <p>A late answer is weak evidence, because the other end may have been busy. So a line becomes
 * slow only after several. A quick answer proves that the line is fast. The measurements are kept
 * across reconnects. Thread-safe; times are monotonic milliseconds.
 */
public final class LineSpeed {
  /**
   * Round-trip time from which a response is considered late. Claims allow 2 s for an entry on a
   * fast link (C-16).
   */
  public static final long LATE_ANSWER_MILLIS = 1_500;

  /** Maximum timeout for one login step, unless the connection is known to be slow. */
  public static final long LOGIN_MILLIS_MAX = 120_000;

  /**
   * Maximum TCP connect timeout. The kernel resends a SYN with exponential backoff, so a longer
   * timeout would delay a reconnect.
   */
  private static final long DIAL_MILLIS_MAX = 20_000;

  /**
   * Timeout multipliers, used in turn after attempts that timed out. Short timeouts recur because
   * the server may simply be hung.
   */
  private static final List<Integer> TIMEOUT_FACTORS = List.of(1, 4, 1, 12);

  /**
   * Length of a timeout in round trips. TCP needs about this many to resend a packet four times.
   */
  private static final int TIMEOUT_ROUND_TRIPS = 40;

  /**
   * Minimum timeout on a slow connection. One TLS record of 16 KiB takes this long at 1,200 bit/s,
   * and arrives all at once.
   */
  private static final long SLOW_TIMEOUT_MILLIS_MIN = 120_000;

  private static final long SLOW_TIMEOUT_MILLIS_MAX = 300_000;

  /**
   * Round-trip time below which a small request is considered fast. At 2,400 bit/s, even an empty
   * packet and its response take longer.
   */
  private static final long FAST_SMALL_REQUEST_MILLIS = 300;

  /**
   * Round-trip time below which a request of at least {@link #LARGE_REQUEST_BYTES} is considered
   * fast. Allows for a geostationary satellite.
   */
  private static final long FAST_LARGE_REQUEST_MILLIS = 1_000;

  private static final int LARGE_REQUEST_BYTES = 256;

  /** Throughput (16 kbit/s) above which a connection is not considered narrowband. */
  private static final int NARROWBAND_BYTES_PER_MILLI = 2;

  // An open connection becomes slow after this many consecutive late responses that span at least
  // this time.
  private static final int LATE_ANSWERS = 3;
  private static final long LATE_SPAN_MILLIS = 20_000;

  /**
   * Time without late responses that is required to leave slow mode, since each change of mode
   * causes a reconnect.
   */
  private static final long HOLD_MILLIS = 600_000;

  private static final int PROBES = 2;

  @GuardedBy("this")
  private final Deque<Long> recentRoundTripMillis = new ArrayDeque<>();

  @GuardedBy("this")
  private boolean assumedFast;

  @GuardedBy("this")
  private boolean slow;

  @GuardedBy("this")
  private int lateAnswers;

  @GuardedBy("this")
  private long firstLateMono;

  @GuardedBy("this")
  private long lastLateMono;

  // state of the connection attempts
  @GuardedBy("this")
  private long attempts;

  @GuardedBy("this")
  private int timeoutFactorIndex;

  @GuardedBy("this")
  private long dialMillis;

  /** Sends a small request and waits for the answer. */
  public interface Probe<E extends Exception> {
    /** Runs the probe and returns its round-trip time in milliseconds. */
    long run() throws E, InterruptedException;
  }

  /** Returns the response timeout for a slow connection with the given round-trip time. */
  public static long slowTimeoutMillis(long roundTripMillis) {
    return Math.clamp(
        TIMEOUT_ROUND_TRIPS * roundTripMillis, SLOW_TIMEOUT_MILLIS_MIN, SLOW_TIMEOUT_MILLIS_MAX);
  }

  /**
   * Disables slow mode, for a connection on which late responses can only be caused by a busy
   * machine.
   */
  public synchronized void assumeFast() {
    assumedFast = true;
  }

  public synchronized boolean isSlow() {
    return slow && !assumedFast;
  }

  /**
   * Whether slow mode is on, or the current attempt's TCP connect time suggests a slow connection.
   */
  public synchronized boolean seemsSlow() {
    return (slow || dialMillis >= LATE_ANSWER_MILLIS) && !assumedFast;
  }

  /** Returns the shortest recent round trip; empty unless the last attempt reached a server. */
  public synchronized Optional<RoundTrip> roundTrip() {
    if (!recentRoundTripMillis.isEmpty()) {
      return Optional.of(new RoundTrip(Collections.min(recentRoundTripMillis), seemsSlow()));
    }
    return dialMillis >= LATE_ANSWER_MILLIS
        ? Optional.of(new RoundTrip(dialMillis, seemsSlow()))
        : Optional.empty();
  }

  /** Returns the round-trip time if the connection is slow; otherwise empty. */
  public Optional<RoundTrip> slowRoundTrip() {
    return roundTrip().filter(RoundTrip::slow);
  }

  /** Returns the TCP connect timeout, given the value for a fast connection. */
  public synchronized int dialTimeoutMillis(long fastMillis) {
    return (int)
        (isSlow() ? DIAL_MILLIS_MAX : Math.min(DIAL_MILLIS_MAX, retryTimeoutMillis(fastMillis)));
  }

  /** Returns a timeout that is longer if earlier attempts timed out. */
  public synchronized long retryTimeoutMillis(long fastMillis) {
    return Math.min(LOGIN_MILLIS_MAX, fastMillis * TIMEOUT_FACTORS.get(timeoutFactorIndex));
  }

  /** Returns the response timeout, given the value for a fast connection. */
  public synchronized long timeoutMillis(long fastMillis) {
    if (seemsSlow()) {
      return Math.max(fastMillis, slowTimeoutMillis(roundTrip().map(RoundTrip::millis).orElse(0L)));
    }
    return dialMillis < FAST_SMALL_REQUEST_MILLIS
        ? fastMillis
        : Math.max(fastMillis, TIMEOUT_ROUND_TRIPS * dialMillis);
  }

  /** Returns the number of connection attempts so far. */
  synchronized long attempts() {
    return attempts;
  }

  /** Records the start of a connection attempt. */
  public synchronized void onDialStarted() {
    attempts++;
    recentRoundTripMillis.clear();
    lateAnswers = 0;
    dialMillis = 0;
  }

  /** Records how long the TCP connect took. Through a proxy it is quick even on a slow network. */
  public synchronized void onDialFinished(long millis) {
    dialMillis = millis;
  }

  /** Records that an attempt to connect timed out. */
  public synchronized void onTimeout() {
    timeoutFactorIndex = (timeoutFactorIndex + 1) % TIMEOUT_FACTORS.size();
  }

  /** Whether the next attempt gets more time, because the last one timed out. */
  public synchronized boolean hasTimedOut() {
    return TIMEOUT_FACTORS.get(timeoutFactorIndex) > 1;
  }

  /** Records that the connection works. */
  public synchronized void onSuccess() {
    timeoutFactorIndex = 0;
  }

  /**
   * Decides whether a new connection is slow, given the round-trip time of its first response.
   *
   * @param probe run only if the delay may be due to a busy server
   */
  public <E extends Exception> void classify(long firstMillis, Probe<E> probe, long monoMillis)
      throws E, InterruptedException {
    boolean late = firstMillis >= LATE_ANSWER_MILLIS;
    for (int i = 0; late && i < PROBES && needsProbe(); i++) {
      late = probe.run() >= LATE_ANSWER_MILLIS;
    }
    synchronized (this) {
      if (late) {
        slow = true;
        lastLateMono = monoMillis;
      }
      dialMillis = 0;
    }
  }

  private synchronized boolean needsProbe() {
    return !slow && !assumedFast && dialMillis < FAST_SMALL_REQUEST_MILLIS;
  }

  /**
   * Records the round-trip time of a response.
   *
   * @param requestBytes the size of the request
   * @param carriedBytes total bytes sent and received while waiting for the response
   */
  public synchronized void onAnswer(
      long millis, long requestBytes, long carriedBytes, long monoMillis) {
    if (millis >= LATE_ANSWER_MILLIS && carriedBytes > NARROWBAND_BYTES_PER_MILLI * millis) {
      return; // The response was queued behind a backlog or a file transfer.
    }
    recentRoundTripMillis.addLast(millis);
    if (recentRoundTripMillis.size() > LATE_ANSWERS) {
      recentRoundTripMillis.removeFirst();
    }
    if (millis >= LATE_ANSWER_MILLIS) {
      firstLateMono = lateAnswers++ == 0 ? monoMillis - millis : firstLateMono;
      lastLateMono = monoMillis;
      slow |= lateAnswers >= LATE_ANSWERS && monoMillis - firstLateMono >= LATE_SPAN_MILLIS;
    } else if (millis
        < (requestBytes < LARGE_REQUEST_BYTES
            ? FAST_SMALL_REQUEST_MILLIS
            : FAST_LARGE_REQUEST_MILLIS)) {
      lateAnswers = 0;
      boolean wide = requestBytes + 2 * Traffic.HEADER_BYTES > NARROWBAND_BYTES_PER_MILLI * millis;
      slow &= !wide && monoMillis - lastLateMono < HOLD_MILLIS;
    }
  }
}
