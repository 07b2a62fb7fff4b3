package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.wire.FrameCipher;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Erases the plaintext frames that a node left on a link, once the node starts to encrypt (F-22).
 * Needs no state on disk: after a restart, the node finds its own plaintext beacon on the link.
 * Thread-safe.
 */
final class PlainTextSweep {
  private record Place(Channel channel, int slot) {}

  private final Link link;
  private final NodeId self;

  // Guarded by this.
  private final Set<Place> encrypted = new HashSet<>();
  private boolean plainLeft;

  PlainTextSweep(Link link, NodeId self) {
    this.link = link;
    this.self = self;
  }

  /** Records an outgoing frame. Call before offering it to the link. */
  synchronized void sending(Outgoing frame) {
    if (FrameCipher.isEncrypted(frame.payload())) {
      encrypted.add(new Place(frame.channel(), frame.slot()));
    } else {
      plainLeft = true;
    }
    sweep();
  }

  /** Checks whether a received frame is retained plaintext from this node. */
  void received(Incoming frame) {
    if (frame.retained()
        && frame.channel().retained()
        && frame.writer().equals(Optional.of(self))
        && !FrameCipher.isEncrypted(frame.payload())) {
      synchronized (this) {
        plainLeft = true;
        sweep();
      }
    }
  }

  private void sweep() {
    if (!plainLeft || encrypted.isEmpty()) {
      return;
    }
    plainLeft = false;
    link.erase(Channel.DELTA, 0);
    for (Channel channel : List.of(Channel.TAIL, Channel.HEAD)) {
      for (int slot = 0; slot < channel.slots(); slot++) {
        if (!encrypted.contains(new Place(channel, slot))) {
          link.erase(channel, slot);
        }
      }
    }
  }
}
