package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.Event;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The health topics of the peers on one link. One thread; times are monotonic milliseconds. */
final class HealthTopics {
  /** Anyone may publish under any name. Topics beyond this number are ignored. */
  private static final int TOPICS_MAX = HealthBoard.PEERS_MAX;

  /** All retained documents have arrived when none has come for this long. */
  private static final long SETTLE_MILLIS = 10_000;

  // fixed
  private final NodeId self;

  // while the process runs
  private final SortedSet<NodeId> withheld = new TreeSet<>();
  private final SortedMap<NodeId, Long> clearedMono = new TreeMap<>();
  private boolean broker;

  // during one connection
  private final SortedMap<NodeId, HealthTopic> topics = new TreeMap<>();
  private boolean writable;
  private long settledMono;

  HealthTopics(NodeId self) {
    this.self = self;
  }

  /** {@code documents}: false for a broker on which this node publishes nothing readable. */
  void linkUp(boolean documents, long nowMono) {
    writable = documents;
    broker |= !documents;
    settledMono = nowMono + SETTLE_MILLIS;
  }

  /**
   * {@code broken}: whether the connection ended; only then does the broker send all topics again.
   */
  void linkDown(boolean broken) {
    if (broken) {
      topics.clear();
    }
    writable = false;
  }

  boolean isWritable() {
    return writable;
  }

  /** Whether the link is known to deliver documents. An HTTP link delivers none. */
  boolean isBroker() {
    return broker;
  }

  /** Returns from when a topic without a document is known to have none. */
  long settledMono() {
    return settledMono;
  }

  /** Returns the topic of a peer; empty if there are too many. */
  Optional<HealthTopic> of(NodeId peer) {
    return Optional.ofNullable(
        topics.computeIfAbsent(
            peer, any -> topics.size() < TOPICS_MAX ? new HealthTopic(self) : null));
  }

  void seen(Event.NodeShown shown) {
    long nowMono = shown.now().monoMillis();
    broker = true;
    if (shown.retained()) {
      settledMono = nowMono + SETTLE_MILLIS;
    }
    if (shown.document().isEmpty()) {
      cleared(shown.node(), nowMono);
      return;
    }
    of(shown.node())
        .ifPresent(topic -> topic.seen(shown.document().get(), shown.retained(), nowMono));
    if (isStored(shown.node())) {
      withheld.remove(shown.node());
      clearedMono.remove(shown.node());
    }
  }

  void cleared(NodeId peer, long nowMono) {
    if (topics.remove(peer) != null && clearedMono.size() < TOPICS_MAX) {
      clearedMono.put(peer, nowMono);
    }
  }

  /** Whether somebody cleared the topic at this time or later, as {@code node forget} does. */
  boolean wasClearedSince(NodeId peer, long mono) {
    return clearedMono.getOrDefault(peer, Long.MIN_VALUE) >= mono;
  }

  /** Records a live or retained beacon of a peer on this link. */
  void beacon(NodeId peer) {
    if (!isStored(peer) && withheld.size() < TOPICS_MAX) {
      withheld.add(peer);
    }
  }

  /** Whether a peer has used this link without publishing its document. */
  boolean isWithheld(NodeId peer) {
    return withheld.contains(peer);
  }

  private boolean isStored(NodeId peer) {
    return topics.containsKey(peer) && topics.get(peer).isStored();
  }
}
