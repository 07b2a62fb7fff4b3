package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.sync.AirShare;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks how much nodes may still send by radio: a full burst when a link comes up, and then
 * their share of the channel. Only the fragments of one entry may exceed it.
 */
final class RadioShares {
  private static final double MILLIS_PER_SECOND = 1_000;

  private record SenderKey(int node, LinkName link) {}

  /** The unused part of a share at a point in time, in the unit of {@link #cost}. */
  private record Budget(double remaining, long atMillis) {}

  private final Map<SenderKey, Budget> budgetBySender = new HashMap<>();
  private int entryBytesMax;

  void linkUp(VirtualNode node, LinkName link) {
    budgetBySender.remove(new SenderKey(node.number(), link));
  }

  /** Called for each entry that any node stores. */
  void recordEntrySize(Entry entry) {
    entryBytesMax = Math.max(entryBytesMax, entry.canonical().size());
  }

  /** Counts a frame sent by radio; returns whether the share allows it. */
  boolean tryConsume(VirtualNode node, VirtualCell cell, Bytes frame) {
    LinkLimits limits = cell.limits();
    SenderKey key = new SenderKey(node.number(), cell.name());
    long now = node.swarm().nowMillis();
    double burst =
        (double) cost(limits, limits.frameBytesMax())
            * limits.burstBytes()
            / limits.frameBytesMax();
    Budget before = budgetBySender.getOrDefault(key, new Budget(burst, now));
    // Use the highest rate; a radio's utilisation reports can only lower it.
    int rate = limits.air().map(AirShare::microsPerSecond).orElse(limits.bytesPerSecond());
    double refill = (now - before.atMillis()) * rate / MILLIS_PER_SECOND;
    double left = Math.min(burst, before.remaining() + refill) - cost(limits, frame.size());
    budgetBySender.put(key, new Budget(left, now));
    // A shorter frame costs more than a full-size one if the radio signs it.
    int surcharge = Math.max(0, cost(limits, frame.size()) - cost(limits, limits.frameBytesMax()));
    return left + surcharge >= -1 || left + surcharge >= -overdraftMax(node, limits, frame);
  }

  /**
   * Returns by how much the share may be exceeded after this frame: the further fragments of the
   * largest entry.
   */
  private long overdraftMax(VirtualNode node, LinkLimits limits, Bytes frame) {
    VirtualSwarm swarm = node.swarm();
    boolean fragment =
        swarm.decode(frame) instanceof Decoded.Accepted<Frame> good
            && good.value().message() instanceof Message.Frag;
    int room = limits.frameBytesMax() - swarm.frames(node.author()).fragOverheadBytes();
    return fragment ? (long) cost(limits, limits.frameBytesMax()) * (entryBytesMax / room) : 0;
  }

  /** Returns the bytes of a frame, or its microseconds on the air if the radio reports airtime. */
  private static int cost(LinkLimits limits, int bytes) {
    return limits.air().map(air -> air.cost().micros(bytes)).orElse(bytes);
  }
}
