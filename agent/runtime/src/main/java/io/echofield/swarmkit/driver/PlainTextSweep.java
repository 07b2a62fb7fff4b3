package io.echofield.swarmkit.driver;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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
  private record ChannelSlot(Channel channel, int slot) {}

  private final Link link;
  private final NodeId self;

  @GuardedBy("this")
  private final Set<ChannelSlot> encryptedSlots = new HashSet<>();

  @GuardedBy("this")
  private boolean plainTextRemains;

  PlainTextSweep(Link link, NodeId self) {
    this.link = link;
    this.self = self;
  }

  /** Records an outgoing frame. Call before offering it to the link. */
  synchronized void onSend(Outgoing frame) {
    if (FrameCipher.isEncrypted(frame.payload())) {
      encryptedSlots.add(new ChannelSlot(frame.channel(), frame.slot()));
    } else {
      plainTextRemains = true;
    }
    sweep();
  }

  /** Checks whether a received frame is retained plaintext from this node. */
  void onReceive(Incoming frame) {
    if (frame.retained()
        && frame.channel().retained()
        && frame.writer().equals(Optional.of(self))
        && !FrameCipher.isEncrypted(frame.payload())) {
      synchronized (this) {
        plainTextRemains = true;
        sweep();
      }
    }
  }

  @GuardedBy("this")
  private void sweep() {
    if (!plainTextRemains || encryptedSlots.isEmpty()) {
      return;
    }
    plainTextRemains = false;
    link.erase(Channel.DELTA, 0);
    for (Channel channel : List.of(Channel.TAIL, Channel.HEAD)) {
      for (int slot = 0; slot < channel.slots(); slot++) {
        if (!encryptedSlots.contains(new ChannelSlot(channel, slot))) {
          link.erase(channel, slot);
        }
      }
    }
  }
}
