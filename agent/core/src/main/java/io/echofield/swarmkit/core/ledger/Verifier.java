package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.List;

/**
 * Verifies Ed25519 signatures; malformed input fails verification. Thread-safe; has no side
 * effects.
 */
public interface Verifier {
  boolean verify(Bytes publicKey, Bytes message, Bytes signature);

  /** Returns the key ID of a public key. */
  Author author(Bytes publicKey);

  /**
   * Hints at the verifications that will be requested next, in order. Does not affect any result.
   */
  default void preverify(List<SignatureCheck> checks) {}

  /** The arguments of one upcoming signature verification. */
  record SignatureCheck(Bytes publicKey, Bytes message, Bytes signature) {}
}
