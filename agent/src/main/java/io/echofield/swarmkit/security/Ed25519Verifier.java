package io.echofield.swarmkit.security;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.Verifier;
import java.security.GeneralSecurityException;
import java.security.Signature;

/**
 * Checks Ed25519 signatures with the JDK's implementation. All nodes use the same one:
 * implementations differ on edge cases, and a node that accepts what another rejects would split
 * the ledger.
 *
 * <p>No state; any thread. About half a millisecond per signature on one core.
 */
public final class Ed25519Verifier implements Verifier {
  @Override
  public boolean verify(Bytes publicKey, Bytes message, Bytes signature) {
    if (signature.size() != Ed25519Keys.SIGNATURE_BYTES) {
      return false;
    }
    try {
      Signature check = Signature.getInstance(Ed25519Keys.ALGORITHM);
      check.initVerify(Ed25519Keys.publicKey(publicKey));
      check.update(message.toArray());
      return check.verify(signature.toArray());
    } catch (GeneralSecurityException e) {
      // Not a key, point of the curve or signature: bad data from a peer, so the signature is
      // invalid.
      return false;
    }
  }

  @Override
  public Author author(Bytes publicKey) {
    return keyId(publicKey);
  }

  public static Author keyId(Bytes publicKey) {
    byte[] digest = SwarmHash.sha256().digest(publicKey.toArray());
    return new Author(Bytes.copyOf(digest, 0, Author.BYTES));
  }
}
