package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.node.event.RelayedNode;
import java.util.Optional;

/** Port: renders a node's health as JSON for operators and standard tools. Any thread. */
public interface HealthText {
  /** Returns a node's document; without a report that of a node which goes offline. */
  Bytes render(long session, Optional<HealthReport> report);

  /** Returns the document that a gateway publishes about a far node; empty if it publishes none. */
  default Bytes renderFar(RelayedNode far) {
    return Bytes.EMPTY;
  }
}
