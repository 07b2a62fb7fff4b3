package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Derives the keys for encryption from a frame key, a different one for each purpose. */
public enum KeyPurpose {
  FRAMES("frames"),
  FILES("files"),
  TRANSFERS("transfers"),
  /** The frame key before this one, in the roster. */
  CHAIN("chain");

  /** Length of the ID by which a file names its key. */
  static final int ID_BYTES = 8;

  private final String word;

  KeyPurpose(String word) {
    this.word = word;
  }

  public AesSiv cipher(Bytes frameKey) {
    return new AesSiv(derive(frameKey, word));
  }

  /** Returns the ID of a frame key, which does not reveal it. */
  public static Bytes idOf(Bytes frameKey) {
    return derive(frameKey, "id").slice(0, ID_BYTES);
  }

  private static Bytes derive(Bytes frameKey, String purpose) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(frameKey.toArray(), "HmacSHA256"));
      return Bytes.copyOf(
          mac.doFinal(("echofield encryption v1 " + purpose).getBytes(StandardCharsets.US_ASCII)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HmacSHA256 is part of every JDK", e);
    }
  }
}
