package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;

/** Signs messages with this node's Ed25519 key. Deterministic and thread-safe. */
public interface Signer {
  Author author();

  /** Returns the 32-byte public key. */
  Bytes publicKey();

  /** Returns the 64-byte signature over exactly the given bytes. */
  Bytes sign(Bytes message);
}
