package io.echofield.swarmkit.link.http;

/**
 * Learns the timeout of long polls at the hub. Many proxies end silent calls after 30 or 60 s, and
 * some cellular networks drop them. If the hub can send a byte now and then, the call waits longer.
 *
 * <p>Lasts from connection to connection, as the network does. One thread.
 */
final class LongPollTimeout {
  static final int SECONDS_MIN = 2;
  private static final int UNLIMITED = 255;

  /** The hub checks once a second, and networks add some delay. */
  private static final long MARGIN_MILLIS_MIN = 2_500;

  /** Time after which a longer wait is tried again; doubles each time that it fails. */
  static final long TRIAL_MILLIS_MIN = 3_600_000;

  static final long TRIAL_MILLIS_MAX = 24 * TRIAL_MILLIS_MIN;

  // what the hub allows
  private int hubSeconds;
  private boolean hubPulses;

  // what the network allows
  private Limits limits = Limits.NONE;

  /** The limits before the current trial; null if there is none. */
  private Limits tried;

  /** How long the last interrupted call had lasted; 0 if a later one lasted longer. */
  private long suspectMillis;

  private long calmMillis;
  private long trialMillis = TRIAL_MILLIS_MIN;

  /**
   * How long a call may last.
   *
   * @param silent seconds without a byte
   * @param whole seconds in any case
   */
  private record Limits(int silent, int whole) {
    static final Limits NONE = new Limits(UNLIMITED, UNLIMITED);
  }

  LongPollTimeout(int hubSeconds) {
    hubAllows(hubSeconds, false);
  }

  /**
   * Sets what the current hub does.
   *
   * @param seconds its longest wait, up to 255
   * @param pulses whether it sends a byte now and then if it is asked to
   */
  void hubAllows(int seconds, boolean pulses) {
    hubSeconds = seconds;
    hubPulses = pulses;
  }

  /** Returns how long the next call should wait. */
  int seconds() {
    int network = hubPulses ? limits.whole() : Math.min(limits.whole(), limits.silent());
    return Math.min(hubSeconds, network);
  }

  /** Returns how often the hub should send a byte during that time; 0: never. */
  int pulseSeconds() {
    return seconds() > limits.silent() ? limits.silent() : 0;
  }

  /** Reports a waiting call that the hub answered after this time. */
  void answered(long millis) {
    suspectMillis = millis >= suspectMillis ? 0 : suspectMillis;
    if (tried != null && millis > Math.min(tried.silent(), tried.whole()) * 1_500L) {
      tried = null; // the network allows more than it did
      trialMillis = TRIAL_MILLIS_MIN;
    }
    calmMillis += millis;
    if (calmMillis >= trialMillis && tried == null && !limits.equals(Limits.NONE)) {
      tried = limits;
      limits = Limits.NONE;
      calmMillis = 0;
    }
  }

  /**
   * Reports a waiting call that was interrupted or never answered. Once may be chance; twice after
   * about the same time is a limit of the network.
   */
  void broke(long millis) {
    if (tried != null) {
      limits = tried;
      tried = null;
      trialMillis = Math.min(TRIAL_MILLIS_MAX, trialMillis * 2);
      return;
    }
    boolean again = Math.abs(millis - suspectMillis) <= millis / 5;
    suspectMillis = again ? 0 : millis;
    if (again) {
      // A call that was never answered does not tell when the network dropped it, and trying that
      // again would delay what the hub has to send by minutes.
      boolean forgotten = millis >= seconds() * 1_000L;
      trialMillis = forgotten ? TRIAL_MILLIS_MAX : trialMillis;
      long safe =
          forgotten ? seconds() / 4 : (millis - Math.max(millis / 10, MARGIN_MILLIS_MIN)) / 1_000;
      int limit = (int) Math.max(SECONDS_MIN, safe);
      limits =
          pulseSeconds() == 0
              ? new Limits(limit, limits.whole())
              : new Limits(Math.min(limit, limits.silent()), limit);
      calmMillis = 0;
    }
  }
}
