package io.echofield.swarmkit.core.node.event;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.NodeId;
import java.util.Optional;

/**
 * What a gateway publishes on a link about a node that is not reachable there.
 *
 * @param wallMillis the time of the node's newest report, by its own clock, in milliseconds since
 *     1970
 * @param session the node's session; 0 if unknown
 * @param report the node's health; empty if it is offline
 * @param version the node's software version; may be empty
 */
public record RelayedNode(
    NodeId node, long wallMillis, long session, Optional<HealthReport> report, String version) {

  /** Returns the document as readers see it if this gateway writes it. */
  public HealthDocument toDocument(NodeId gateway) {
    return HealthDocument.of(
        Optional.of(gateway),
        wallMillis,
        report.map(HealthReport::state).orElse(HealthState.OFFLINE));
  }
}
