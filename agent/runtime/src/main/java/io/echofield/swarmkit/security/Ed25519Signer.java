package io.echofield.swarmkit.security;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Signer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.random.RandomGenerator;

/**
 * An Ed25519 key of this machine, implemented by the JDK.
 *
 * <p>The same message always gets the same signature. Thread-safe. Never prints its secret.
 */
public final class Ed25519Signer implements Signer {
  /** Length of the seed, the secret from which the key is computed. */
  public static final int SEED_BYTES = Ed25519Keys.SEED_BYTES;

  private final Bytes seed;
  private final PrivateKey privateKey;
  private final Bytes publicKey;
  private final Author author;

  private Ed25519Signer(Bytes seed) {
    KeyPair pair = Ed25519Keys.pairOf(seed);
    this.seed = seed;
    this.privateKey = pair.getPrivate();
    this.publicKey = Ed25519Keys.rawBytes(pair.getPublic());
    this.author = Ed25519Verifier.keyId(publicKey);
  }

  /**
   * Returns the key of a seed (RFC 8032 section 5.1.5: the private key).
   *
   * @throws IllegalArgumentException if the seed does not have {@value #SEED_BYTES} bytes
   */
  public static Ed25519Signer ofSeed(Bytes seed) {
    return new Ed25519Signer(seed);
  }

  /**
   * Creates a key. The random source must be a {@link java.security.SecureRandom} if the key is to
   * be secret.
   */
  public static Ed25519Signer generate(RandomGenerator random) {
    byte[] seed = new byte[SEED_BYTES];
    random.nextBytes(seed);
    return new Ed25519Signer(Bytes.copyOf(seed));
  }

  /** Returns the secret seed. Use it only to write the key file. */
  public Bytes seed() {
    return seed;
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
    try {
      Signature signature = Signature.getInstance(Ed25519Keys.ALGORITHM);
      signature.initSign(privateKey);
      signature.update(message.toArray());
      return Bytes.copyOf(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK refused its own key", e);
    }
  }

  @Override
  public String toString() {
    return "key " + author;
  }
}
