package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.core.sync.TailFilter;
import io.echofield.swarmkit.lab.swarm.VirtualHealthTopics.Payload;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The links of one virtual node: connects it to its cells, and turns what happens to a link into
 * events of the core.
 */
final class VirtualLinks {
  private final VirtualNode node;

  /** The cells from which this node is partitioned. Survives a crash of the node. */
  private final Set<VirtualCell> cut = new HashSet<>();

  /** The subscription mode of each metered link that is up. */
  private final Map<VirtualCell, Listening> listening = new HashMap<>();

  /** The tail filters of each unmetered link. */
  private final Map<VirtualCell, List<TailFilter>> tails = new HashMap<>();

  private final Map<VirtualCell, Long> connectedWallMillis = new HashMap<>();

  VirtualLinks(VirtualNode node) {
    this.node = node;
  }

  void cut(VirtualCell cell) {
    cut.add(cell);
    lost(cell, "cut");
  }

  boolean isCut(VirtualCell cell) {
    return cut.contains(cell);
  }

  void heal(VirtualCell cell) {
    cut.remove(cell);
    found(cell);
  }

  /** Returns the limits of this node's link to a cell. */
  LinkLimits limits(VirtualCell cell) {
    LinkLimits limits = cell.air.map(air -> air.limits(node)).orElse(cell.limits());
    VirtualLine line = node.slowLines.get(cell);
    if (line != null) {
      return (node.metered ? limits.asMetered() : limits).onSlowLine(line.isCongested());
    }
    return listening.containsKey(cell) ? limits.asMetered() : limits;
  }

  /**
   * Sets a metered link's subscription mode, and delivers the retained frames of the added topics.
   */
  void listen(VirtualCell cell, Listening to) {
    Listening before = listening.put(cell, to);
    for (Channel channel : Channel.values()) {
      boolean onDemand = channel == Channel.TAIL && !readsAllTails(cell);
      if (!onDemand && channel.retained() && hears(to, channel) && !hears(before, channel)) {
        cell.deliverRetained(node, channel);
      }
    }
  }

  /** Sets a link's tail filters, and delivers the retained segments that match new ones. */
  void readTails(VirtualCell cell, List<TailFilter> filters) {
    List<TailFilter> before = tails.getOrDefault(cell, List.of());
    tails.put(cell, filters);
    filters.stream()
        .filter(filter -> !before.contains(filter))
        .forEach(filter -> cell.deliverTails(node, filter));
  }

  /** Whether the tail filters of a link let a frame pass. A metered link has none. */
  boolean passes(VirtualCell cell, Channel channel, NodeId writer, int slot) {
    return channel != Channel.TAIL
        || readsAllTails(cell)
        || cell.limits().medium() == LinkLimits.Medium.FOLDER
        || tails.getOrDefault(cell, List.of()).stream().anyMatch(f -> f.matches(writer, slot));
  }

  private boolean readsAllTails(VirtualCell cell) {
    return listening.containsKey(cell) && limits(cell).paid();
  }

  /** Whether a metered link receives more than the feed. */
  boolean unfed(VirtualCell cell) {
    return listening.getOrDefault(cell, Listening.FEED) != Listening.FEED;
  }

  /** Whether a link is subscribed to a channel. */
  boolean hears(VirtualCell cell, Channel channel) {
    Listening now = listening.get(cell);
    return now == null ? channel != Channel.FEED : hears(now, channel);
  }

  private static boolean hears(Listening now, Channel channel) {
    return switch (channel) {
      case FEED -> true;
      case TAIL -> now != Listening.FEED;
      case BEACON, HEAD, DELTA, PULSE, SYNC -> now == Listening.ALL;
      case HEALTH -> false;
    };
  }

  /** Disconnects the node from the broker and notifies its core. */
  void lost(VirtualCell cell, String reason) {
    if (node.running() && cell.connected(node)) {
      cell.disconnect(node);
      VirtualProcess losing = node.process();
      losing.unlessSuspended(
          () -> losing.apply(now -> new Event.LinkDown(now, cell.name(), reason, true)));
    }
  }

  /** Connects the node to an available broker, unless the node is stopped or its link is cut. */
  void found(VirtualCell cell) {
    if (node.running() && reachable(cell) && !cell.connected(node)) {
      node.process().unlessSuspended(() -> connect(cell));
    }
  }

  /** Drops and restores the connections of a process after a long pause, unless it has ended. */
  void reconnect(VirtualProcess resumed) {
    for (VirtualCell cell : node.cells()) {
      if (!resumed.ended() && cell.connected(node)) {
        lost(cell, "keep-alive");
        found(cell);
      }
    }
  }

  private boolean reachable(VirtualCell cell) {
    return node.cells().contains(cell) && cell.up() && !cut.contains(cell);
  }

  private void connect(VirtualCell cell) {
    if (!node.running() || cell.connected(node) || !reachable(cell)) {
      return;
    }
    VirtualProcess connecting = node.process();
    listening.remove(cell);
    tails.remove(cell);
    if (node.slowLines.containsKey(cell)) {
      node.slowLines.get(cell).connect(node.swarm().nowMillis());
    }
    connectedWallMillis.put(cell, node.wallMillis());
    cell.air.ifPresent(air -> air.connect(node));
    if (node.slowLines.containsKey(cell)
        || (node.metered && !cell.free && !cell.limits().radio())) {
      listening.put(cell, Listening.FEED);
    }
    connecting.apply(now -> new Event.LinkUp(now, cell.name(), limits(cell)));
    if (!connecting.ended()) {
      cell.connect(node);
    }
    // If the disk was full, the outcome of LinkUp was discarded. Apply it again, as the real driver
    // does.
    if (!connecting.ended() && !node.link(cell).up()) {
      connecting.apply(now -> new Event.LinkUp(now, cell.name(), limits(cell)));
    }
  }

  /**
   * Notifies the core that a radio's share of its channel, or the congestion of a slow line, has
   * changed.
   */
  void paced(VirtualCell cell) {
    event(cell, now -> new Event.LinkPaced(now, cell.name(), limits(cell)));
  }

  /** Notifies the core that the transport refused a frame. */
  void refused(VirtualCell cell) {
    event(cell, now -> new Event.LinkRefused(now, cell.name()));
  }

  /** Returns the time in the will of the latest connection to a cell. */
  long connectedWallMillis(VirtualCell cell) {
    return connectedWallMillis.getOrDefault(cell, 0L);
  }

  /** Handles a message on a health topic. Metered links do not subscribe to these topics. */
  void shown(VirtualCell cell, Payload payload, boolean retained) {
    if (listening.containsKey(cell) || !node.running()) {
      return;
    }
    if (node.suspended()) {
      node.process().unlessSuspended(() -> shown(cell, payload, retained));
      return;
    }
    if (payload.endedSession() > 0 && !cell.deaf(node) && !payload.node().equals(node.id())) {
      event(
          cell,
          now -> new Event.PeerVanished(now, cell.name(), payload.node(), payload.endedSession()));
    }
    if (!node.earlier && !cell.http) {
      event(
          cell,
          now ->
              new Event.HealthDocumentReceived(
                  now, cell.name(), payload.node(), payload.document(), retained));
    }
  }

  private void event(VirtualCell cell, Function<Now, Event> making) {
    if (node.running() && !node.suspended() && cell.connected(node)) {
      node.process().apply(making);
    }
  }
}
