package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.Event;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The health topics of the peers on one link. Not thread-safe; times are monotonic milliseconds.
 */
final class HealthTopics {
  /**
   * Maximum number of tracked topics, since anyone can publish under any name. Further topics are
   * ignored.
   */
  private static final int TOPICS_MAX = HealthBoard.PEERS_MAX;

  /** Quiet period after which all retained documents are assumed to have arrived. */
  private static final long SETTLE_MILLIS = 10_000;

  // Set at construction.
  private final NodeId self;

  // State that survives a reconnect.
  private final SortedMap<NodeId, Long> clearedMonoByPeer = new TreeMap<>();

  // State of the current connection.
  private final SortedMap<NodeId, HealthTopic> topicByPeer = new TreeMap<>();
  private boolean writable;
  private long settledMono;

  HealthTopics(NodeId self) {
    this.self = self;
  }

  /**
   * Handles the link coming up. {@code documents} is false if this node must not publish readable
   * documents on it.
   */
  void linkUp(boolean documents, long nowMono) {
    writable = documents;
    settledMono = nowMono + SETTLE_MILLIS;
  }

  /**
   * Handles the link going down. The topics are cleared only if the connection is {@code broken},
   * because only then does the broker resend them.
   */
  void linkDown(boolean broken) {
    if (broken) {
      topicByPeer.clear();
    }
    writable = false;
  }

  boolean isWritable() {
    return writable;
  }

  /** Returns the time after which a topic with no received document can be assumed to be empty. */
  long settledMono() {
    return settledMono;
  }

  /** Returns the topic of a peer; empty if there are too many. */
  Optional<HealthTopic> topicOf(NodeId peer) {
    return Optional.ofNullable(
        topicByPeer.computeIfAbsent(
            peer, any -> topicByPeer.size() < TOPICS_MAX ? new HealthTopic(self) : null));
  }

  void onDocument(Event.HealthDocumentReceived event) {
    long nowMono = event.now().monoMillis();
    if (event.retained()) {
      settledMono = nowMono + SETTLE_MILLIS;
    }
    if (event.document().isEmpty()) {
      onCleared(event.node(), nowMono);
      return;
    }
    topicOf(event.node())
        .ifPresent(topic -> topic.onReceived(event.document().get(), event.retained(), nowMono));
    if (isStored(event.node())) {
      clearedMonoByPeer.remove(event.node());
    }
  }

  void onCleared(NodeId peer, long nowMono) {
    if (topicByPeer.remove(peer) != null && clearedMonoByPeer.size() < TOPICS_MAX) {
      clearedMonoByPeer.put(peer, nowMono);
    }
  }

  /** Whether somebody cleared the topic at this time or later, as {@code node forget} does. */
  boolean wasClearedSince(NodeId peer, long mono) {
    return clearedMonoByPeer.getOrDefault(peer, Long.MIN_VALUE) >= mono;
  }

  private boolean isStored(NodeId peer) {
    return topicByPeer.containsKey(peer) && topicByPeer.get(peer).isStored();
  }
}
