package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.wire.BundleKey;
import java.util.Optional;

/** Port: the swarm's keys for carried files. Any thread but the node's. */
public interface CarryKeys {
  /** Returns the key for a new file; empty if the swarm does not encrypt. */
  Optional<BundleKey> forWriting();

  /** Whether the swarm encrypts. Costs nothing. */
  boolean encrypts();

  /** Returns the frame key with this ID, of any age. */
  Optional<Bytes> find(Bytes keyId);

  /** Called when a member's encrypted file was read: this node encrypts from then on. */
  void encryptedRead();
}
