package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.Verifier;

/**
 * The keys of all nodes in a virtual swarm, and the verifier of their signatures. Not thread-safe.
 */
public interface KeyRing {
  /** Returns the key of this name, the same in every run. */
  Signer key(String name);

  Verifier verifier();
}
