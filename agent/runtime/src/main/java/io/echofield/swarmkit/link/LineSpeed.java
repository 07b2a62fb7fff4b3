package io.echofield.swarmkit.link;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Measures the line of an MQTT or HTTP link, decides whether it is slow, and derives the timeouts.
 *
 * <p>A late answer is weak evidence, because the other end may have been busy. So a line becomes
 * slow only after several. A quick answer proves that the line is fast. The measurements outlast a
 * connection. Any thread; times are monotonic milliseconds.
 */
public final class LineSpeed {
  /** A later answer is late. Claims allow 2 s for an entry on a fast link (C-16). */
  public static final long LATE_MILLIS = 1_500;

  /** The longest wait for a step of a login, unless the line is known to be slow. */
  public static final long LOGIN_MILLIS_MAX = 120_000;

  /** The kernel repeats a SYN ever more rarely, so a longer wait would delay a reconnect. */
  private static final long DIAL_MILLIS_MAX = 20_000;

  /** Timeouts after attempts that timed out. Short ones recur, since the server may only hang. */
  private static final List<Integer> TIMEOUT_FACTORS = List.of(1, 4, 1, 12);

  /** Round trips in a timeout. TCP needs about as many to resend a packet four times. */
  private static final int TIMEOUT_ROUND_TRIPS = 40;

  /** One TLS record of 16 KiB takes this long at 1,200 bit/s, and arrives all at once. */
  private static final long SLOW_TIMEOUT_MILLIS_MIN = 120_000;

  private static final long SLOW_TIMEOUT_MILLIS_MAX = 300_000;

  /** An empty packet and its answer take longer than this at 2,400 bit/s. */
  private static final long QUICK_MILLIS = 300;

  /** Allows for a geostationary satellite, if the request has {@link #TELLING_BYTES}. */
  private static final long TIMELY_MILLIS = 1_000;

  private static final int TELLING_BYTES = 256;

  /** 16 kbit/s. A line that carries more is not narrow. */
  private static final int WIDE_BYTES_PER_MILLI = 2;

  // A line in use becomes slow after so many late answers in a row, over at least this time.
  private static final int LATE_ANSWERS = 3;
  private static final long LATE_SPAN_MILLIS = 20_000;

  /** Timely answers must last this long to end the slow state, since each change reconnects. */
  private static final long HOLD_MILLIS = 600_000;

  private static final int PROBES = 2;

  private final Deque<Long> recentMillis = new ArrayDeque<>();
  private boolean fixed;
  private boolean slow;
  private int lateAnswers;
  private long firstLateMono;
  private long lastLateMono;

  // while connecting
  private long attempts;
  private int timeouts;
  private long dialMillis;

  /** Sends a small request and waits for the answer. */
  public interface Probe<E extends Exception> {
    /** Returns how many milliseconds that took. */
    long run() throws E, InterruptedException;
  }

  /** Returns how long to wait for an answer on a slow line with this round trip. */
  public static long slowTimeoutMillis(long roundTripMillis) {
    return Math.max(
        SLOW_TIMEOUT_MILLIS_MIN,
        Math.min(SLOW_TIMEOUT_MILLIS_MAX, TIMEOUT_ROUND_TRIPS * roundTripMillis));
  }

  /** Never treats the line as slow: late answers can only come from a busy machine. */
  public synchronized void assumeFast() {
    fixed = true;
  }

  public synchronized boolean isSlow() {
    return slow && !fixed;
  }

  /** Whether the line is slow, or the connection that is being made suggests it. */
  public synchronized boolean seemsSlow() {
    return (slow || dialMillis >= LATE_MILLIS) && !fixed;
  }

  /** Returns the shortest recent round trip; empty unless the last attempt reached a server. */
  public synchronized Optional<RoundTrip> roundTrip() {
    if (!recentMillis.isEmpty()) {
      return Optional.of(new RoundTrip(Collections.min(recentMillis), seemsSlow()));
    }
    return dialMillis >= LATE_MILLIS
        ? Optional.of(new RoundTrip(dialMillis, seemsSlow()))
        : Optional.empty();
  }

  /** Returns the round trip if the line is slow. */
  public Optional<RoundTrip> slowRoundTrip() {
    return roundTrip().filter(RoundTrip::slow);
  }

  /** Returns the timeout for a TCP connection, given that of a fast line. */
  public synchronized int dialTimeoutMillis(long fastMillis) {
    return (int)
        (isSlow() ? DIAL_MILLIS_MAX : Math.min(DIAL_MILLIS_MAX, retryTimeoutMillis(fastMillis)));
  }

  /** Returns a timeout that is longer if earlier attempts timed out. */
  public synchronized long retryTimeoutMillis(long fastMillis) {
    return Math.min(LOGIN_MILLIS_MAX, fastMillis * TIMEOUT_FACTORS.get(timeouts));
  }

  /** Returns the timeout for an answer, given that of a fast line. */
  public synchronized long timeoutMillis(long fastMillis) {
    if (seemsSlow()) {
      return Math.max(fastMillis, slowTimeoutMillis(roundTrip().map(RoundTrip::millis).orElse(0L)));
    }
    return dialMillis < QUICK_MILLIS
        ? fastMillis
        : Math.max(fastMillis, TIMEOUT_ROUND_TRIPS * dialMillis);
  }

  /** Returns how many attempts to connect have begun. */
  synchronized long attempts() {
    return attempts;
  }

  /** Reports that an attempt to connect begins. */
  public synchronized void dialling() {
    attempts++;
    recentMillis.clear();
    lateAnswers = 0;
    dialMillis = 0;
  }

  /** Reports how long the TCP connection took. Through a proxy it is quick on any line. */
  public synchronized void dialled(long millis) {
    dialMillis = millis;
  }

  /** Reports that an attempt to connect timed out. */
  public synchronized void timedOut() {
    timeouts = (timeouts + 1) % TIMEOUT_FACTORS.size();
  }

  /** Whether the next attempt gets more time, because the last one timed out. */
  public synchronized boolean hasTimedOut() {
    return TIMEOUT_FACTORS.get(timeouts) > 1;
  }

  /** Reports that the connection works. */
  public synchronized void worked() {
    timeouts = 0;
  }

  /**
   * Decides about a new connection, whose first answer took this long.
   *
   * @param probe runs only if a slow server may be the reason
   */
  public <E extends Exception> void judge(long firstMillis, Probe<E> probe, long monoMillis)
      throws E, InterruptedException {
    boolean late = firstMillis >= LATE_MILLIS;
    for (int i = 0; late && i < PROBES && needsProbe(); i++) {
      late = probe.run() >= LATE_MILLIS;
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
    return !slow && !fixed && dialMillis < QUICK_MILLIS;
  }

  /**
   * Reports an answer.
   *
   * @param requestBytes the size of its request
   * @param carriedBytes all that the connection sent and received meanwhile
   */
  public synchronized void answered(
      long millis, long requestBytes, long carriedBytes, long monoMillis) {
    if (millis >= LATE_MILLIS && carriedBytes > WIDE_BYTES_PER_MILLI * millis) {
      return; // it waited behind a backlog or a file
    }
    recentMillis.addLast(millis);
    if (recentMillis.size() > LATE_ANSWERS) {
      recentMillis.removeFirst();
    }
    if (millis >= LATE_MILLIS) {
      firstLateMono = lateAnswers++ == 0 ? monoMillis - millis : firstLateMono;
      lastLateMono = monoMillis;
      slow |= lateAnswers >= LATE_ANSWERS && monoMillis - firstLateMono >= LATE_SPAN_MILLIS;
    } else if (millis < (requestBytes < TELLING_BYTES ? QUICK_MILLIS : TIMELY_MILLIS)) {
      lateAnswers = 0;
      boolean wide = requestBytes + 2 * Traffic.HEADER_BYTES > WIDE_BYTES_PER_MILLI * millis;
      slow &= !wide && monoMillis - lastLateMono < HOLD_MILLIS;
    }
  }
}
