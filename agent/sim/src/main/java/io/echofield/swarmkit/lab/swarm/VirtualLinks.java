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
 * The links of one virtual node: connects it to its cells, and converts link activity to core
 * events.
 */
final class VirtualLinks {
  private final VirtualNode node;

  /** The cells from which this node is partitioned. Survives a crash of the node. */
  private final Set<VirtualCell> cutCells = new HashSet<>();

  /** The subscription mode of each metered link that is up. */
  private final Map<VirtualCell, Listening> modeByCell = new HashMap<>();

  /** The tail filters of each unmetered link. */
  private final Map<VirtualCell, List<TailFilter>> tailFiltersByCell = new HashMap<>();

  private final Map<VirtualCell, Long> connectedWallMillis = new HashMap<>();

  VirtualLinks(VirtualNode node) {
    this.node = node;
  }

  void cut(VirtualCell cell) {
    cutCells.add(cell);
    onConnectionLost(cell, "cut");
  }

  boolean isCut(VirtualCell cell) {
    return cutCells.contains(cell);
  }

  void heal(VirtualCell cell) {
    cutCells.remove(cell);
    connectIfReachable(cell);
  }

  /** Returns the limits of this node's link to a cell. */
  LinkLimits limits(VirtualCell cell) {
    LinkLimits limits = cell.air.map(air -> air.limits(node)).orElse(cell.limits());
    VirtualLine line = node.slowLines.get(cell);
    if (line != null) {
      return (node.metered ? limits.asMetered() : limits).onSlowLine(line.isCongested());
    }
    return modeByCell.containsKey(cell) ? limits.asMetered() : limits;
  }

  /**
   * Sets a metered link's subscription mode, and delivers the retained frames of the added topics.
   */
  void listen(VirtualCell cell, Listening to) {
    Listening before = modeByCell.put(cell, to);
    for (Channel channel : Channel.values()) {
      boolean onDemand = channel == Channel.TAIL && !readsAllTails(cell);
      if (!onDemand
          && channel.retained()
          && isSubscribed(to, channel)
          && !isSubscribed(before, channel)) {
        cell.deliverRetained(node, channel);
      }
    }
  }

  /** Sets a link's tail filters, and delivers the retained segments that match new ones. */
  void readTails(VirtualCell cell, List<TailFilter> filters) {
    List<TailFilter> before = tailFiltersByCell.getOrDefault(cell, List.of());
    tailFiltersByCell.put(cell, filters);
    filters.stream()
        .filter(filter -> !before.contains(filter))
        .forEach(filter -> cell.deliverTails(node, filter));
  }

  /** Whether the tail filters of a link let a frame pass. A metered link has none. */
  boolean passesTailFilters(VirtualCell cell, Channel channel, NodeId writer, int slot) {
    return channel != Channel.TAIL
        || readsAllTails(cell)
        || cell.limits().medium() == LinkLimits.Medium.FOLDER
        || tailFiltersByCell.getOrDefault(cell, List.of()).stream()
            .anyMatch(f -> f.matches(writer, slot));
  }

  private boolean readsAllTails(VirtualCell cell) {
    return modeByCell.containsKey(cell) && limits(cell).paid();
  }

  /** Whether a metered link has fallen back from its feed to wider subscriptions. */
  boolean lacksFeed(VirtualCell cell) {
    return modeByCell.getOrDefault(cell, Listening.FEED) != Listening.FEED;
  }

  /** Whether a link is subscribed to a channel. */
  boolean isSubscribed(VirtualCell cell, Channel channel) {
    Listening now = modeByCell.get(cell);
    return now == null ? channel != Channel.FEED : isSubscribed(now, channel);
  }

  private static boolean isSubscribed(Listening now, Channel channel) {
    return switch (channel) {
      case FEED -> true;
      case TAIL -> now != Listening.FEED;
      case BEACON, HEAD, DELTA, PULSE, SYNC -> now == Listening.ALL;
      case HEALTH -> false;
    };
  }

  /** Disconnects the node from the broker and notifies its core. */
  void onConnectionLost(VirtualCell cell, String reason) {
    if (node.isRunning() && cell.connected(node)) {
      cell.disconnect(node);
      VirtualProcess losing = node.process();
      losing.runOrDefer(
          () -> losing.apply(now -> new Event.LinkDown(now, cell.name(), reason, true)));
    }
  }

  /** Connects the node to an available broker, unless the node is stopped or its link is cut. */
  void connectIfReachable(VirtualCell cell) {
    if (node.isRunning() && isReachable(cell) && !cell.connected(node)) {
      node.process().runOrDefer(() -> connect(cell));
    }
  }

  /** Reconnects the links of a process after a long suspension, unless the process has ended. */
  void reconnect(VirtualProcess resumed) {
    for (VirtualCell cell : node.cells()) {
      if (!resumed.hasEnded() && cell.connected(node)) {
        onConnectionLost(cell, "keep-alive");
        connectIfReachable(cell);
      }
    }
  }

  private boolean isReachable(VirtualCell cell) {
    return node.cells().contains(cell) && cell.isUp() && !cutCells.contains(cell);
  }

  private void connect(VirtualCell cell) {
    if (!node.isRunning() || cell.connected(node) || !isReachable(cell)) {
      return;
    }
    VirtualProcess connecting = node.process();
    modeByCell.remove(cell);
    tailFiltersByCell.remove(cell);
    if (node.slowLines.containsKey(cell)) {
      node.slowLines.get(cell).connect(node.swarm().nowMillis());
    }
    connectedWallMillis.put(cell, node.wallMillis());
    cell.air.ifPresent(air -> air.connect(node));
    if (node.slowLines.containsKey(cell)
        || (node.metered && !cell.unmetered && !cell.limits().radio())) {
      modeByCell.put(cell, Listening.FEED);
    }
    connecting.apply(now -> new Event.LinkUp(now, cell.name(), limits(cell)));
    if (!connecting.hasEnded()) {
      cell.connect(node);
    }
    // If the disk was full, the outcome of LinkUp was discarded. Apply it again, as the real driver
    // does.
    if (!connecting.hasEnded() && !node.link(cell).up()) {
      connecting.apply(now -> new Event.LinkUp(now, cell.name(), limits(cell)));
    }
  }

  /**
   * Notifies the core that a radio's share of its channel, or the congestion of a slow line, has
   * changed.
   */
  void onPaceChanged(VirtualCell cell) {
    applyIfConnected(cell, now -> new Event.LinkPaced(now, cell.name(), limits(cell)));
  }

  /** Notifies the core that the transport refused a frame. */
  void onFrameRefused(VirtualCell cell) {
    applyIfConnected(cell, now -> new Event.LinkRefused(now, cell.name()));
  }

  /**
   * Returns the wall-clock time of the latest connection to a cell, as recorded in the MQTT will.
   */
  long connectedWallMillis(VirtualCell cell) {
    return connectedWallMillis.getOrDefault(cell, 0L);
  }

  /** Handles a message on a health topic. Metered links do not subscribe to these topics. */
  void onHealthMessage(VirtualCell cell, Payload payload, boolean retained) {
    if (modeByCell.containsKey(cell) || !node.isRunning()) {
      return;
    }
    if (node.isSuspended()) {
      node.process().runOrDefer(() -> onHealthMessage(cell, payload, retained));
      return;
    }
    if (payload.endedSession() > 0 && !cell.deaf(node) && !payload.node().equals(node.id())) {
      applyIfConnected(
          cell,
          now -> new Event.PeerVanished(now, cell.name(), payload.node(), payload.endedSession()));
    }
    if (!cell.http) {
      applyIfConnected(
          cell,
          now ->
              new Event.HealthDocumentReceived(
                  now, cell.name(), payload.node(), payload.document(), retained));
    }
  }

  private void applyIfConnected(VirtualCell cell, Function<Now, Event> eventFactory) {
    if (node.isRunning() && !node.isSuspended() && cell.connected(node)) {
      node.process().apply(eventFactory);
    }
  }
}
