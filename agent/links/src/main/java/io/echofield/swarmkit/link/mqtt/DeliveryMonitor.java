package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.link.LinkStatus.State;

/**
 * Decides whether a connection is useful. A broker may accept a client and then refuse all its
 * messages, or accept them and deliver none. Any thread; times are monotonic milliseconds.
 */
final class DeliveryMonitor {
  /**
   * A broker returns this node's own beacon immediately. A broker that is busy with a backlog has
   * delivered something else by then.
   */
  static final long RETURN_MILLIS_MAX = 10_000;

  private boolean taken;
  private boolean heard;
  private long beaconMillis = Long.MAX_VALUE;

  /**
   * Reports that the broker accepted a message.
   *
   * @param beacon whether it was this node's beacon, to which it has subscribed itself
   */
  synchronized void taken(boolean beacon, long monoMillis) {
    taken = true;
    beaconMillis = beacon ? Math.min(beaconMillis, monoMillis) : beaconMillis;
  }

  /** Reports that the broker delivered a message. */
  synchronized void heard() {
    heard = true;
  }

  /**
   * Returns the state to show.
   *
   * @param denied whether the broker refused a topic that has not worked since
   */
  synchronized State state(boolean denied, long monoMillis) {
    if (taken) {
      return isSilent(monoMillis) ? State.DOWN : State.UP;
    }
    return denied ? State.DOWN : State.CONNECTING;
  }

  /** Whether the broker accepts messages but delivers none. */
  synchronized boolean isSilent(long monoMillis) {
    return !heard
        && beaconMillis != Long.MAX_VALUE
        && monoMillis - beaconMillis > RETURN_MILLIS_MAX;
  }
}
