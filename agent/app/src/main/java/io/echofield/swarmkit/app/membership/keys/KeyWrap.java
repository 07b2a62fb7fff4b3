package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.Hkdf;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.X25519Keys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;

/**
 * A swarm key encrypted for one member, whose Ed25519 key serves as X25519 key.
 *
 * <p>Format: a new X25519 public key (32 bytes), then the swarm key under AES-256-GCM (32 bytes and
 * a tag of 16). The AES key is derived with HKDF-SHA256 (RFC 5869) from the shared secret, and
 * bound to the swarm, the key's version and both public keys. Each AES key encrypts one message
 * only, so that the nonce is zero. Stateless and thread-safe.
 */
public final class KeyWrap {
  /** Length of a wrapped key. */
  public static final int BYTES = X25519Keys.KEY_BYTES + SwarmCredentials.KEY_BYTES + 16;

  private static final String DOMAIN = "echofield key wrap v1";

  private static final int AES_KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;

  private KeyWrap() {}

  /**
   * Encrypts a swarm key.
   *
   * @param member the member's Ed25519 public key
   * @param random a {@link java.security.SecureRandom} outside tests
   * @throws KeyException if the member's public key is invalid
   */
  static Bytes wrap(
      SwarmId swarm, int version, Bytes swarmKey, Bytes member, RandomGenerator random)
      throws KeyException {
    if (swarmKey.size() != SwarmCredentials.KEY_BYTES) {
      throw new IllegalArgumentException(
          "a swarm key must have " + SwarmCredentials.KEY_BYTES + " bytes");
    }
    Bytes secret = Secrets.random(random, X25519Keys.KEY_BYTES);
    Bytes sender = X25519Keys.publicOf(secret);
    try {
      Bytes shared = X25519Keys.agree(secret, X25519Keys.ofEd25519(member));
      Bytes key = derive(shared, swarm, version, sender, member);
      return sender.concat(cipher(Cipher.ENCRYPT_MODE, key, swarmKey).orElseThrow());
    } catch (InvalidKeyException e) {
      throw new KeyException("cannot encrypt a key for " + member.hex(), e);
    }
  }

  /**
   * Decrypts a swarm key; empty if it was encrypted for another member, swarm or version, or was
   * modified.
   */
  static Optional<Bytes> unwrap(SwarmId swarm, int version, Bytes wrapped, Ed25519Signer member) {
    if (wrapped.size() != BYTES) {
      return Optional.empty();
    }
    Bytes sender = wrapped.slice(0, X25519Keys.KEY_BYTES);
    try {
      Bytes shared = X25519Keys.agree(X25519Keys.secretOfSeed(member.seed()), sender);
      Bytes key = derive(shared, swarm, version, sender, member.publicKey());
      Bytes sealed = wrapped.slice(X25519Keys.KEY_BYTES, BYTES);
      return cipher(Cipher.DECRYPT_MODE, key, sealed);
    } catch (InvalidKeyException e) {
      return Optional.empty(); // The key was not wrapped for this node.
    }
  }

  private static Optional<Bytes> cipher(int mode, Bytes key, Bytes content) {
    return Secrets.aesGcm(mode, key, Bytes.copyOf(new byte[NONCE_BYTES]), Bytes.EMPTY, content);
  }

  /** HKDF with the swarm id as salt. */
  private static Bytes derive(
      Bytes shared, SwarmId swarm, int version, Bytes sender, Bytes member) {
    byte[] domain = DOMAIN.getBytes(StandardCharsets.US_ASCII);
    ByteBuffer info =
        ByteBuffer.allocate(domain.length + 1 + Integer.BYTES + 2 * X25519Keys.KEY_BYTES)
            .put(domain)
            .put((byte) 0)
            .putInt(version)
            .put(sender.toArray())
            .put(member.toArray());
    return Hkdf.expand(
        Hkdf.extract(swarm.bytes(), shared), Bytes.adopt(info.array()), AES_KEY_BYTES);
  }
}
