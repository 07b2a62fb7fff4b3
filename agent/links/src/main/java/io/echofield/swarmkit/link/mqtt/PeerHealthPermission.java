package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/**
 * Decides whether to publish the health of other nodes on this broker. These documents are only
 * informational, so the link gives up early, until the agent restarts: some brokers close the
 * connection instead of denying the topic. Thread-safe.
 */
final class PeerHealthPermission {
  /**
   * Number of consecutive disconnects while publishing a peer's health after which the link stops
   * publishing it.
   */
  static final int SUSPICIONS_MAX = 3;

  @GuardedBy("this")
  private int suspicions;

  @GuardedBy("this")
  private boolean disabled;

  synchronized void recordSuccess() {
    suspicions = 0;
  }

  /** Records that the broker denied a peer's health document. */
  synchronized void recordDenial() {
    disabled = true;
  }

  /** Records that the broker may have closed the connection because of a peer's health document. */
  synchronized void recordDisconnect() {
    disabled |= ++suspicions >= SUSPICIONS_MAX;
  }

  synchronized boolean isAllowed() {
    return !disabled;
  }
}
