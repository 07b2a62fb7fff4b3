package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.wire.BundleKey;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The author of a file, and its swarm.
 *
 * @param name of the node, stored in its files; empty: none
 * @param key returns the key for the next file; empty if the swarm does not encrypt
 */
public record BundleAuthor(
    Signer signer, SwarmId swarm, String name, Supplier<Optional<BundleKey>> key) {

  SwarmHash hash() {
    return new SwarmHash(swarm);
  }
}
