package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Helpers for generating random secrets and for AES-GCM encryption. */
public final class Secrets {
  private static final int TAG_BITS = 128;

  private Secrets() {}

  public static Bytes random(RandomGenerator random, int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return Bytes.copyOf(bytes);
  }

  /**
   * Encrypts or decrypts with AES-GCM; returns empty if authentication fails.
   *
   * @param mode {@link Cipher#ENCRYPT_MODE} or {@link Cipher#DECRYPT_MODE}
   * @param associatedData data that is authenticated but not encrypted
   */
  static Optional<Bytes> aesGcm(
      int mode, Bytes key, Bytes nonce, Bytes associatedData, Bytes input) {
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(
          mode,
          new SecretKeySpec(key.toArray(), "AES"),
          new GCMParameterSpec(TAG_BITS, nonce.toArray()));
      cipher.updateAAD(associatedData.toArray());
      return Optional.of(Bytes.copyOf(cipher.doFinal(input.toArray())));
    } catch (AEADBadTagException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("unexpected AES-GCM failure", e);
    }
  }
}
