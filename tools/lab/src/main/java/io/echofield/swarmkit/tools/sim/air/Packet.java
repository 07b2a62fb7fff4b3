package io.echofield.swarmkit.tools.sim.air;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import java.util.Optional;

/**
 * A broadcast packet. Relayed copies keep its number.
 *
 * @param hops how often it may still be relayed
 * @param frame empty in a radio's own telemetry
 */
record Packet(long number, int hops, int bytes, Optional<Frame> frame) {
  /** A frame that a node passed to its link. */
  record Frame(NodeId writer, Channel channel, Bytes bytes) {}

  /** The default hop limit of the Meshtastic firmware. */
  static final int HOP_LIMIT = 3;

  boolean isRelay() {
    return hops < HOP_LIMIT;
  }

  Packet relayed() {
    return new Packet(number, hops - 1, bytes, frame);
  }
}
