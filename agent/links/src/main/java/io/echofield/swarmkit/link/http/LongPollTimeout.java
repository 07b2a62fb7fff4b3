package io.echofield.swarmkit.link.http;

/**
 * Learns the timeout of long polls at the hub. Many proxies end silent calls after 30 or 60 s, and
 * some cellular networks drop them. If the hub can send keep-alive bytes, the call waits longer.
 *
 * <p>An instance is kept across connections, because it describes the network. Not thread-safe.
 */
final class LongPollTimeout {
  static final int SECONDS_MIN = 2;
  private static final int UNLIMITED = 255;

  /**
   * Minimum safety margin below a detected timeout. The hub checks only once a second, and networks
   * add delay.
   */
  private static final long MARGIN_MILLIS_MIN = 2_500;

  /** Time after which a longer wait is tried again; doubles each time that it fails. */
  static final long TRIAL_MILLIS_MIN = 3_600_000;

  static final long TRIAL_MILLIS_MAX = 24 * TRIAL_MILLIS_MIN;

  // Limits set by the hub.
  private int hubSeconds;
  private boolean hubPulses;

  // Limits learnt from the network's behaviour.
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
   * @param silent maximum idle time in seconds
   * @param whole maximum total duration in seconds
   */
  private record Limits(int silent, int whole) {
    static final Limits NONE = new Limits(UNLIMITED, UNLIMITED);
  }

  LongPollTimeout(int hubSeconds) {
    hubAllows(hubSeconds, false);
  }

  /**
   * Sets the capabilities of the current hub.
   *
   * @param seconds the hub's maximum long-poll duration, up to 255
   * @param pulses whether the hub can send keep-alive bytes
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

  /** Returns the keep-alive interval to request for the next long poll; 0 for none. */
  int pulseSeconds() {
    return seconds() > limits.silent() ? limits.silent() : 0;
  }

  /** Records a long poll that the hub answered after {@code millis}. */
  void answered(long millis) {
    suspectMillis = millis >= suspectMillis ? 0 : suspectMillis;
    if (tried != null && millis > Math.min(tried.silent(), tried.whole()) * 1_500L) {
      tried = null; // The trial succeeded: the network now allows longer polls.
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
   * Records a long poll that was interrupted or never answered. Once may be chance; twice after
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
