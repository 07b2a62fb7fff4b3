package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.HealthDocument;
import io.echofield.swarmkit.core.sync.LinkLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The health topics of one virtual broker. As with QoS 1, a connected node receives all documents
 * in order, even while its frames are lost.
 */
public final class VirtualHealthTopics {
  /** Time from the broker to its subscribers. */
  public long delayMillis = 1;

  private final VirtualSwarm swarm;
  private final VirtualCell cell;
  private final SortedMap<NodeId, Payload> retained = new TreeMap<>();

  /**
   * A message on the topic of a node.
   *
   * @param document empty to clear the topic
   * @param endedSession the session that a will names; otherwise 0
   */
  record Payload(
      NodeId node, Optional<HealthDocument> document, long endedSession, boolean retain) {
    static Payload of(NodeId node, HealthDocument document) {
      return new Payload(node, Optional.of(document), 0, true);
    }

    static Payload clearing(NodeId node) {
      return new Payload(node, Optional.empty(), 0, true);
    }
  }

  VirtualHealthTopics(VirtualSwarm swarm, VirtualCell cell) {
    this.swarm = swarm;
    this.cell = cell;
  }

  /** Returns the retained health document of a node, as a new subscriber would receive it. */
  public Optional<HealthDocument> of(NodeId node) {
    return Optional.ofNullable(retained.get(node)).flatMap(Payload::document);
  }

  /** Clears the topic of a node, as {@code node forget} and {@code swarm remove} do. */
  public void clear(NodeId node) {
    publish(Payload.clearing(node));
  }

  /** Publishes a message of the broker itself. */
  void publish(Payload payload) {
    route(payload, Optional.empty(), Optional.empty());
  }

  /** Publishes a message of a node, which does not receive it back. */
  void publish(VirtualNode sender, Payload payload) {
    if (cell.limits().medium() == LinkLimits.Medium.LAN && !cell.http) {
      route(payload, Optional.of(sender), Optional.empty());
    }
  }

  void onBridgedPayload(VirtualBridge from, Payload payload) {
    route(payload, Optional.empty(), Optional.of(from));
  }

  private void route(Payload payload, Optional<VirtualNode> sender, Optional<VirtualBridge> from) {
    if (payload.document().isEmpty()) {
      retained.remove(payload.node());
    } else if (payload.retain() && cell.limits().retained()) {
      retained.put(payload.node(), payload);
    }
    List<VirtualNode> readers = new ArrayList<>(cell.connected());
    sender.ifPresent(readers::remove);
    swarm.schedule(
        delayMillis,
        () -> readers.forEach(node -> node.links().onHealthMessage(cell, payload, false)));
    for (VirtualBridge bridge : cell.bridges()) {
      if (bridge.isUp() && from.filter(bridge::equals).isEmpty()) {
        bridge.opposite(cell).health.onBridgedPayload(bridge, payload);
      }
    }
  }

  void subscribe(VirtualNode node) {
    List<Payload> all = retained();
    swarm.schedule(
        delayMillis,
        () -> all.forEach(payload -> node.links().onHealthMessage(cell, payload, true)));
  }

  List<Payload> retained() {
    return List.copyOf(retained.values());
  }

  void clearRetained() {
    retained.clear();
  }
}
