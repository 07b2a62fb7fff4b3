package io.echofield.swarmkit.security;

import static io.echofield.swarmkit.security.CurveField.PRIME;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Hashes;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import javax.crypto.KeyAgreement;

/**
 * X25519 (RFC 7748) with raw keys, and the conversion from Ed25519 keys.
 *
 * <p>All keys have 32 bytes, little-endian. Stateless.
 */
public final class X25519Keys {
  public static final int KEY_BYTES = 32;

  /** The base point: RFC 7748 section 4.1. */
  private static final Bytes BASE = toLittleEndian(BigInteger.valueOf(9));

  private static final String ALGORITHM = "X25519";

  private X25519Keys() {}

  /**
   * Returns the X25519 key of an Ed25519 public key: u = (1 + y) / (1 - y), RFC 7748 section 4.1.
   *
   * @throws InvalidKeyException if the key cannot be converted
   */
  public static Bytes ofEd25519(Bytes publicKey) throws InvalidKeyException {
    if (publicKey.size() != KEY_BYTES) {
      throw new InvalidKeyException("a public key must have " + KEY_BYTES + " bytes");
    }
    BigInteger y = fromLittleEndian(publicKey); // drops the sign bit of x
    if (y.compareTo(PRIME) >= 0 || y.equals(BigInteger.ONE)) {
      throw new InvalidKeyException("this public key gives no shared secret");
    }
    BigInteger inverse = BigInteger.ONE.subtract(y).modInverse(PRIME);
    return toLittleEndian(BigInteger.ONE.add(y).multiply(inverse).mod(PRIME));
  }

  /**
   * Returns the secret for {@link #ofEd25519}, computed from the seed as in RFC 8032 section 5.1.5.
   */
  public static Bytes secretOfSeed(Bytes seed) {
    byte[] hashed = Hashes.digest("SHA-512").digest(seed.toArray());
    hashed[0] &= (byte) 0xf8;
    hashed[KEY_BYTES - 1] &= 0x7f;
    hashed[KEY_BYTES - 1] |= 0x40;
    return Bytes.copyOf(hashed, 0, KEY_BYTES);
  }

  public static Bytes publicOf(Bytes secret) {
    try {
      return agree(secret, BASE);
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("cannot derive the public key", e);
    }
  }

  /**
   * Returns the shared secret of both sides.
   *
   * @throws InvalidKeyException if the other side's key is one of the few points that give no
   *     secret
   */
  public static Bytes agree(Bytes secret, Bytes publicKey) throws InvalidKeyException {
    try {
      KeyFactory keys = KeyFactory.getInstance(ALGORITHM);
      PrivateKey own =
          keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, secret.toArray()));
      PublicKey other =
          keys.generatePublic(
              new XECPublicKeySpec(NamedParameterSpec.X25519, fromLittleEndian(publicKey)));
      KeyAgreement agreement = KeyAgreement.getInstance(ALGORITHM);
      agreement.init(own);
      agreement.doPhase(other, true);
      return Bytes.copyOf(agreement.generateSecret());
    } catch (InvalidKeyException e) {
      throw e;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK does not support X25519", e);
    }
  }

  /** Decodes a little-endian number, ignoring the highest bit (RFC 7748 section 5). */
  private static BigInteger fromLittleEndian(Bytes little) {
    return CurvePoint.littleEndian(little.toArray()).clearBit(Byte.SIZE * little.size() - 1);
  }

  private static Bytes toLittleEndian(BigInteger number) {
    byte[] big = number.toByteArray();
    byte[] little = new byte[KEY_BYTES];
    for (int i = 0; i < Math.min(big.length, KEY_BYTES); i++) {
      little[i] = big[big.length - 1 - i];
    }
    return Bytes.copyOf(little);
  }
}
