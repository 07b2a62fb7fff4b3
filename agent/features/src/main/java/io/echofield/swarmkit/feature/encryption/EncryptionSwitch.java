package io.echofield.swarmkit.feature.encryption;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads and enables the swarm's encryption. Only {@link #isOn} may be called on the driver thread.
 */
public interface EncryptionSwitch {
  boolean isOn();

  /** Whether this node has the authority's key. */
  boolean hasAuthorityKey();

  /**
   * Checks that this node may change the roster.
   *
   * @throws CallRefusal if it may not, with advice for the user
   */
  void requireAuthority();

  /**
   * Enables encryption permanently. {@code check} runs on the driver thread just before, and may
   * throw.
   */
  void switchOn(Consumer<SwarmNode> check);

  /**
   * Describes the unencrypted documents that this node publishes on a link, one phrase per kind.
   */
  List<String> plaintextDocuments(LinkName link);
}
