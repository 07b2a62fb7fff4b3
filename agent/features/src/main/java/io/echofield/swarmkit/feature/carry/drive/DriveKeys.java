package io.echofield.swarmkit.feature.carry.drive;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.Optional;

/**
 * The frame keys for parcels on drives, also in a swarm that does not encrypt its ledger. Must not
 * be called on the driver thread.
 */
public interface DriveKeys {
  Bytes newest();

  /** Returns the frame key with this ID, of any age. */
  Optional<Bytes> find(Bytes keyId);
}
