package io.echofield.swarmkit.security;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Hashes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.Verifier;
import java.math.BigInteger;
import java.security.MessageDigest;

/**
 * Checks Ed25519 signatures, with the same result as the JDK for every key of 32 and signature of
 * 64 bytes, and ten to twenty times as fast. Other lengths are refused.
 *
 * <p>Implementations differ on edge cases, and a node that accepts what another rejects would split
 * the ledger. The rule of all releases is the JDK's: the key and R are canonical encodings of
 * points of the curve, S is below the order L, and R = S·B - k·A with k reduced modulo L, without
 * the cofactor. Bouncy Castle and batch verification multiply by the cofactor, so they must not be
 * used. {@code Ed25519AgreementTest} compares this class with the JDK.
 *
 * <p>Thread-safe.
 */
public final class Ed25519Verifier implements Verifier {
  private final PointTables tables;

  /** Creates a verifier that shares its tables with all others of this process. */
  public Ed25519Verifier() {
    this(PointTables.SHARED);
  }

  Ed25519Verifier(PointTables tables) {
    this.tables = tables;
  }

  @Override
  public boolean verify(Bytes publicKey, Bytes message, Bytes signature) {
    if (signature.size() != Ed25519Keys.SIGNATURE_BYTES
        || publicKey.size() != Ed25519Keys.PUBLIC_KEY_BYTES) {
      return false;
    }
    Bytes r = signature.slice(0, CurvePoint.BYTES);
    BigInteger s =
        CurvePoint.littleEndian(signature.slice(CurvePoint.BYTES, signature.size()).toArray());
    if (s.compareTo(CurvePoint.ORDER) >= 0) {
      return false;
    }
    PointTable base = tables.of(CurvePoint.BASE).orElseThrow();
    return tables
        .of(publicKey)
        .filter(key -> base.timesMinus(s, key, challenge(r, publicKey, message)).isEncodedAs(r))
        .isPresent();
  }

  private static BigInteger challenge(Bytes r, Bytes publicKey, Bytes message) {
    MessageDigest digest = Hashes.digest("SHA-512");
    r.into(digest);
    publicKey.into(digest);
    message.into(digest);
    return CurvePoint.littleEndian(digest.digest()).mod(CurvePoint.ORDER);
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
