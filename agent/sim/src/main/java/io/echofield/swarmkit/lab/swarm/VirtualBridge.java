package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.lab.swarm.VirtualHealthTopics.Payload;
import java.util.List;

/**
 * Simulates a transparent bridge between two brokers. Each broker forwards all messages, and
 * republishes all its retained messages on the other when the bridge comes up.
 *
 * <p>Source: the behaviour of two bridged mosquitto brokers; after a partition their retained
 * values end swapped.
 */
public final class VirtualBridge {
  private final VirtualCell one;
  private final VirtualCell other;
  private boolean up;

  VirtualBridge(VirtualCell one, VirtualCell other) {
    this.one = one;
    this.other = other;
    one.addBridge(this);
    other.addBridge(this);
  }

  public boolean isUp() {
    return up;
  }

  public void cut() {
    up = false;
  }

  /** Brings the bridge up; each side's retained data is published on the other at once. */
  public void heal() {
    if (!up) {
      up = true;
      VirtualCell.exchange(one, other);
      List<Payload> ofOther = other.health.retained();
      one.health.retained().forEach(payload -> other.health.onBridgedPayload(this, payload));
      ofOther.forEach(payload -> one.health.onBridgedPayload(this, payload));
    }
  }

  /** Returns the cell at the other end. */
  VirtualCell opposite(VirtualCell from) {
    return from == one ? other : one;
  }

  /** Forwards a frame that a client published on one side, or that another bridge brought. */
  void forward(VirtualCell from, NodeId writer, Channel channel, int slot, Bytes frame) {
    if (up) {
      (from == one ? other : one).onBridgedFrame(this, writer, channel, slot, frame);
    }
  }
}
