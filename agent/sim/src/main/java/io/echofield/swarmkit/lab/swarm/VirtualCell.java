package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.HealthDocument;
import io.echofield.swarmkit.core.node.event.RelayedNode;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.TailFilter;
import io.echofield.swarmkit.lab.swarm.VirtualHealthTopics.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A simulated broker that delivers every frame to all connected nodes except the sender, and
 * retains the last one of each retained topic.
 */
public final class VirtualCell {
  /** Maximum queueing delay on a slow transport. Frames that would wait longer are refused. */
  static final long QUEUE_MILLIS_MAX = 60_000;

  /**
   * Number of frames sent to this cell, by channel. Beacons in a feed count as {@link
   * Channel#PULSE}.
   */
  public final SortedMap<Channel, Long> frames = new TreeMap<>();

  /** Total size of the frames sent to this cell. */
  public long bytes;

  /** Number of frames refused because the queue was full. */
  public long refusedFrames;

  public LinkQuality quality = LinkQuality.GOOD;

  /** Whether the broker publishes an MQTT will when a node's process dies. */
  public boolean publishesWills;

  /** Whether this cell is an HTTP hub, which has no health topics. */
  public boolean http;

  public final VirtualHealthTopics health;

  /** Whether this cell is a local network, which costs nothing even for a metered node. */
  public boolean unmetered;

  /** Capacity of the transport, for all nodes together; 0: unlimited. */
  public long bytesPerSecond;

  /** Radios that carry the frames in place of a broker; set before the first node starts. */
  public Optional<VirtualAir> air = Optional.empty();

  private final SortedMap<VirtualNode, Long> arrivals = new TreeMap<>();
  private final VirtualSwarm swarm;
  private final LinkName name;
  private final LinkLimits limits;
  private final SortedSet<VirtualNode> connected = new TreeSet<>();
  private final SortedSet<VirtualNode> mutedNodes = new TreeSet<>();
  private final SortedSet<VirtualNode> deafNodes = new TreeSet<>();
  private final SortedMap<Topic, RetainedFrame> retained = new TreeMap<>();
  private final SortedMap<VirtualNode, SortedMap<Topic, Bytes>> deferredFrames = new TreeMap<>();
  private final List<VirtualBridge> bridges = new ArrayList<>();
  private boolean up = true;
  private long freeAtMillis;

  /** The health documents that gateways published about nodes on other links, oldest first. */
  public final List<View> views = new ArrayList<>();

  /** The report in the newest health document of each node that has not shut down. */
  public final SortedMap<NodeId, HealthReport> documents = new TreeMap<>();

  /** A health document that a gateway published about a node on another link. */
  public record View(long atMillis, NodeId via, RelayedNode far) {}

  /** A retained topic: one writer's channel and slot. */
  public record Topic(Channel channel, NodeId writer, int slot) implements Comparable<Topic> {
    @Override
    public int compareTo(Topic other) {
      int byWriter = writer.compareTo(other.writer);
      int byChannel = byWriter != 0 ? byWriter : channel.compareTo(other.channel);
      return byChannel != 0 ? byChannel : Integer.compare(slot, other.slot);
    }
  }

  /** A retained frame. {@code own} is true if its writer published it directly on this broker. */
  public record RetainedFrame(Bytes frame, boolean own) {}

  VirtualCell(VirtualSwarm swarm, LinkName name, LinkLimits limits) {
    this.swarm = swarm;
    this.name = name;
    this.limits = limits;
    this.health = new VirtualHealthTopics(swarm, this);
  }

  public LinkName name() {
    return name;
  }

  public LinkLimits limits() {
    return limits;
  }

  /**
   * Returns the arrival time of a retained frame: {@code atMillis}, but not before the sender's
   * earlier frames, because a broker connection preserves order.
   */
  long orderedArrivalMillis(VirtualNode sender, long atMillis) {
    return arrivals.merge(sender, atMillis, Math::max);
  }

  public boolean connected(VirtualNode node) {
    return connected.contains(node);
  }

  /** Returns the connected nodes, sorted by name. */
  public List<VirtualNode> connected() {
    return List.copyOf(connected);
  }

  /** Whether the broker runs. */
  public boolean isUp() {
    return up;
  }

  /** Sets whether frames from this node are silently dropped. */
  public void mute(VirtualNode node, boolean lost) {
    setMembership(mutedNodes, node, lost);
  }

  /** Sets whether frames to this node are silently dropped. */
  public void deaf(VirtualNode node, boolean lost) {
    setMembership(deafNodes, node, lost);
  }

  private static void setMembership(
      SortedSet<VirtualNode> set, VirtualNode node, boolean included) {
    if (included) {
      set.add(node);
    } else {
      set.remove(node);
    }
  }

  boolean mute(VirtualNode node) {
    return mutedNodes.contains(node);
  }

  boolean deaf(VirtualNode node) {
    return deafNodes.contains(node);
  }

  /** Forgets the retained frames, as on an operator's request or after expiry. */
  public void clearRetained() {
    health.clearRetained();
    retained.clear();
  }

  /** Stops the broker; every node notices. Retained frames stay. */
  public void stopBroker() {
    up = false;
    for (VirtualNode node : connected()) {
      node.links().onConnectionLost(this, "broker gone");
    }
  }

  /** Starts the broker; nodes connect immediately. */
  public void startBroker() {
    if (!up) {
      up = true;
      swarm.nodes().forEach(node -> node.links().connectIfReachable(this));
    }
  }

  /** Returns all retained frames, for {@link #restoreRetained}. */
  public SortedMap<Topic, RetainedFrame> retained() {
    return new TreeMap<>(retained);
  }

  /** Restarts with earlier retained frames, like a broker restored from a backup. */
  public void restoreRetained(SortedMap<Topic, RetainedFrame> before) {
    boolean running = up;
    if (running) {
      stopBroker();
    }
    retained.clear();
    retained.putAll(before);
    if (running) {
      startBroker();
    }
  }

  /** Swaps the retained frames of two cells; nodes notice when they connect again. */
  public static void swap(VirtualCell one, VirtualCell other) {
    SortedMap<Topic, RetainedFrame> kept = one.retained();
    one.retained.clear();
    one.retained.putAll(other.retained);
    other.retained.clear();
    other.retained.putAll(kept);
  }

  /** Returns a node's retained frames by channel, using the last slot of each channel. */
  public SortedMap<Channel, Bytes> retainedOf(VirtualNode node) {
    SortedMap<Channel, Bytes> kept = new TreeMap<>();
    retained.forEach((topic, frame) -> {
      if (topic.writer().equals(node.id())) {
        kept.put(topic.channel(), frame.frame());
      }
    });
    return kept;
  }

  /** Returns the retained frame of one topic. */
  public Optional<RetainedFrame> retained(Channel channel, NodeId writer, int slot) {
    return Optional.ofNullable(retained.get(new Topic(channel, writer, slot)));
  }

  public void retain(VirtualNode writer, Channel channel, Bytes frame) {
    retained.put(new Topic(channel, writer.id(), 0), new RetainedFrame(frame, false));
    swarm.deliver(writer, this, channel, writer.id(), true, frame);
  }

  /** Returns the latest health document that a gateway published for a node. */
  public Optional<View> view(VirtualNode node) {
    return views.stream()
        .filter(view -> view.far().node().equals(node.id()))
        .reduce((older, newer) -> newer);
  }

  void publishRelayedHealth(VirtualNode gateway, RelayedNode far) {
    views.add(new View(swarm.nowMillis(), gateway.id(), far));
    health.publish(gateway, Payload.of(far.node(), far.toDocument(gateway.id())));
  }

  List<VirtualBridge> bridges() {
    return bridges;
  }

  public long framesTotal() {
    return frames.values().stream().mapToLong(Long::longValue).sum();
  }

  void addBridge(VirtualBridge bridge) {
    bridges.add(bridge);
  }

  /** Publishes each side's retained frames on the other. */
  static void exchange(VirtualCell one, VirtualCell other) {
    SortedMap<Topic, RetainedFrame> ofOne = one.retained();
    SortedMap<Topic, RetainedFrame> ofOther = other.retained();
    ofOne.forEach((t, k) -> other.publishExternal(t.writer(), t.channel(), t.slot(), k.frame()));
    ofOther.forEach((t, k) -> one.publishExternal(t.writer(), t.channel(), t.slot(), k.frame()));
  }

  void connect(VirtualNode node) {
    connected.add(node);
    retained.forEach((topic, kept) -> {
      if (node.links().passesTailFilters(this, topic.channel(), topic.writer(), topic.slot())) {
        swarm.deliver(node, this, topic.channel(), topic.writer(), true, kept.frame());
      }
    });
    health.subscribe(node);
  }

  /** Delivers the retained frames of one channel to a node that has subscribed to it just now. */
  void deliverRetained(VirtualNode node, Channel channel) {
    retained.forEach((topic, kept) -> {
      if (topic.channel() == channel) {
        swarm.deliver(node, this, channel, topic.writer(), true, kept.frame());
      }
    });
  }

  /** Delivers the retained tail segments to which a node has subscribed just now. */
  void deliverTails(VirtualNode node, TailFilter filter) {
    retained.forEach((topic, kept) -> {
      if (topic.channel() == Channel.TAIL && filter.matches(topic.writer(), topic.slot())) {
        swarm.deliver(node, this, Channel.TAIL, topic.writer(), true, kept.frame());
      }
    });
  }

  void disconnect(VirtualNode node) {
    connected.remove(node);
    deferredFrames.remove(node);
    air.ifPresent(radios -> radios.disconnect(node));
  }

  /**
   * Whether frames can pass between two nodes: the broker is up, the sender is not muted and the
   * receiver is not deaf.
   */
  public boolean canDeliver(VirtualNode from, VirtualNode to) {
    return up && !mute(from) && !deaf(to);
  }

  /** Delivers a frame that a node's radio received, if its link is up. */
  public void onRadioFrame(VirtualNode node, Channel channel, NodeId writer, Bytes frame) {
    if (connected(node)) {
      swarm.addToTrace(node, channel, frame);
      node.receive(this, channel, writer, false, frame);
    }
  }

  /** Notifies a node that its link's share of the channel has changed. */
  public void onPaceChanged(VirtualNode node) {
    node.links().onPaceChanged(this);
  }

  /** Announces that a node's connection broke, whether true or not. */
  public void publishWill(VirtualNode node, long session) {
    if (publishesWills) {
      HealthDocument offline =
          HealthDocument.of(
              Optional.empty(), node.links().connectedWallMillis(this), HealthState.OFFLINE);
      boolean retain = !http && !node.linksWithoutDocuments.contains(name);
      health.publish(new Payload(node.id(), Optional.of(offline), session, retain));
    }
  }

  void count(Channel channel, Bytes frame) {
    boolean beacon =
        channel == Channel.FEED
            && swarm
                .decode(frame)
                .fold(read -> read.message() instanceof Message.Beacon, reason -> false);
    frames.merge(beacon ? Channel.PULSE : channel, 1L, Long::sum);
    bytes += frame.size();
  }

  /** Whether the transport can carry one more frame soon enough. */
  boolean hasCapacityFor(Bytes frame) {
    return bytesPerSecond == 0
        || freeAtMillis - swarm.nowMillis() + frame.size() * 1_000L / bytesPerSecond
            <= QUEUE_MILLIS_MAX;
  }

  /** How long the transport is busy with waiting frames. */
  long busyMillis() {
    return Math.max(0, freeAtMillis - swarm.nowMillis());
  }

  /**
   * Holds the newest payload of a node's topic until {@link #takeDeferred} or a disconnect. Returns
   * whether it replaced an earlier one.
   */
  boolean defer(VirtualNode sender, Topic topic, Bytes frame) {
    return deferredFrames.computeIfAbsent(sender, node -> new TreeMap<>()).put(topic, frame)
        != null;
  }

  /** Removes and returns the waiting payload. */
  Optional<Bytes> takeDeferred(VirtualNode sender, Topic topic) {
    return Optional.ofNullable(deferredFrames.get(sender)).map(topics -> topics.remove(topic));
  }

  /**
   * Returns the milliseconds until this frame is transmitted, on a transport that sends one frame
   * at a time.
   */
  long airMillis(Bytes frame) {
    if (bytesPerSecond == 0) {
      return 0;
    }
    freeAtMillis =
        Math.max(freeAtMillis, swarm.nowMillis()) + frame.size() * 1_000L / bytesPerSecond;
    return freeAtMillis - swarm.nowMillis();
  }

  /** Handles a frame that has reached the broker. */
  void publish(VirtualNode sender, Channel channel, int slot, Bytes frame) {
    if (channel.retained() && limits.retained()) {
      retained.put(new Topic(channel, sender.id(), slot), new RetainedFrame(frame, true));
    }
    for (VirtualNode node : connected()) {
      if (!node.equals(sender)
          && node.links().passesTailFilters(this, channel, sender.id(), slot)) {
        swarm.deliver(node, this, channel, sender.id(), false, frame);
      }
    }
    bridges.forEach(bridge -> bridge.forward(this, sender.id(), channel, slot, frame));
  }

  /**
   * Handles a frame from another broker or any other writer. Clients cannot tell the difference,
   * except that a link drops frames, other than beacons, with the client's own name.
   */
  public void publishExternal(NodeId writer, Channel channel, int slot, Bytes frame) {
    if (frame.size() > limits.frameBytesMax()) {
      return;
    }
    if (channel.retained() && limits.retained()) {
      retained.put(new Topic(channel, writer, slot), new RetainedFrame(frame, false));
    }
    for (VirtualNode node : connected()) {
      boolean echo = node.id().equals(writer) && channel != Channel.BEACON;
      if (!echo && node.links().passesTailFilters(this, channel, writer, slot)) {
        swarm.deliver(node, this, channel, writer, false, frame);
      }
    }
  }

  /** Handles a frame from a bridge and forwards it over the other bridges. */
  void onBridgedFrame(VirtualBridge source, NodeId writer, Channel channel, int slot, Bytes frame) {
    publishExternal(writer, channel, slot, frame);
    for (VirtualBridge bridge : bridges) {
      if (bridge != source) {
        bridge.forward(this, writer, channel, slot, frame);
      }
    }
  }

  /** Whether a node is connected to this broker, or to one behind bridges that are up. */
  public boolean isReachedBy(VirtualNode node) {
    return isReachedBy(node, null);
  }

  private boolean isReachedBy(VirtualNode node, VirtualBridge excluded) {
    return connected(node)
        || bridges.stream()
            .filter(bridge -> bridge != excluded && bridge.isUp())
            .anyMatch(bridge -> bridge.opposite(this).isReachedBy(node, bridge));
  }

  /** Returns whether a path of bridges leads to the given cell without using {@code excluded}. */
  boolean leadsTo(VirtualCell target, VirtualBridge excluded) {
    for (VirtualBridge bridge : bridges) {
      VirtualCell next = bridge.opposite(this);
      if (bridge != excluded && (next == target || next.leadsTo(target, bridge))) {
        return true;
      }
    }
    return false;
  }
}
