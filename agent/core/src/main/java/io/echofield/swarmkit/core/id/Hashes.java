package io.echofield.swarmkit.core.id;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The hash functions that every JDK has, without checked exceptions. */
public final class Hashes {
  private static final String HMAC = "HmacSHA256";

  private Hashes() {}

  /** Returns a new digest; {@code algorithm} is SHA-1, SHA-256 or SHA-512. */
  public static MessageDigest digest(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(algorithm + " is not available in this JDK", e);
    }
  }

  /** Returns the HMAC-SHA256 of a message: 32 bytes. */
  public static Bytes hmac(Bytes key, byte[] message) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key.toArray(), HMAC));
      return Bytes.copyOf(mac.doFinal(message));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(HMAC + " is not available in this JDK", e);
    }
  }
}
