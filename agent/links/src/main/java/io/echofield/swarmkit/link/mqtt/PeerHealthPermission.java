package io.echofield.swarmkit.link.mqtt;

/**
 * Decides whether to publish the health of other nodes on this broker. These documents are only for
 * people, so the link gives up early, until the agent restarts: some brokers close the connection
 * instead of denying the topic. Any thread.
 */
final class PeerHealthPermission {
  /** Connections in a row that ended while such a document was the oldest in flight. */
  static final int SUSPICIONS_MAX = 3;

  private int suspicions;
  private boolean closed;

  synchronized void taken() {
    suspicions = 0;
  }

  /** Reports that the broker denied such a document. */
  synchronized void denied() {
    closed = true;
  }

  /** Reports that the broker may have closed the connection because of such a document. */
  synchronized void suspected() {
    closed |= ++suspicions >= SUSPICIONS_MAX;
  }

  synchronized boolean open() {
    return !closed;
  }
}
