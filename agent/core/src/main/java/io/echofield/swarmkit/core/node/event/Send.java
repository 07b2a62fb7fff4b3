package io.echofield.swarmkit.core.node.event;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.core.sync.TailFilter;
import java.util.List;
import java.util.Optional;

/** A message for a link, to be sent when the outcome's writes are durable. */
public sealed interface Send {
  LinkName link();

  /** A frame. */
  record OfFrame(LinkName link, Channel channel, int slot, Bytes frame) implements Send {}

  /** What a metered link is to receive from now on; after it came up, only the feed. */
  record OfListening(LinkName link, Listening listening) implements Send {}

  /** Which tails a link that is not metered is to receive from now on. */
  record OfTailFilters(LinkName link, List<TailFilter> filters) implements Send {}

  /** The health document of another node that only this one can publish there. */
  record OfFarNode(LinkName link, RelayedNode node) implements Send {}

  /** Deletes the health document that a gateway published for another node. */
  record OfClearedHealth(LinkName link, NodeId node) implements Send {}

  /** This node's health document; without a report the node goes offline. */
  record OfHealth(LinkName link, long session, Optional<HealthReport> report) implements Send {}
}
