package io.echofield.swarmkit.core.sync;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;

/**
 * The next hop for sending a frame to a member over one link.
 *
 * @param next the member itself or, if this node cannot send to it, the node whose feed it reads
 */
public record Hop(LinkName link, Channel channel, Author next, int frameBytesMax, Cost cost) {
  /** The cost of a frame to its sender or receiver, cheapest first. */
  public enum Cost {
    NONE,
    /** The line is slow. */
    TIME,
    MONEY,
    AIRTIME
  }
}
