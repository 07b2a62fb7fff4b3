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

  /** Initial delay before a longer poll timeout is tried again; doubles after each failed trial. */
  static final long TRIAL_MILLIS_MIN = 3_600_000;

  static final long TRIAL_MILLIS_MAX = 24 * TRIAL_MILLIS_MIN;

  // Limits set by the hub.
  private int hubSeconds;
  private boolean hubSendsKeepAlives;

  // Limits learnt from the network's behaviour.
  private Limits limits = Limits.NONE;

  /** The limits before the current trial; null if there is none. */
  private Limits limitsBeforeTrial;

  /** Duration of the last interrupted poll; reset to 0 when a later poll lasts longer. */
  private long suspectedLimitMillis;

  private long stableMillis;
  private long trialMillis = TRIAL_MILLIS_MIN;

  /**
   * How long a call may last.
   *
   * @param idleSeconds maximum idle time in seconds
   * @param totalSeconds maximum total duration in seconds
   */
  private record Limits(int idleSeconds, int totalSeconds) {
    static final Limits NONE = new Limits(UNLIMITED, UNLIMITED);
  }

  LongPollTimeout(int hubSeconds) {
    setHubLimits(hubSeconds, false);
  }

  /**
   * Sets the capabilities of the current hub.
   *
   * @param seconds the hub's maximum long-poll duration, up to 255
   * @param sendsKeepAlives whether the hub can send keep-alive bytes
   */
  void setHubLimits(int seconds, boolean sendsKeepAlives) {
    hubSeconds = seconds;
    hubSendsKeepAlives = sendsKeepAlives;
  }

  /** Returns how long the next call should wait. */
  int seconds() {
    int network =
        hubSendsKeepAlives
            ? limits.totalSeconds()
            : Math.min(limits.totalSeconds(), limits.idleSeconds());
    return Math.min(hubSeconds, network);
  }

  /** Returns the keep-alive interval to request for the next long poll; 0 for none. */
  int keepAliveSeconds() {
    return seconds() > limits.idleSeconds() ? limits.idleSeconds() : 0;
  }

  /** Records a long poll that the hub answered after {@code millis}. */
  void recordSuccess(long millis) {
    suspectedLimitMillis = millis >= suspectedLimitMillis ? 0 : suspectedLimitMillis;
    if (limitsBeforeTrial != null
        && millis
            > Math.min(limitsBeforeTrial.idleSeconds(), limitsBeforeTrial.totalSeconds())
                * 1_500L) {
      limitsBeforeTrial = null; // The trial succeeded: the network now allows longer polls.
      trialMillis = TRIAL_MILLIS_MIN;
    }
    stableMillis += millis;
    if (stableMillis >= trialMillis && limitsBeforeTrial == null && !limits.equals(Limits.NONE)) {
      limitsBeforeTrial = limits;
      limits = Limits.NONE;
      stableMillis = 0;
    }
  }

  /**
   * Records a long poll that was interrupted or never answered. Two failures after a similar
   * duration indicate a network timeout; a single failure may be random.
   */
  void recordFailure(long millis) {
    if (limitsBeforeTrial != null) {
      limits = limitsBeforeTrial;
      limitsBeforeTrial = null;
      trialMillis = Math.min(TRIAL_MILLIS_MAX, trialMillis * 2);
      return;
    }
    boolean repeated = Math.abs(millis - suspectedLimitMillis) <= millis / 5;
    suspectedLimitMillis = repeated ? 0 : millis;
    if (repeated) {
      // An unanswered poll does not reveal when the network dropped it, and repeating the trial
      // would delay the hub's frames by minutes.
      boolean unanswered = millis >= seconds() * 1_000L;
      trialMillis = unanswered ? TRIAL_MILLIS_MAX : trialMillis;
      long safe =
          unanswered ? seconds() / 4 : (millis - Math.max(millis / 10, MARGIN_MILLIS_MIN)) / 1_000;
      int limit = (int) Math.max(SECONDS_MIN, safe);
      limits =
          keepAliveSeconds() == 0
              ? new Limits(limit, limits.totalSeconds())
              : new Limits(Math.min(limit, limits.idleSeconds()), limit);
      stableMillis = 0;
    }
  }
}
