package io.echofield.swarmkit.tools.sim.air;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.VirtualAir;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.link.meshtastic.AirtimeThrottle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One Meshtastic channel on which every radio is in range of every other. Packets that overlap are
 * lost to all, so a radio that sends also hears nothing. Not thread-safe.
 */
public final class Mesh implements VirtualAir {
  static final long MINUTE_MILLIS = 60_000;

  /** Time that a radio needs to switch to sending, after it has listened for 2.5 symbols. */
  private static final double TURNAROUND_MILLIS = 7.6;

  private static final double LISTEN_SYMBOLS = 2.5;

  private record Transmission(Radio sender, Packet packet, long fromMillis, long toMillis) {}

  // Set at construction.
  private final VirtualSwarm swarm;
  private final VirtualCell cell;
  private final AirtimeThrottle throttle;

  // Mutable state.
  private final SortedMap<VirtualNode, Radio> radios = new TreeMap<>();
  private final SortedMap<VirtualNode, RadioLink> links = new TreeMap<>();
  private final List<Transmission> onAir = new ArrayList<>();
  private boolean collision;
  private long packets;

  // Channel statistics.
  private final BusyTime busy = new BusyTime(MINUTE_MILLIS);
  private double minutePercentMax;
  private double hourPercentMax;
  private long overDutyCycle;

  /** Creates a channel; {@code throttle} is the initial throttle of each link. */
  public Mesh(VirtualSwarm swarm, VirtualCell cell, AirtimeThrottle throttle) {
    this.swarm = swarm;
    this.cell = cell;
    this.throttle = throttle;
  }

  @Override
  public void connect(VirtualNode node) {
    disconnect(node);
    if (!radios.containsKey(node)) {
      radios.put(node, new Radio(this, node));
      radios.get(node).start();
    }
    links.put(node, new RadioLink(this, radios.get(node), throttle));
  }

  @Override
  public void disconnect(VirtualNode node) {
    Optional.ofNullable(links.remove(node)).ifPresent(link -> link.close());
  }

  @Override
  public LinkLimits limits(VirtualNode node) {
    return link(node).map(RadioLink::limits).orElse(cell.limits());
  }

  @Override
  public boolean offer(VirtualNode node, Channel channel, Bytes frame) {
    return link(node)
        .map(link -> link.offer(new Packet.Frame(node.id(), channel, frame)))
        .orElse(false);
  }

  /** Returns the channel utilisation since the start. */
  public AirUse utilisation() {
    double mean = 100.0 * busy.totalMillis() / Math.max(1, swarm.nowMillis());
    return new AirUse(mean, minutePercentMax, hourPercentMax, overDutyCycle);
  }

  VirtualSwarm swarm() {
    return swarm;
  }

  VirtualCell cell() {
    return cell;
  }

  Optional<RadioLink> link(VirtualNode node) {
    return Optional.ofNullable(links.get(node));
  }

  Packet packet(int bytes, Optional<Packet.Frame> frame) {
    return new Packet(++packets, Packet.HOP_LIMIT, bytes, frame);
  }

  /** Returns how long a radio needs to notice that another one has begun to send. */
  long slotMillis() {
    double symbolMillis =
        1e3 * (1 << throttle.modem().spreadFactor()) / throttle.modem().bandwidthHz();
    return (long) (LISTEN_SYMBOLS * symbolMillis + TURNAROUND_MILLIS);
  }

  /** Returns the busy part of the last minute, 0 to 100. */
  double busyPercent() {
    return busy.percent(swarm.nowMillis());
  }

  /**
   * Whether the duty cycle lets a radio send that has used this percentage of the last hour. Counts
   * each refusal.
   */
  boolean dutyCycleAllows(double sentPercent) {
    boolean admitted = sentPercent <= throttle.dutyPercent();
    overDutyCycle += admitted ? 0 : 1;
    return admitted;
  }

  /** Returns until when a radio that listens now finds the channel busy; empty if it is free. */
  OptionalLong busyUntil(Radio listener) {
    long noticed = swarm.nowMillis() - slotMillis();
    return onAir.stream()
        .filter(other -> other.sender() == listener || other.fromMillis() <= noticed)
        .mapToLong(Transmission::toMillis)
        .max();
  }

  void transmit(Radio sender, Packet packet) {
    long millis = throttle.modem().micros(packet.bytes()) / 1_000;
    Transmission transmission =
        new Transmission(sender, packet, swarm.nowMillis(), swarm.nowMillis() + millis);
    collision = !onAir.isEmpty();
    onAir.add(transmission);
    swarm.schedule(millis, () -> end(transmission));
  }

  private void end(Transmission ended) {
    onAir.remove(ended);
    Radio sender = ended.sender();
    busy.add(ended.fromMillis(), swarm.nowMillis());
    sender.recordTransmission(ended.fromMillis());
    minutePercentMax = Math.max(minutePercentMax, busyPercent());
    hourPercentMax = Math.max(hourPercentMax, sender.sentPercent());
    for (Radio radio : radios.values()) {
      if (!collision
          && radio != sender
          && cell.canDeliver(sender.node(), radio.node())
          && swarm.random().nextDouble() >= cell.quality.loss()) {
        radio.receive(ended.packet());
      }
    }
  }
}
