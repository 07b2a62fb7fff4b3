package io.echofield.swarmkit.core.sync;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;

/**
 * How a frame reaches a member on one link.
 *
 * @param next the member itself or, if this node cannot send to it, the node whose feed it reads
 */
public record Hop(LinkName link, Channel channel, Author next, int frameBytesMax, Cost cost) {
  /** What the frame costs either side; the cheapest comes first. */
  public enum Cost {
    NONE,
    /** The line is slow. */
    TIME,
    MONEY,
    AIRTIME
  }
}
