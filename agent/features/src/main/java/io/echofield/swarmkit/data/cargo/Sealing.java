package io.echofield.swarmkit.data.cargo;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.security.Ed25519Signer;
import java.util.Optional;

/** The keys with which a member opens sealed parcels (Y-32). */
public enum Sealing {
  /** It runs release 0.3.0, or has not said yet. */
  NONE,
  OWN_KEY,
  OWN_AND_AUTHORITY_KEY;

  /** What members have signed about themselves. Must not be called on the driver thread. */
  public interface Declared {
    Sealing by(Author member);
  }

  /** The keys of this node in a closed swarm. Thread-safe. */
  public interface Keys {
    Ed25519Signer own();

    Bytes authorityPublicKey();

    /** Returns the authority key if this node has it. May read the disk. */
    Optional<Ed25519Signer> authority();
  }
}
