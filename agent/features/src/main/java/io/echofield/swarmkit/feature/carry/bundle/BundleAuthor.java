package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.wire.BundleKey;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The identity, swarm and key with which a node writes bundle files.
 *
 * @param name the node name to store in the files; may be empty
 * @param key returns the key for the next file; empty if the swarm does not encrypt
 */
public record BundleAuthor(
    Signer signer, SwarmId swarm, String name, Supplier<Optional<BundleKey>> key) {

  SwarmHash hash() {
    return new SwarmHash(swarm);
  }
}
