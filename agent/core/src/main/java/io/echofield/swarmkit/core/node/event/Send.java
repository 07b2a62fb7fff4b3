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

  /** Sends a frame on a channel. */
  record OfFrame(LinkName link, Channel channel, int slot, Bytes frame) implements Send {}

  /** Sets what a metered link subscribes to. After coming up, it receives only the feed. */
  record OfListening(LinkName link, Listening listening) implements Send {}

  /** Sets which retained tails an unmetered link subscribes to. */
  record OfTailFilters(LinkName link, List<TailFilter> filters) implements Send {}

  /** Publishes the health document of a node for which this node is the gateway. */
  record OfRelayedNode(LinkName link, RelayedNode node) implements Send {}

  /** Deletes the health document that a gateway published for another node. */
  record OfClearedHealth(LinkName link, NodeId node) implements Send {}

  /** Publishes this node's health document. An empty report marks the node as offline. */
  record OfHealth(LinkName link, long session, Optional<HealthReport> report) implements Send {}
}
