package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;

/**
 * The author of a file, and its swarm.
 *
 * @param name of the node, stored in its files; empty: none
 */
public record BundleAuthor(Signer signer, SwarmId swarm, String name) {
  /** Creates an author that does not store its name. */
  public BundleAuthor(Signer signer, SwarmId swarm) {
    this(signer, swarm, "");
  }

  BundleAuthor named(NodeId node) {
    return new BundleAuthor(signer, swarm, node.text());
  }

  SwarmHash hash() {
    return new SwarmHash(swarm);
  }
}
