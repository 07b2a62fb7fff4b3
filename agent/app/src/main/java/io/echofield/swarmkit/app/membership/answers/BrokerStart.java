package io.echofield.swarmkit.app.membership.answers;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.Optional;

/**
 * The result of starting the node's own broker. Both fields are empty if the node has no broker.
 */
public record BrokerStart(Optional<Endpoint> broker, Optional<String> brokerProblem)
    implements Inlined {
  public static final BrokerStart NONE = new BrokerStart(Optional.empty(), Optional.empty());

  /** The broker's address. It has a port only if it accepts other machines. */
  public record Endpoint(String address, Optional<Integer> port) {}

  public static BrokerStart failed(String problem) {
    return new BrokerStart(Optional.empty(), Optional.of(problem));
  }
}
