package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.app.membership.keys.KeyChain;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.feature.carry.CarryKeys;
import io.echofield.swarmkit.wire.BundleKey;
import java.util.Optional;

/**
 * Supplies a running node's keys for exported and imported bundles. They are recomputed only when
 * the roster grows.
 */
final class NodeCarryKeys implements CarryKeys {
  private final AgentNode node;

  // Confined to the driver thread.
  private int rosterRevision = -1;
  private Optional<KeyChain> chain = Optional.empty();

  NodeCarryKeys(AgentNode node) {
    this.node = node;
  }

  @Override
  public Optional<BundleKey> currentKey() {
    return isEncryptionEnabled() ? Optional.of(BundleKey.of(chain().newest())) : Optional.empty();
  }

  @Override
  public boolean isEncryptionEnabled() {
    return node.identity().keys().get().encrypted();
  }

  @Override
  public Optional<Bytes> find(Bytes keyId) {
    return chain().find(keyId);
  }

  @Override
  public void onEncryptedFileRead() {
    node.identity().keys().enableEncryption();
  }

  @Override
  public Bytes newest() {
    return chain().newest();
  }

  private KeyChain chain() {
    return new NodeClient(node.driver())
        .query(core -> {
          if (core.roster().revision() != rosterRevision) {
            rosterRevision = core.roster().revision();
            chain = Optional.of(node.identity().keyChain(core.roster()));
          }
          return chain.orElseThrow();
        });
  }
}
