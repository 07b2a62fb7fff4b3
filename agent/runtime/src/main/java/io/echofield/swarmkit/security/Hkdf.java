package io.echofield.swarmkit.security;

import io.echofield.swarmkit.core.id.Bytes;
import java.security.GeneralSecurityException;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The JDK's HKDF-SHA256 (RFC 5869), without checked exceptions. Thread-safe. */
public final class Hkdf {
  private static final String ALGORITHM = "HKDF-SHA256";

  private Hkdf() {}

  /** Returns a pseudorandom key of 32 bytes. The salt may be empty. */
  public static Bytes extract(Bytes salt, Bytes material) {
    return derive(
        HKDFParameterSpec.ofExtract()
            .addSalt(salt.toArray())
            .addIKM(material.toArray())
            .extractOnly());
  }

  /** Returns {@code length} bytes that follow from a key of {@link #extract}. */
  public static Bytes expand(Bytes key, Bytes info, int length) {
    return derive(
        HKDFParameterSpec.expandOnly(
            new SecretKeySpec(key.toArray(), "Generic"), info.toArray(), length));
  }

  private static Bytes derive(HKDFParameterSpec parameters) {
    try {
      return Bytes.adopt(KDF.getInstance(ALGORITHM).deriveData(parameters));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK does not support " + ALGORITHM, e);
    }
  }
}
