package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import java.security.GeneralSecurityException;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Makes secrets, and derives others from them. */
public final class Secrets {
  private static final String HMAC = "HmacSHA256";

  private Secrets() {}

  public static Bytes random(RandomGenerator random, int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return Bytes.copyOf(bytes);
  }

  /** Returns the HMAC-SHA256 of a message. */
  public static Bytes hmac(Bytes key, byte[] message) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key.toArray(), HMAC));
      return Bytes.copyOf(mac.doFinal(message));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(HMAC + " is part of every JDK", e);
    }
  }
}
