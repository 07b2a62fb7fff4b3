package io.echofield.swarmkit.security;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.Verifier;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks Ed25519 signatures, with the same result as the JDK for every input, and several times as
 * fast.
 *
 * <p>Implementations differ on edge cases, and a node that accepts what another rejects would split
 * the ledger. The rule of all releases is the JDK's: the key and R are the one encoding of points
 * of the curve, S is below the order L, and R = S·B - k·A with k reduced modulo L, without the
 * cofactor. Bouncy Castle and batch verification multiply by the cofactor, so they must not be
 * used. {@code Ed25519AgreementTest} holds this class to the JDK.
 *
 * <p>Any thread.
 */
public final class Ed25519Verifier implements Verifier {
  /** Keys whose tables are kept; the least recently used one is dropped and computed again. */
  static final int TABLES_MAX = 256;

  private static final BigInteger ORDER =
      BigInteger.ONE.shiftLeft(252).add(new BigInteger("27742317777372353535851937790883648493"));
  private static final PointTable BASE =
      new PointTable(CurvePoint.decode(Bytes.ofHex("58" + "66".repeat(31))).orElseThrow());

  // guarded by itself; in the order of use
  private static final Map<Bytes, PointTable> TABLES = new LinkedHashMap<>(16, 0.75f, true);

  @Override
  public boolean verify(Bytes publicKey, Bytes message, Bytes signature) {
    if (signature.size() != Ed25519Keys.SIGNATURE_BYTES
        || publicKey.size() != Ed25519Keys.PUBLIC_KEY_BYTES) {
      return false;
    }
    Bytes r = signature.slice(0, CurvePoint.BYTES);
    BigInteger s =
        CurvePoint.littleEndian(signature.slice(CurvePoint.BYTES, signature.size()).toArray());
    return s.compareTo(ORDER) < 0
        && table(publicKey)
            .filter(key -> BASE.timesMinus(s, key, challenge(r, publicKey, message)).isEncodedAs(r))
            .isPresent();
  }

  private static BigInteger challenge(Bytes r, Bytes publicKey, Bytes message) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-512");
      r.into(digest);
      publicKey.into(digest);
      message.into(digest);
      return CurvePoint.littleEndian(digest.digest()).mod(ORDER);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-512 is part of every JDK", e);
    }
  }

  /** Returns the table of a key; empty if the key is no point of the curve. */
  private Optional<PointTable> table(Bytes publicKey) {
    synchronized (TABLES) {
      PointTable table =
          TABLES.computeIfAbsent(
              publicKey, key -> CurvePoint.decode(key).map(PointTable::new).orElse(null));
      if (TABLES.size() > TABLES_MAX) {
        TABLES.remove(TABLES.keySet().iterator().next());
      }
      return Optional.ofNullable(table);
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
