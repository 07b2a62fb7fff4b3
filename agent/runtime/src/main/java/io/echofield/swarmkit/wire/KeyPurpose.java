package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Hashes;
import java.nio.charset.StandardCharsets;

/** Derives the keys for encryption from a frame key, a different one for each purpose. */
public enum KeyPurpose {
  FRAMES("frames"),
  FILES("files"),
  TRANSFERS("transfers"),
  /** Encrypts the large parts of transfers. */
  PARTS("parts"),
  PARCELS("parcels"),
  /** Encrypts the previous frame key in the roster. */
  CHAIN("chain");

  /** Length of the key ID stored in an encrypted file. */
  public static final int ID_BYTES = 8;

  private final String label;

  KeyPurpose(String label) {
    this.label = label;
  }

  public AesSiv cipher(Bytes frameKey) {
    return new AesSiv(key(frameKey));
  }

  Bytes key(Bytes frameKey) {
    return derive(frameKey, label);
  }

  /** Derives a public identifier from a frame key without revealing the key. */
  public static Bytes idOf(Bytes frameKey) {
    return derive(frameKey, "id").slice(0, ID_BYTES);
  }

  private static Bytes derive(Bytes frameKey, String purpose) {
    return Hashes.hmac(
        frameKey, ("echofield encryption v1 " + purpose).getBytes(StandardCharsets.US_ASCII));
  }
}
