package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.security.BasePoint;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * Ed25519 signing (RFC 8032 section 5.1.6) with a table of multiples of the base point, about ten
 * times as fast as the JDK: a simulated schedule signs hundreds of times.
 *
 * <p>QuickEd25519Test shows that it returns the same bytes as the agent's signer. Its run time
 * depends on the secret, so it is for tests only. Immutable and thread-safe.
 */
final class QuickEd25519 implements Signer {
  private static final BigInteger ORDER =
      BigInteger.ONE.shiftLeft(252).add(new BigInteger("27742317777372353535851937790883648493"));
  private static final int SCALAR_BYTES = 32;

  private final BigInteger scalar;
  private final byte[] prefix;
  private final byte[] publicBytes;
  private final Bytes publicKey;
  private final Author author;

  private QuickEd25519(Bytes seed) {
    byte[] expanded = sha512().digest(seed.toArray());
    byte[] low = Arrays.copyOf(expanded, SCALAR_BYTES);
    low[0] &= (byte) 0xf8;
    low[31] &= (byte) 0x7f;
    low[31] |= (byte) 0x40;
    scalar = fromLittleEndian(low);
    prefix = Arrays.copyOfRange(expanded, SCALAR_BYTES, expanded.length);
    publicBytes = littleEndian(BasePoint.times(scalar));
    publicKey = Bytes.copyOf(publicBytes);
    author = new Author(Bytes.copyOf(SwarmHash.sha256().digest(publicBytes), 0, Author.BYTES));
  }

  /** Returns the key of a seed of 32 bytes. */
  static QuickEd25519 ofSeed(Bytes seed) {
    return new QuickEd25519(seed);
  }

  @Override
  public Author author() {
    return author;
  }

  @Override
  public Bytes publicKey() {
    return publicKey;
  }

  @Override
  public Bytes sign(Bytes message) {
    byte[] text = message.toArray();
    MessageDigest digest = sha512();
    digest.update(prefix);
    BigInteger nonce = fromLittleEndian(digest.digest(text)).mod(ORDER);
    byte[] point = littleEndian(BasePoint.times(nonce));
    digest.update(point);
    digest.update(publicBytes);
    BigInteger challenge = fromLittleEndian(digest.digest(text)).mod(ORDER);
    byte[] response = littleEndian(nonce.add(challenge.multiply(scalar)).mod(ORDER));
    return Bytes.copyOf(point).concat(Bytes.copyOf(response));
  }

  private static BigInteger fromLittleEndian(byte[] littleEndian) {
    byte[] bigEndian = new byte[littleEndian.length];
    for (int i = 0; i < bigEndian.length; i++) {
      bigEndian[i] = littleEndian[bigEndian.length - 1 - i];
    }
    return new BigInteger(1, bigEndian);
  }

  private static byte[] littleEndian(BigInteger number) {
    byte[] bigEndian = number.toByteArray();
    byte[] bytes = new byte[SCALAR_BYTES];
    for (int i = 0; i < SCALAR_BYTES && i < bigEndian.length; i++) {
      bytes[i] = bigEndian[bigEndian.length - 1 - i];
    }
    return bytes;
  }

  private static MessageDigest sha512() {
    try {
      return MessageDigest.getInstance("SHA-512");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("SHA-512 is not available", e);
    }
  }
}
