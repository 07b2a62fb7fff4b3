package io.echofield.swarmkit.feature.encryption;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.List;
import java.util.function.Consumer;

/**
 * Port: the swarm's encryption, as this node knows it. Any thread but the node's, except {@link
 * #isOn}.
 */
public interface EncryptionSwitch {
  boolean isOn();

  /** Whether this node has the authority's key. */
  boolean isHere();

  /**
   * Refuses a node that may not change the roster.
   *
   * @throws CallRefusal with the next step
   */
  void requireAuthority();

  /**
   * Switches it on for good. {@code check}: runs on the node's thread just before, and may throw.
   */
  void switchOn(Consumer<SwarmNode> check);

  /** Returns the readable documents that this node puts on a link, a phrase for each kind. */
  List<String> documents(LinkName link);
}
