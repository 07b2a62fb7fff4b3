package io.echofield.swarmkit.link;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;

/**
 * Receives a link's events on behalf of the node.
 *
 * <p>A link may call these methods from any thread. They never block for long and never throw.
 */
public interface LinkEvents {
  /** Reports that the link can carry payloads. */
  void up();

  /**
   * Reports that {@link Link#limits} changed while the link is up, because its channel share or the
   * state of its slow connection changed.
   */
  default void paced() {}

  /**
   * Reports that the link cannot carry payloads any more.
   *
   * @param reason a phrase for an operator
   */
  void down(String reason);

  /**
   * Delivers a payload from another node.
   *
   * @return false if the node's inbox was full and the payload was dropped; peers resend it after
   *     they compared digests
   */
  boolean received(Incoming incoming);

  /**
   * Returns whether the node waits for an enrolment message: a request to join, or an answer. A
   * metered link receives them only then, and polls this method every second.
   */
  default boolean awaitsEnrolment() {
    return false;
  }

  /**
   * Reports that a node left without a shutdown notice, for example because the broker published
   * its MQTT will. The node treats this as a hint.
   *
   * @param session the number of the session that ended
   */
  void vanished(NodeId node, long session);

  /**
   * Withdraws {@link #vanished}, because the node has continued that session. Only for a link that
   * has checked the node's identity itself.
   */
  default void returned(NodeId node, long session) {}

  /**
   * Delivers a health document that was published under a node's name. Anyone may have written it.
   *
   * @param retained whether the transport stored it, so it may be stale
   * @param health the unchecked payload, normally JSON; empty if the document was deleted
   */
  default void published(NodeId node, boolean retained, Bytes health) {}
}
