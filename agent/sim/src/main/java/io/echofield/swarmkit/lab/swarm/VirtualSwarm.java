package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.wire.FrameKeys;
import io.echofield.swarmkit.wire.FrameWire;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.LongUnaryOperator;

/**
 * Runs real nodes in one thread and in virtual time, on links with configurable faults.
 *
 * <p>The seed determines everything that happens: equal seeds and equal calls give equal {@link
 * #trace}s.
 */
public final class VirtualSwarm {
  /** 2026-09-21T14:13:20Z, the start of virtual time. */
  public static final long WALL_START_MILLIS = 1_790_000_000_000L;

  /** The limits of a LAN broker that retains messages. */
  public static final LinkLimits LAN = new LinkLimits(LinkLimits.LAN_FRAME_BYTES, true, 262_144);

  /** Queueing delay above which retained frames are held outside the transport's queue. */
  private static final long DEFER_THRESHOLD_MILLIS = 5_000;

  private static final Bytes FRAME_KEY = Bytes.copyOf(new byte[32]);

  // Set at construction.
  private final VirtualSettings settings;
  private final SwarmParts parts;
  private final SplittableRandom random;
  private final FrameMemory frameCache;
  // Topology and configuration of the swarm
  private final List<VirtualCell> cells = new ArrayList<>();
  private final List<VirtualBridge> bridges = new ArrayList<>();
  private final List<VirtualNode> nodes = new ArrayList<>();
  private final List<SwarmWatcher> watchers = new ArrayList<>();
  private final List<Signer> guests = new ArrayList<>();
  private List<Entry> roster = List.of();
  private Tamper tamper = Tamper.NONE;
  private boolean acceptsRelayedNodes = true;
  private FrameKeys frameKeys = FrameKeys.of(FRAME_KEY);
  // Event queue, trace and virtual time
  private final PriorityQueue<ScheduledEvent> eventQueue = new PriorityQueue<>();
  private final MessageDigest trace = SwarmHash.sha256();
  private final ByteBuffer traceBuffer = ByteBuffer.allocate(2 * Long.BYTES);
  private long nowMillis;
  private long scheduledEventCount;

  /** A scheduled event. Events with the same time run in the order in which they were scheduled. */
  private record ScheduledEvent(long atMillis, long number, Runnable action)
      implements Comparable<ScheduledEvent> {
    @Override
    public int compareTo(ScheduledEvent other) {
      int byTime = Long.compare(atMillis, other.atMillis);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  public VirtualSwarm(VirtualSettings settings) {
    this.settings = settings;
    this.parts = new SwarmParts(settings.keys(), "sixteen bytes id");
    this.random = new SplittableRandom(settings.seed());
    this.frameCache = new FrameMemory(frames(parts.authority().author()));
  }

  /** Creates a swarm with a roster and toy keys; nodes created by {@link #node} are its members. */
  public static VirtualSwarm closed(long seed) {
    return new VirtualSwarm(VirtualSettings.withToyKeys(seed, false));
  }

  public static VirtualSwarm open(long seed) {
    return new VirtualSwarm(VirtualSettings.withToyKeys(seed, true));
  }

  /** Creates and starts nodes node-0, node-1 ... on one cell that retains messages. */
  public static VirtualSwarm ofOneCell(long seed, int nodes) {
    VirtualSwarm swarm = closed(seed);
    VirtualCell cell = swarm.cell("lan");
    for (int i = 0; i < nodes; i++) {
      swarm.node(cell);
    }
    swarm.startAll();
    return swarm;
  }

  public VirtualCell cell(String name) {
    return cell(name, LAN);
  }

  public VirtualCell cell(String name, LinkLimits limits) {
    VirtualCell cell = new VirtualCell(this, new LinkName(name), limits);
    cells.add(cell);
    return cell;
  }

  /**
   * Joins two cells by a bridge that forwards everything; it is up immediately.
   *
   * @throws IllegalArgumentException if the cells are already bridged, since frames would loop for
   *     ever
   */
  public VirtualBridge bridge(VirtualCell one, VirtualCell other) {
    if (one == other || one.leadsTo(other, null)) {
      throw new IllegalArgumentException("these two cells are already bridged");
    }
    VirtualBridge bridge = new VirtualBridge(one, other);
    bridges.add(bridge);
    bridge.heal();
    return bridge;
  }

  /** Creates a node with links to these cells; does not start it. */
  public VirtualNode node(VirtualCell... onCells) {
    return node("node-" + nodes.size(), onCells);
  }

  /** Creates a node with this name and its key; does not start it. */
  public VirtualNode node(String name, VirtualCell... onCells) {
    VirtualNode node = new VirtualNode(this, nodes.size(), new NodeId(name), List.of(onCells));
    nodes.add(node);
    return node;
  }

  /**
   * Creates a node on a copy of another's data folder; does not start it. The original must be
   * stopped.
   */
  public VirtualNode copyOf(VirtualNode original, VirtualCell... onCells) {
    VirtualNode copy = new VirtualNode(this, nodes.size(), original.id(), List.of(onCells));
    copy.copyFrom(original);
    copy.version = original.version;
    nodes.add(copy);
    return copy;
  }

  /** Starts all nodes with a roster of all of them. */
  public void startAll() {
    nodes.forEach(VirtualNode::start);
  }

  public VirtualCell cell(int index) {
    return cells.get(index);
  }

  public List<VirtualCell> cells() {
    return cells;
  }

  public List<VirtualBridge> bridges() {
    return bridges;
  }

  public VirtualNode node(int index) {
    return nodes.get(index);
  }

  public List<VirtualNode> nodes() {
    return nodes;
  }

  public VirtualSettings settings() {
    return settings;
  }

  public SwarmParts parts() {
    return parts;
  }

  /** Adds a watcher for all later events. */
  public void watch(SwarmWatcher watcher) {
    watchers.add(watcher);
  }

  List<SwarmWatcher> watchers() {
    return watchers;
  }

  /** Injects faults into all processes that start from now on. */
  public void tamper(Tamper faults) {
    tamper = faults;
  }

  Tamper tamper() {
    return tamper;
  }

  /** Adds a roster member that has no simulated node. Must be called before the first start. */
  void admit(Signer guest) {
    guests.add(guest);
  }

  /** Returns all nodes and guests, each author once. */
  public List<Signer> members() {
    List<Signer> members = new ArrayList<>();
    for (VirtualNode node : nodes) {
      if (members.stream().noneMatch(member -> member.author().equals(node.author()))) {
        members.add(node.keys());
      }
    }
    members.addAll(guests);
    return members;
  }

  /**
   * Returns the roster of version 1 for new stores; it has all members at the time of the first
   * call.
   */
  public List<Entry> roster() {
    if (roster.isEmpty()) {
      Map<Author, NodeId> names = new TreeMap<>();
      guests.forEach(guest -> names.put(guest.author(), new NodeId("n" + guest.author())));
      nodes.forEach(node -> names.put(node.author(), node.id()));
      roster = parts.roster(1, members(), 1, member -> names.get(member.author()));
    }
    return roster;
  }

  /** Returns a codec that creates frames with any sender, as anyone with the swarm key can. */
  public FrameWire frames(Author sender) {
    return new FrameWire(parts.hash(), () -> frameKeys, sender, parts.codec());
  }

  /** Makes all nodes encrypt their frames from now on, and refuse plain ones. */
  public void encrypt() {
    frameKeys = frameKeys.withEncryption();
  }

  /** Decodes a frame; caches recent results. */
  public Decoded<Frame> decode(Bytes frame) {
    Decoded<Frame> decoded = frameCache.decode(frame);
    return acceptsRelayedNodes ? decoded : DecodingBy.withoutFarNodes(decoded);
  }

  /** Makes all nodes ignore gateway reports about nodes in other cells. */
  public void ignoreFarNodes() {
    acceptsRelayedNodes = false;
  }

  public boolean isOpen() {
    return settings.open();
  }

  public SplittableRandom random() {
    return random;
  }

  public long nowMillis() {
    return nowMillis;
  }

  /** Returns the number of events scheduled so far: deliveries, timers and job completions. */
  public long scheduledEventCount() {
    return scheduledEventCount;
  }

  /** Runs the simulation for this much virtual time. */
  public void run(long millis) {
    long end = nowMillis + millis;
    while (!eventQueue.isEmpty() && eventQueue.peek().atMillis() <= end) {
      step();
    }
    nowMillis = end;
  }

  /**
   * Advances time without running events, which then run late. Used to skip months of inactivity.
   */
  public void skipTime(long millis) {
    nowMillis += millis;
  }

  /**
   * Lets time pass until a condition holds; returns the milliseconds it took, or -1 if it did not
   * hold in time.
   */
  public long runUntil(BooleanSupplier condition, long millisMax) {
    long start = nowMillis;
    while (!condition.getAsBoolean()) {
      if (eventQueue.isEmpty() || eventQueue.peek().atMillis() > start + millisMax) {
        return -1;
      }
      step();
    }
    return nowMillis - start;
  }

  /** Whether all running nodes have equal ledgers, logs and head signatures. */
  public boolean converged() {
    VirtualNode first = null;
    for (VirtualNode node : nodes) {
      if (node.isRunning() && first == null) {
        first = node;
      } else if (node.isRunning() && !LedgerComparison.equal(node, first)) {
        return false;
      }
    }
    return true;
  }

  /** Hash over all frames delivered so far, with their times. */
  public String trace() {
    try {
      return Bytes.copyOf(((MessageDigest) trace.clone()).digest()).hex();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("cannot clone the SHA-256 digest", e);
    }
  }

  /** Schedules an action after a delay in virtual time. */
  public void schedule(long delayMillis, Runnable action) {
    eventQueue.add(new ScheduledEvent(nowMillis + delayMillis, scheduledEventCount++, action));
  }

  /** Transmits a frame that a node hands to a link. */
  void send(VirtualNode sender, VirtualCell cell, Channel channel, int slot, Bytes frame) {
    watchers.forEach(watcher -> watcher.onSend(sender, cell, channel, slot, frame));
    if (frame.size() > cell.limits().frameBytesMax()) {
      if (!watchers.isEmpty()) {
        return;
      }
      throw new IllegalStateException(
          "a frame of " + frame.size() + " bytes is too large for " + cell.name());
    }
    if (cell.air.isPresent() && cell.air.get().offer(sender, channel, frame)) {
      cell.count(channel, frame);
    } else if (channel.retained()
        && cell.limits().retained()
        && cell.busyMillis() > DEFER_THRESHOLD_MILLIS) {
      deferRetained(sender, cell, new VirtualCell.Topic(channel, sender.id(), slot), frame);
    } else if (cell.air.isEmpty() && cell.hasCapacityFor(frame)) {
      transmit(sender, cell, channel, slot, frame);
    } else {
      cell.count(channel, frame);
      cell.refusedFrames++;
      schedule(0, () -> sender.links().onFrameRefused(cell));
    }
  }

  /**
   * Keeps only the newest retained payload of each topic until the transport has time for it, like
   * real links.
   */
  private void deferRetained(
      VirtualNode sender, VirtualCell cell, VirtualCell.Topic topic, Bytes frame) {
    if (!cell.defer(sender, topic, frame)) {
      schedule(
          cell.busyMillis(),
          () ->
              cell.takeDeferred(sender, topic)
                  .ifPresent(
                      newest -> transmit(sender, cell, topic.channel(), topic.slot(), newest)));
    }
  }

  private void transmit(
      VirtualNode sender, VirtualCell cell, Channel channel, int slot, Bytes frame) {
    cell.count(channel, frame);
    long process = sender.startsAndStops();
    scheduleArrivals(
        cell.quality,
        cell.airMillis(frame) + upstreamMillis(sender, cell, frame),
        at -> channel.retained() ? cell.orderedArrivalMillis(sender, at) : at,
        () -> {
          if (sender.startsAndStops() == process && cell.connected(sender) && !cell.mute(sender)) {
            cell.publish(sender, channel, slot, frame);
          }
        });
  }

  /** Puts a frame on its sender's slow line, if it has one; returns its transmission time. */
  private long upstreamMillis(VirtualNode sender, VirtualCell cell, Bytes frame) {
    VirtualLine line = sender.slowLines.get(cell);
    if (line == null) {
      return 0;
    }
    IntConsumer queue =
        bytes -> {
          if (line.queue(bytes)) {
            schedule(0, () -> cell.onPaceChanged(sender));
          }
        };
    queue.accept(frame.size());
    long millis = line.upstream.transmit(frame.size(), nowMillis);
    schedule(
        millis,
        () ->
            schedule(
                line.downstream.acknowledgementMillis(nowMillis),
                () -> queue.accept(-frame.size())));
    return millis;
  }

  /** Delivers a frame from the broker to a node. */
  void deliver(
      VirtualNode receiver,
      VirtualCell cell,
      Channel channel,
      NodeId writer,
      boolean retained,
      Bytes frame) {
    long process = receiver.startsAndStops();
    BooleanSupplier subscribed =
        () -> writer.equals(receiver.id()) || receiver.links().isSubscribed(cell, channel);
    VirtualLine line = receiver.slowLines.get(cell);
    if (line != null && !subscribed.getAsBoolean()) {
      return;
    }
    scheduleArrivals(
        cell.quality,
        line == null ? 0 : line.downstream.transmit(frame.size(), nowMillis),
        LongUnaryOperator.identity(),
        () -> {
          if (receiver.startsAndStops() == process
              && cell.connected(receiver)
              && !cell.deaf(receiver)
              && (line != null || subscribed.getAsBoolean())) {
            addToTrace(receiver, channel, frame);
            receiver.receive(cell, channel, writer, retained, frame);
          }
        });
  }

  private void scheduleArrivals(
      LinkQuality quality, long airMillis, LongUnaryOperator order, Runnable arrival) {
    int copies = random.nextDouble() < quality.loss() ? 0 : 1;
    copies += random.nextDouble() < quality.duplicate() ? 1 : 0;
    for (int i = 0; i < copies; i++) {
      long delay = random.nextLong(quality.delayMinMillis(), quality.delayMaxMillis() + 1);
      schedule(order.applyAsLong(nowMillis + airMillis + delay) - nowMillis, arrival);
    }
  }

  void addToTrace(VirtualNode receiver, Channel channel, Bytes frame) {
    if (!settings.savesMemory()) {
      traceBuffer.clear();
      traceBuffer.putLong(nowMillis);
      traceBuffer.putShort((short) receiver.number());
      traceBuffer.putShort((short) channel.name().hashCode());
      traceBuffer.putInt(frame.hashCode());
      trace.update(traceBuffer.array());
    }
  }

  private void step() {
    ScheduledEvent next = eventQueue.remove();
    nowMillis = Math.max(nowMillis, next.atMillis());
    next.action().run();
  }
}
