package io.echofield.swarmkit.link.mqtt;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Learns how long the network keeps an idle connection, so that a link sends as few pings as
 * possible. Cellular networks silently drop such connections after 1 to 30 minutes.
 *
 * <p>Starts with an idle time that most networks allow and increases it after each success. If a
 * longer time kills the connection, reverts to the previous value for a day. A proven value is
 * reduced only after two consecutive failures, because connections also drop for other reasons. The
 * state is kept across reconnects. Not thread-safe; times are monotonic milliseconds.
 */
final class IdleLimit {
  /** Response timeout after which the connection is considered dead. */
  private static final long ANSWER_MILLIS_MAX = 20_000;

  private static final long LIMIT_LIFETIME_MILLIS = TimeUnit.DAYS.toMillis(1);

  /**
   * The idle times to try: just below whole minutes, which are common network timeouts. Longer ones
   * would save little and delay the last will of a vanished node.
   */
  private static final List<Long> DEFAULT_STEPS_MILLIS =
      List.of(25_000L, 55_000L, 115_000L, 175_000L, 235_000L, 290_000L);

  private static final int DEFAULT_INITIAL_STEP = 2;

  private static final int MARGIN_SECONDS = 10;
  private static final int FAILURES_MIN = 2;
  private static final int NONE = -1;

  // Set at construction.
  private final List<Long> steps;
  private final int initialStep;
  private final long answerMillisMax;

  private int step;
  private int confirmedStep = NONE;
  private int failures;
  private long limitedUntilMillis = Long.MIN_VALUE;

  /**
   * @param steps the idle times to try, ascending
   * @param initialStep the index of the initial idle time
   */
  IdleLimit(List<Long> steps, int initialStep, long answerMillisMax) {
    this.steps = List.copyOf(steps);
    this.initialStep = initialStep;
    this.answerMillisMax = answerMillisMax;
    this.step = initialStep;
  }

  static IdleLimit defaults() {
    return new IdleLimit(DEFAULT_STEPS_MILLIS, DEFAULT_INITIAL_STEP, ANSWER_MILLIS_MAX);
  }

  /** Returns the idle time after which a ping is sent. */
  long millis() {
    return steps.get(step);
  }

  /** Returns the longest idle time that a new connection may try. */
  private long longestMillis(long monoMillis) {
    return monoMillis < limitedUntilMillis ? millis() : steps.getLast();
  }

  /**
   * Returns the keep-alive for the next CONNECT. It cannot change during a connection, so it covers
   * the longest idle time that it may try. The broker publishes the will of a vanished node after
   * 1.5 times as long.
   */
  int keepAliveSeconds(long monoMillis) {
    return (int) TimeUnit.MILLISECONDS.toSeconds(longestMillis(monoMillis)) + MARGIN_SECONDS;
  }

  long answerMillisMax() {
    return answerMillisMax;
  }

  /** Records that a connection still worked after this idle time. */
  void recordSuccess(long idleMillis, long monoMillis) {
    if (idleMillis >= millis()) {
      confirmedStep = Math.max(confirmedStep, step);
      failures = 0;
      if (monoMillis >= limitedUntilMillis) {
        step = Math.min(step + 1, steps.size() - 1);
      }
    }
  }

  /** Records that a connection was dead after this idle time. */
  void recordFailure(long idleMillis, long monoMillis) {
    if (idleMillis < steps.getFirst()) {
      return; // No network drops an idle connection this soon, so the cause was something else.
    }
    boolean wasTrial = step > confirmedStep && idleMillis >= millis();
    failures++;
    if (!wasTrial && failures < FAILURES_MIN) {
      return;
    }
    // If an idle time that worked before now fails, the node may be on another network.
    step = Math.max(0, wasTrial ? step - 1 : Math.min(step - 1, initialStep));
    confirmedStep = wasTrial ? confirmedStep : NONE;
    failures = 0;
    limitedUntilMillis = monoMillis + LIMIT_LIFETIME_MILLIS;
  }
}
