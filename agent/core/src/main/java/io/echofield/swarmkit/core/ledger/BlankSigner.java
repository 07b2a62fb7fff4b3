package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;

/**
 * A signer whose signatures are all zeros. It gives an entry its full size without the cost of
 * signing.
 */
public record BlankSigner(Author author, Bytes publicKey) implements Signer {
  /** Creates a signer whose public key is all zeros too. */
  public BlankSigner(Author author) {
    this(author, Bytes.copyOf(new byte[32]));
  }

  @Override
  public Bytes sign(Bytes message) {
    return Bytes.copyOf(new byte[64]);
  }
}
