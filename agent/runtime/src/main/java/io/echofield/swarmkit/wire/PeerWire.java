package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.wire.v1.StoredPeer;

/** Encodes a node's record about itself for a carrier, as the store encodes that of a peer. */
public final class PeerWire {
  private PeerWire() {}

  public static Bytes encode(Peer peer) {
    return Bytes.copyOf(StateWire.toProto(peer).toByteArray());
  }

  public static Decoded<Peer> decode(Bytes bytes) {
    return InvalidBytes.decode(
        "carried report malformed",
        () -> StateWire.fromProto(StoredPeer.parseFrom(bytes.toArray())));
  }
}
