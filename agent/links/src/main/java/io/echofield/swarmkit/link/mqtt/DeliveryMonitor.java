package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.link.LinkStatus.State;

/**
 * Decides whether a connection actually carries messages. A broker may accept a client and then
 * refuse all its messages, or accept them and deliver none. Thread-safe; times are monotonic
 * milliseconds.
 */
final class DeliveryMonitor {
  /**
   * Timeout for the first delivery after this node's beacon was accepted. A broker returns this
   * node's own beacon immediately. A broker that is busy with a backlog has delivered something
   * else by then.
   */
  static final long ECHO_TIMEOUT_MILLIS = 10_000;

  /**
   * Timeout for the next acknowledgement while publishes are in flight. It bounds the time to
   * detect an unreachable broker.
   */
  private static final long ANSWER_MILLIS_MAX = 20_000;

  /** Timeout for a publish acknowledgement while a backlog of messages is arriving. */
  private static final long BACKLOG_MILLIS_MAX = 120_000;

  /** Timeout for a publish acknowledgement on a slow link: enough for 256 KiB at 1,200 bit/s. */
  private static final long SLOW_BACKLOG_MILLIS_MAX = 1_800_000;

  /** A backlog has ended when no message has arrived for this long. */
  private static final long BACKLOG_GAP_MILLIS = 10_000;

  @GuardedBy("this")
  private long slowTimeoutMillis;

  @GuardedBy("this")
  private boolean anyAccepted;

  @GuardedBy("this")
  private boolean anyReceived;

  @GuardedBy("this")
  private long lastReceivedMillis;

  @GuardedBy("this")
  private long firstBeaconMillis = Long.MAX_VALUE;

  /** Extends the timeouts for a slow link. */
  synchronized void setSlowTimeout(long timeoutMillis) {
    slowTimeoutMillis = timeoutMillis;
  }

  /**
   * Records that the broker accepted a message.
   *
   * @param beacon whether it was this node's beacon, to which it has subscribed itself
   */
  synchronized void onAccepted(boolean beacon, long monoMillis) {
    anyAccepted = true;
    firstBeaconMillis = beacon ? Math.min(firstBeaconMillis, monoMillis) : firstBeaconMillis;
  }

  /** Records that the broker delivered a message. */
  synchronized void onReceive(long monoMillis) {
    anyReceived = true;
    lastReceivedMillis = monoMillis;
  }

  /**
   * Whether publish acknowledgements have timed out. They queue behind earlier data from the
   * broker, such as a large fleet's retained messages. Reconnecting would fetch that backlog again,
   * so the timeout is extended while messages arrive.
   *
   * @param sinceMillis the last time that an acknowledgement arrived or nothing was in flight
   */
  synchronized boolean isStalled(long sinceMillis, long monoMillis) {
    if (slowTimeoutMillis > 0) {
      // One large message takes minutes on a slow link. BrokerLiveness notices if no bytes arrive.
      return monoMillis - sinceMillis > SLOW_BACKLOG_MILLIS_MAX;
    }
    boolean backlog = anyReceived && monoMillis - lastReceivedMillis < BACKLOG_GAP_MILLIS;
    return monoMillis - sinceMillis > (backlog ? BACKLOG_MILLIS_MAX : ANSWER_MILLIS_MAX);
  }

  /**
   * Returns the link state to display.
   *
   * @param denied whether the broker refused a topic that has not worked since
   */
  synchronized State state(boolean denied, long monoMillis) {
    if (anyAccepted) {
      return isSilent(monoMillis) ? State.DOWN : State.UP;
    }
    return denied ? State.DOWN : State.CONNECTING;
  }

  /** Whether the broker has delivered any message. */
  synchronized boolean hasReceived() {
    return anyReceived;
  }

  /** Whether the broker accepts messages but delivers none. */
  synchronized boolean isSilent(long monoMillis) {
    return !anyReceived
        && firstBeaconMillis != Long.MAX_VALUE
        && monoMillis - firstBeaconMillis > ECHO_TIMEOUT_MILLIS + slowTimeoutMillis;
  }
}
