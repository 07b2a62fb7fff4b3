package io.echofield.swarmkit.tools.sim.air;

import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A Meshtastic radio of the role CLIENT. It listens before it sends, and relays each new packet
 * unless another radio does so first. It also does this while its node is stopped, but not while
 * the node's link is cut.
 */
final class Radio {
  private static final long HOUR_MILLIS = 3_600_000;

  /** Maximum number of queued packets. Further ones are dropped. */
  private static final int QUEUE_PACKETS_MAX = 16;

  /** A contention window has 2^3 to 2^8 slots. */
  private static final int WINDOW_BITS_MIN = 3;

  private static final int WINDOW_BITS_MAX = 8;

  /** Size of the packet that stands in for the radio's telemetry, name and position. */
  private static final int TELEMETRY_BYTES = 40;

  private static final long TELEMETRY_MILLIS = 1_800_000;
  private static final double TELEMETRY_BUSY_PERCENT = 25;

  /** Number of recent packets that the radio remembers to detect duplicates. */
  private static final int SEEN_MAX = 256;

  private final Mesh mesh;
  private final VirtualSwarm swarm;
  private final VirtualNode node;

  private final Deque<Packet> queue = new ArrayDeque<>();
  private final Set<Long> seenPackets = BoundedMap.recentSet(SEEN_MAX);
  private final BusyTime transmitTime = new BusyTime(HOUR_MILLIS);
  private boolean waiting;

  Radio(Mesh mesh, VirtualNode node) {
    this.mesh = mesh;
    this.swarm = mesh.swarm();
    this.node = node;
  }

  VirtualNode node() {
    return node;
  }

  /** Starts the radio's timers at random offsets, so that radios are not synchronised. */
  void start() {
    swarm.schedule(swarm.random().nextLong(Mesh.MINUTE_MILLIS), this::report);
    swarm.schedule(swarm.random().nextLong(TELEMETRY_MILLIS), this::telemetry);
  }

  private void report() {
    swarm.schedule(Mesh.MINUTE_MILLIS, this::report);
    mesh.link(node).ifPresent(link -> link.onUtilisationReport(mesh.busyPercent(), sentPercent()));
  }

  private void telemetry() {
    swarm.schedule(TELEMETRY_MILLIS, this::telemetry);
    if (isOn() && mesh.busyPercent() < TELEMETRY_BUSY_PERCENT) {
      send(mesh.packet(TELEMETRY_BYTES, Optional.empty()));
    }
  }

  private boolean isOn() {
    return !node.isCut(mesh.cell());
  }

  /** Notes that a transmission of this radio ends now. */
  void recordTransmission(long fromMillis) {
    transmitTime.add(fromMillis, swarm.nowMillis());
  }

  /** Returns the part of the last hour in which this radio was sending, 0 to 100. */
  double sentPercent() {
    return transmitTime.percent(swarm.nowMillis());
  }

  /** Queues a packet; returns false if the duty cycle forbids it. */
  boolean send(Packet packet) {
    seenPackets.add(packet.number());
    if (!mesh.dutyCycleAllows(sentPercent())) {
      return false;
    }
    if (queue.size() < QUEUE_PACKETS_MAX) {
      queue.addLast(packet);
      contend(0);
    }
    return true;
  }

  void receive(Packet packet) {
    if (!isOn()) {
      return;
    }
    if (seenPackets.contains(packet.number())) {
      queue.removeIf(own -> own.number() == packet.number());
      return;
    }
    seenPackets.add(packet.number());
    if (packet.hops() > 0) {
      send(packet.relayed());
    }
    packet
        .frame()
        .ifPresent(frame ->
            mesh.cell().onRadioFrame(node, frame.channel(), frame.writer(), frame.bytes()));
  }

  /** Tries to send the first packet some random slots after this delay. */
  private void contend(long delayMillis) {
    if (!waiting && !queue.isEmpty()) {
      waiting = true;
      swarm.schedule(delayMillis + slots(queue.getFirst()) * mesh.slotMillis(), this::attempt);
    }
  }

  /**
   * Returns a random backoff in slots. For the radio's own packets the window grows with the
   * channel load. For relays it grows with the signal strength (random here) and starts after the
   * routers' slots.
   */
  private long slots(Packet packet) {
    if (packet.isRelay()) {
      int bits = swarm.random().nextInt(WINDOW_BITS_MIN + 2, WINDOW_BITS_MAX + 1);
      return 2L * WINDOW_BITS_MAX + swarm.random().nextInt(1 << bits);
    }
    int more = (int) (mesh.busyPercent() * (WINDOW_BITS_MAX - WINDOW_BITS_MIN) / 100);
    return swarm.random().nextInt(1 << (WINDOW_BITS_MIN + more));
  }

  private void attempt() {
    waiting = false;
    if (!isOn()) {
      queue.clear();
    }
    OptionalLong busyUntil = mesh.busyUntil(this);
    if (busyUntil.isEmpty() && !queue.isEmpty()) {
      mesh.transmit(this, queue.removeFirst());
    }
    contend(Math.max(1, busyUntil.orElse(0) - swarm.nowMillis()));
  }
}
