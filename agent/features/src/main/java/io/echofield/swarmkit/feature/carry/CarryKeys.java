package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.feature.carry.drive.DriveKeys;
import io.echofield.swarmkit.wire.BundleKey;
import java.util.Optional;

/** Provides the swarm's keys for bundle files. Must not be called on the driver thread. */
public interface CarryKeys extends DriveKeys {
  /** Returns the key for a new file; empty if the swarm does not encrypt. */
  Optional<BundleKey> currentKey();

  /** Whether the swarm uses encryption. Cheap to call. */
  boolean isEncryptionEnabled();

  /** Called when a member's encrypted file was read: this node encrypts from then on. */
  void onEncryptedFileRead();
}
