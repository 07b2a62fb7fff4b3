package io.echofield.swarmkit.link;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;

/**
 * A payload that the node wants to send.
 *
 * @param channel the channel on which to send the payload
 * @param slot 0 to {@link Channel#slots} - 1: a newer payload replaces the one in the same slot of
 *     a retained channel
 */
public record Outgoing(Channel channel, int slot, Bytes payload) {
  /** Whether the slot exists and the payload has at most {@code bytesMax} bytes. */
  public boolean fits(int bytesMax) {
    return slot >= 0 && slot < channel.slots() && payload.size() <= bytesMax;
  }
}
