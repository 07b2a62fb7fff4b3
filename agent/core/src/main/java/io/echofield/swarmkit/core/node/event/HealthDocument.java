package io.echofield.swarmkit.core.node.event;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.NodeId;
import java.util.Optional;

/**
 * The fields of a published health document that show whether it is out of date.
 *
 * @param via the gateway that published the document; empty for the node's own document or its MQTT
 *     last will
 * @param second its timestamp, in seconds since 1970
 */
public record HealthDocument(Optional<NodeId> via, long second, HealthState state) {

  public static HealthDocument of(Optional<NodeId> via, long wallMillis, HealthState state) {
    return new HealthDocument(via, Math.floorDiv(wallMillis, 1_000), state);
  }

  public boolean offline() {
    return state == HealthState.OFFLINE;
  }

  public boolean isVia(NodeId gateway) {
    return via.filter(gateway::equals).isPresent();
  }
}
