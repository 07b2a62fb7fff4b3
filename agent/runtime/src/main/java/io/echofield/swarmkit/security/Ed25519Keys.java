package io.echofield.swarmkit.security;

import io.echofield.swarmkit.core.id.Bytes;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.util.Arrays;

/**
 * Converts between raw Ed25519 keys (RFC 8032) and the JDK's key objects.
 *
 * <p>Public keys and seeds have 32 bytes. Stateless.
 */
public final class Ed25519Keys {
  public static final int PUBLIC_KEY_BYTES = 32;
  static final int SEED_BYTES = 32;
  static final int SIGNATURE_BYTES = 64;
  static final String ALGORITHM = "Ed25519";

  /** The bytes before the raw key in an X.509 SubjectPublicKeyInfo: RFC 8410 section 4. */
  private static final Bytes X509_PREFIX = Bytes.ofHex("302a300506032b6570032100");

  private Ed25519Keys() {}

  static Bytes rawBytes(PublicKey key) {
    byte[] encoded = key.getEncoded();
    return Bytes.copyOf(encoded, X509_PREFIX.size(), encoded.length);
  }

  /**
   * Derives a key pair from a seed.
   *
   * <p>The JDK cannot compute a public key from a seed directly, but its generator takes the seed
   * from its random source. Each call checks that it did, and Ed25519Test checks the result against
   * RFC 8032.
   */
  static KeyPair pairOf(Bytes seed) {
    if (seed.size() != SEED_BYTES) {
      throw new IllegalArgumentException(
          "seed must have " + SEED_BYTES + " bytes but had " + seed.size());
    }
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
      generator.initialize(NamedParameterSpec.ED25519, new FixedSeedRandom(seed));
      KeyPair pair = generator.generateKeyPair();
      byte[] used = ((EdECPrivateKey) pair.getPrivate()).getBytes().orElseThrow();
      if (!Arrays.equals(used, seed.toArray())) {
        throw new IllegalStateException(
            "this JDK's Ed25519 generator does not use the seed it is given");
      }
      return pair;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK does not support Ed25519", e);
    }
  }

  /** A random source that returns one seed, once. */
  private static final class FixedSeedRandom extends SecureRandom {
    private static final long serialVersionUID = 1L;
    private final transient Bytes seed;

    FixedSeedRandom(Bytes seed) {
      this.seed = seed;
    }

    @Override
    public void nextBytes(byte[] bytes) {
      if (bytes.length != seed.size()) {
        throw new IllegalStateException("asked for " + bytes.length + " random bytes, not a seed");
      }
      seed.copyTo(bytes, 0);
    }
  }
}
