package io.echofield.swarmkit.core.sync;

/** The subscription mode of a metered link, on which incoming traffic is billed too. */
public enum Listening {
  /** Only {@link Channel#FEED}, which has everything that this node needs. */
  FEED,
  /** The feed and the peers' retained tails, which supply new entries if no node sends a feed. */
  TAILS,
  /** All channels, as on an unmetered link. Used while the node catches up without a feed. */
  ALL
}
