package io.echofield.swarmkit.security;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.wire.BulkCrypto;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.util.Optional;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * A context of HPKE (RFC 9180) in its base mode, with DHKEM(X25519, HKDF-SHA256), HKDF-SHA256 and
 * ChaCha20-Poly1305. Java 25 has all these parts, but not their combination.
 *
 * <p>The caller numbers the messages, so that it can handle them in any order. It must never reveal
 * two different messages with one number. Thread-safe.
 */
public final class Hpke {
  /** How much longer a message is when it is sealed. */
  public static final int TAG_BYTES = 16;

  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;

  private static final Bytes VERSION = ascii("HPKE-v1");
  private static final Bytes KEM_SUITE = ascii("KEM").concat(Bytes.ofHex("0020"));
  private static final Bytes SUITE = ascii("HPKE").concat(Bytes.ofHex("002000010003"));
  private static final Bytes BASE_MODE = Bytes.ofHex("00");

  private static final Bytes NO_SALT = Bytes.EMPTY;

  private final Bytes encapsulatedKey;
  private final SecretKeySpec key;
  private final Bytes baseNonce;

  /** Sections 4.1 and 5.1. */
  private Hpke(Bytes agreed, Bytes encapsulatedKey, Bytes recipient, Bytes info) {
    this.encapsulatedKey = encapsulatedKey;
    Bytes shared =
        expand(
            KEM_SUITE,
            extract(KEM_SUITE, NO_SALT, "eae_prk", agreed),
            "shared_secret",
            encapsulatedKey.concat(recipient),
            KEY_BYTES);
    Bytes context =
        BASE_MODE
            .concat(extract(SUITE, NO_SALT, "psk_id_hash", Bytes.EMPTY))
            .concat(extract(SUITE, NO_SALT, "info_hash", info));
    Bytes secret = extract(SUITE, shared, "secret", Bytes.EMPTY);
    key = BulkCrypto.chaChaKey(expand(SUITE, secret, "key", context, KEY_BYTES));
    baseNonce = expand(SUITE, secret, "base_nonce", context, NONCE_BYTES);
  }

  /**
   * Returns the context of a sender.
   *
   * @param keyMaterial at least 32 secret bytes, from which the ephemeral key follows (7.1.3)
   * @param recipient an X25519 public key
   * @throws InvalidKeyException if that key gives no secret
   */
  public static Hpke ofSender(Bytes keyMaterial, Bytes recipient, Bytes info)
      throws InvalidKeyException {
    Bytes material = extract(KEM_SUITE, NO_SALT, "dkp_prk", keyMaterial);
    Bytes ephemeral = expand(KEM_SUITE, material, "sk", Bytes.EMPTY, X25519Keys.KEY_BYTES);
    return new Hpke(
        X25519Keys.agree(ephemeral, recipient), X25519Keys.publicOf(ephemeral), recipient, info);
  }

  /**
   * Returns the context of a recipient, who has this pair of X25519 keys.
   *
   * @throws InvalidKeyException if the encapsulated key gives no secret
   */
  public static Hpke ofRecipient(Bytes encapsulatedKey, Bytes secret, Bytes publicKey, Bytes info)
      throws InvalidKeyException {
    if (encapsulatedKey.size() != X25519Keys.KEY_BYTES) {
      throw new InvalidKeyException("a public key must have " + X25519Keys.KEY_BYTES + " bytes");
    }
    return new Hpke(X25519Keys.agree(secret, encapsulatedKey), encapsulatedKey, publicKey, info);
  }

  /** Returns what the recipient needs beside its own key: {@code enc} in the RFC. */
  public Bytes encapsulatedKey() {
    return encapsulatedKey;
  }

  public Bytes seal(long number, Bytes associatedData, Bytes message) {
    return apply(Cipher.ENCRYPT_MODE, number, associatedData, message).orElseThrow();
  }

  /** Returns a message; empty if it was changed, or has another number or context. */
  public Optional<Bytes> open(long number, Bytes associatedData, Bytes sealed) {
    return sealed.size() < TAG_BYTES
        ? Optional.empty()
        : apply(Cipher.DECRYPT_MODE, number, associatedData, sealed);
  }

  /** Section 5.2. */
  private Optional<Bytes> apply(int mode, long number, Bytes associatedData, Bytes input) {
    int at = NONCE_BYTES - Long.BYTES;
    ByteBuffer nonce = ByteBuffer.wrap(baseNonce.toArray());
    nonce.putLong(at, baseNonce.longAt(at) ^ number);
    try {
      Cipher cipher = BulkCrypto.chaCha(mode, key, nonce.array(), input.size());
      cipher.updateAAD(associatedData.toArray());
      byte[] output =
          new byte[input.size() + (mode == Cipher.ENCRYPT_MODE ? TAG_BYTES : -TAG_BYTES)];
      cipher.doFinal(input.lend(), 0, input.size(), output, 0);
      return Optional.of(Bytes.adopt(output));
    } catch (BadPaddingException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK does not support ChaCha20-Poly1305", e);
    }
  }

  /** {@code LabeledExtract} of section 4. */
  private static Bytes extract(Bytes suite, Bytes salt, String label, Bytes material) {
    return Hkdf.extract(salt, labelled(suite, label, material));
  }

  /** {@code LabeledExpand} of section 4. */
  private static Bytes expand(Bytes suite, Bytes key, String label, Bytes info, int length) {
    Bytes prefix = Bytes.adopt(ByteBuffer.allocate(Short.BYTES).putShort((short) length).array());
    return Hkdf.expand(key, prefix.concat(labelled(suite, label, info)), length);
  }

  private static Bytes labelled(Bytes suite, String label, Bytes input) {
    return VERSION.concat(suite).concat(ascii(label)).concat(input);
  }

  private static Bytes ascii(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.US_ASCII));
  }
}
