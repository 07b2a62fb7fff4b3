package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Sealing;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import java.util.Optional;

/** Supplies a running node's keys for sealed parcels. */
final class NodeSealingKeys implements Sealing.Keys {
  private final AgentNode node;
  private volatile Optional<Ed25519Signer> authority = Optional.empty();

  NodeSealingKeys(AgentNode node) {
    this.node = node;
  }

  @Override
  public Ed25519Signer own() {
    return node.identity().signer();
  }

  @Override
  public Bytes authorityPublicKey() {
    return node.identity().swarm().authorityPublicKey().orElseThrow();
  }

  @Override
  public Optional<Ed25519Signer> authority() {
    try {
      if (authority.isEmpty() && node.authority().hasKey()) {
        authority = Optional.of(node.authority().signer());
      }
    } catch (AgentException | KeyException e) {
      // Commands that need the authority key report this error.
    }
    return authority;
  }
}
