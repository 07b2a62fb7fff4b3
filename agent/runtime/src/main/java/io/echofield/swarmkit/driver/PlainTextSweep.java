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
 * Erases what a node left on one link in plain text, once it encrypts (F-22). It needs no record on
 * disk: a later process finds its own plain beacon there. Any thread.
 */
final class PlainTextSweep {
  private record Place(Channel channel, int slot) {}

  private final Link link;
  private final NodeId self;

  // guarded by this
  private final Set<Place> encrypted = new HashSet<>();
  private boolean plainLeft;

  PlainTextSweep(Link link, NodeId self) {
    this.link = link;
    this.self = self;
  }

  /** Notes a frame before the link gets it. */
  synchronized void sending(Outgoing frame) {
    if (FrameCipher.isEncrypted(frame.payload())) {
      encrypted.add(new Place(frame.channel(), frame.slot()));
    } else {
      plainLeft = true;
    }
    sweep();
  }

  /** Notes what the link received. */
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
