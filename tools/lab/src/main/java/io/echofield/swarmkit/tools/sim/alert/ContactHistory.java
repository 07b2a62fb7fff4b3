package io.echofield.swarmkit.tools.sim.alert;

/** When one station could really reach a peer, whatever its node believes. */
final class ContactHistory {
  /** Time since which the peer has been reachable; -1 if it is unreachable. */
  long reachableSinceMillis = -1;

  /** Time since which the peer has been unreachable; -1 if it is reachable. */
  long unreachableSinceMillis = -1;

  /** When the peer was last reachable for long enough to be noticed. */
  long lastReachableMillis;

  long lastUnreachableMillis = -1;

  /** When the peer's next beacon is due, by the last one that it sent within reach. */
  long beaconDueMillis;

  /** Whether the peer's last message was a shutdown notice. */
  boolean hasShutdownNotice;

  void markReachable(long nowMillis, long meteredMillis) {
    hasShutdownNotice = false;
    unreachableSinceMillis = -1;
    if (reachableSinceMillis < 0) {
      reachableSinceMillis = nowMillis;
    }
    // A metered node may miss a peer that is reachable only briefly.
    if (nowMillis - reachableSinceMillis >= meteredMillis) {
      lastReachableMillis = nowMillis;
    }
  }

  void markUnreachable(long nowMillis) {
    reachableSinceMillis = -1;
    lastUnreachableMillis = nowMillis;
    if (unreachableSinceMillis < 0) {
      unreachableSinceMillis = nowMillis;
    }
  }
}
