package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.node.event.Now;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Measures how long this node was able to observe its peers. While it was frozen, suspended or
 * waiting for its own broker, their silence means nothing. All times are monotonic.
 */
final class WatchedTime {
  /** The usual time between two polls. */
  private static final long POLL_MILLIS = 5_000;

  /** Threshold above which a gap between polls, or a wall clock step, is treated as a stall. */
  private static final long STALL_MILLIS = 12_000;

  /** Maximum time for which consecutive stalls delay an alert. */
  private static final long DELAY_MILLIS_MAX = 300_000;

  /**
   * Maximum wait for this node's broker. After that it is considered broken, and the machines
   * behind it are reported.
   */
  private static final long BROKER_WAIT_MILLIS_MAX = 600_000;

  private static final int STALLS_MAX = 100;

  /** Time that links need after a stall: the settling time, plus a quarter of it to reconnect. */
  private final long recoveryMillisMax;

  /** The end time of each stall, by its start time. */
  private final NavigableMap<Long, Long> stallEndByStart = new TreeMap<>();

  private Optional<Now> lastPoll = Optional.empty();
  private long startedMono;
  private long nowMono;
  private long stepMillis;
  private long brokerWaitMillis;
  private long recoveryMillis;
  private long delayedMillis;

  WatchedTime(long settleMillis) {
    this.recoveryMillisMax = settleMillis + settleMillis / 4;
  }

  /** Advances the observed time and detects stalls. Call before each poll. */
  void update(Now now, boolean waitsForBroker) {
    Now before = lastPoll.orElse(now);
    startedMono = lastPoll.isEmpty() ? now.monoMillis() : startedMono;
    lastPoll = Optional.of(now);
    nowMono = now.monoMillis();
    long gap = nowMono - before.monoMillis();
    boolean froze = gap > STALL_MILLIS;
    // Treat a clock step as a stall: the node's timestamps are wrong until it detects the step,
    // which takes up to a minute.
    boolean stepped = Math.abs(now.wallMillis() - before.wallMillis() - gap) > STALL_MILLIS;
    brokerWaitMillis = waitsForBroker ? brokerWaitMillis + gap : 0;
    boolean brokerStarting = waitsForBroker && brokerWaitMillis <= BROKER_WAIT_MILLIS_MAX;
    stepMillis = froze ? POLL_MILLIS : gap;
    if (brokerStarting || froze) {
      recordStall(before.monoMillis() + (brokerStarting ? 0 : POLL_MILLIS));
    }
    recoveryMillis =
        brokerStarting || froze || stepped ? recoveryMillisMax : Math.max(0, recoveryMillis - gap);
    delayedMillis = recoveryMillis == 0 || brokerStarting ? 0 : delayedMillis + stepMillis;
  }

  private void recordStall(long fromMono) {
    Map.Entry<Long, Long> newest = stallEndByStart.lastEntry();
    stallEndByStart.put(
        newest != null && newest.getValue() == fromMono ? newest.getKey() : fromMono, nowMono);
    if (stallEndByStart.size() > STALLS_MAX) {
      stallEndByStart.pollFirstEntry();
    }
  }

  /** Returns how long this node was able to observe its peers since the last poll. */
  long stepMillis() {
    return stepMillis;
  }

  /** Returns how long this node was able to observe its peers during the last {@code millis}. */
  long observedWithin(long millis) {
    long from = Math.max(startedMono, nowMono - millis);
    long stalled = 0;
    for (Map.Entry<Long, Long> stall : stallEndByStart.entrySet()) {
      stalled += Math.max(0, stall.getValue() - Math.max(from, stall.getKey()));
    }
    return nowMono - from - stalled;
  }

  /** Whether this node's view of its peers may still be outdated after a stall. */
  boolean isRecovering() {
    return recoveryMillis > 0 && delayedMillis <= DELAY_MILLIS_MAX;
  }
}
