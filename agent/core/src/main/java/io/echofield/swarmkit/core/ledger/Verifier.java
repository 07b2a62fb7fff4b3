package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.List;

/** Port: verifies Ed25519 signatures. Pure, any thread; malformed input is not valid. */
public interface Verifier {
  boolean verify(Bytes publicKey, Bytes message, Bytes signature);

  /** Returns the key ID of a public key. */
  Author author(Bytes publicKey);

  /** Announces checks that will be requested next, in their order. It changes no result. */
  default void expect(List<Expected> checks) {}

  /** The arguments of one check. */
  record Expected(Bytes publicKey, Bytes message, Bytes signature) {}
}
