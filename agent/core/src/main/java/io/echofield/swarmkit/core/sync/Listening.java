package io.echofield.swarmkit.core.sync;

/** What a metered link receives, because received messages cost money too. */
public enum Listening {
  /** Only {@link Channel#FEED}, which has everything that this node needs. */
  FEED,
  /** The feed and the peers' retained tails, which supply new entries if no node sends a feed. */
  TAILS,
  /** Everything, as on any other link: while the node catches up without a feed. */
  ALL
}
