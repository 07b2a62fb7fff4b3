package io.echofield.swarmkit.app.membership.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.security.KeyException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Base64;
import java.util.List;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts a recovery file with a passphrase (K-23): PBKDF2-HMAC-SHA256 (RFC 8018) and AES-256-GCM.
 * Earlier releases refuse the first line as being from another version.
 */
public final class EncryptedRecovery {
  /** The count that OWASP's Password Storage Cheat Sheet recommends for this function. */
  private static final int ITERATIONS = 600_000;

  /** A file with a higher count is refused, because it would keep the command busy for minutes. */
  private static final int ITERATIONS_MAX = 10_000_000;

  private static final int SALT_BYTES = 16;
  private static final int NONCE_BYTES = 12;
  private static final int KEY_BITS = 256;
  private static final int TAG_BITS = 128;

  private static final String KIND = "echofield-encrypted-recovery";
  private static final String COUNT = "iterations";
  private static final String SALT = "salt";
  private static final String NONCE = "nonce";
  private static final String CONTENT = "content";
  private static final Path SOURCE = Path.of("recovery file");

  private EncryptedRecovery() {}

  /** Returns whether the text of a recovery file needs a passphrase. */
  public static boolean isEncrypted(String file) {
    return file.startsWith(KIND + ":");
  }

  /** Returns the text of the encrypted file. Takes about a second of CPU time. */
  public static String encrypt(String plain, String passphrase) {
    return encrypt(plain, passphrase, ITERATIONS);
  }

  static String encrypt(String plain, String passphrase, int iterations) {
    SecureRandom random = new SecureRandom();
    Header header =
        new Header(
            iterations, Secrets.random(random, SALT_BYTES), Secrets.random(random, NONCE_BYTES));
    try {
      byte[] content =
          header.cipher(Cipher.ENCRYPT_MODE, passphrase).doFinal(plain.getBytes(UTF_8));
      return header.text()
          + "# This file needs its passphrase, and EchoField 0.4.0 or later:\n"
          + "#   echofield swarm recover FILE\n"
          + KeyText.line(CONTENT, Base64.getEncoder().encodeToString(content));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks PBKDF2 or AES-GCM", e);
    }
  }

  /**
   * Returns the text of the plain file.
   *
   * @throws KeyException if the passphrase is wrong, or the file is damaged
   */
  public static String decrypt(String file, String passphrase) throws KeyException {
    KeyText fields = KeyText.parse(SOURCE, file, KIND, List.of(COUNT, SALT, NONCE, CONTENT));
    try {
      int iterations = Integer.parseInt(fields.text(COUNT));
      byte[] content = Base64.getDecoder().decode(fields.text(CONTENT));
      if (iterations < 1 || iterations > ITERATIONS_MAX || content.length < TAG_BITS / Byte.SIZE) {
        throw new KeyException(SOURCE + ": damaged");
      }
      Header header =
          new Header(iterations, fields.hex(SALT, SALT_BYTES), fields.hex(NONCE, NONCE_BYTES));
      return new String(header.cipher(Cipher.DECRYPT_MODE, passphrase).doFinal(content), UTF_8);
    } catch (IllegalArgumentException e) {
      throw new KeyException(SOURCE + ": damaged", e);
    } catch (AEADBadTagException e) {
      throw new KeyException("the passphrase is wrong, or the recovery file is damaged", e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks PBKDF2 or AES-GCM", e);
    }
  }

  /** The file's first four lines, which are also the cipher's associated data. */
  private record Header(int iterations, Bytes salt, Bytes nonce) {
    String text() {
      return KeyText.format(
          KIND,
          KeyText.line(COUNT, Integer.toString(iterations)),
          KeyText.line(SALT, salt.hex()),
          KeyText.line(NONCE, nonce.hex()));
    }

    Cipher cipher(int mode, String passphrase) throws GeneralSecurityException {
      // Keyboards differ in whether they send an accent as a character of its own.
      char[] normal = Normalizer.normalize(passphrase, Normalizer.Form.NFC).toCharArray();
      byte[] key =
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
              .generateSecret(new PBEKeySpec(normal, salt.toArray(), iterations, KEY_BITS))
              .getEncoded();
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(
          mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce.toArray()));
      cipher.updateAAD(text().getBytes(UTF_8));
      return cipher;
    }
  }
}
