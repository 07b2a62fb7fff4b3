package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Encrypts frames for all links. The first 10 bytes, with version and sender, stay readable; the
 * tag and the ciphertext of the rest follow, and there is no MAC (F-20). Thread-safe.
 */
public final class FrameCipher {
  /** Number of bytes that encryption adds to a frame. */
  static final int EXTRA_BYTES = AesSiv.TAG_BYTES - FrameEnvelope.MAC_FIELD_BYTES;

  /** Size of the unencrypted header: 2 bytes for the version and 8 for the sender. */
  static final int HEADER_BYTES = 10;

  private static final Bytes PLAIN_PREFIX = Bytes.ofHex("08011206");
  private static final Bytes ENCRYPTED_PREFIX = Bytes.ofHex("08021206");

  /**
   * Prefix of encrypted health history frames. They are handled outside the core, and this prefix
   * identifies them without decryption.
   */
  private static final Bytes ENCRYPTED_HISTORY_PREFIX = Bytes.ofHex("08031206");

  /** Prefix of every transfer packet. */
  static final Bytes TRANSFER_PREFIX = Bytes.ofHex("08041200");

  /**
   * Size limit of the cipher cache; more than the number of keys that a node tries on one frame.
   */
  private static final int CIPHERS_MAX = 32;

  private final Map<Bytes, AesSiv> cipherByKey = new ConcurrentHashMap<>();

  FrameCipher() {}

  /** Whether a payload begins like an encrypted frame. */
  public static boolean isEncrypted(Bytes payload) {
    return payload.size() > HEADER_BYTES
        && (payload.startsWith(ENCRYPTED_PREFIX) || isHistory(payload));
  }

  /** Whether a payload starts like a transfer packet, which is not a frame. */
  public static boolean isTransfer(Bytes payload) {
    return payload.startsWith(TRANSFER_PREFIX);
  }

  static boolean isHistory(Bytes payload) {
    return payload.startsWith(ENCRYPTED_HISTORY_PREFIX);
  }

  /** Returns the sender from an encrypted frame's header. */
  static Author sender(Bytes frame) {
    return new Author(frame.slice(PLAIN_PREFIX.size(), HEADER_BYTES));
  }

  /** Encrypts an outgoing frame. {@code covered} is the frame without its MAC. */
  Bytes encrypt(Bytes frameKey, Bytes covered, boolean history) {
    Bytes header =
        (history ? ENCRYPTED_HISTORY_PREFIX : ENCRYPTED_PREFIX)
            .concat(covered.slice(PLAIN_PREFIX.size(), HEADER_BYTES));
    return header.concat(
        cipher(frameKey).encrypt(header, covered.slice(HEADER_BYTES, covered.size())));
  }

  /** Decrypts a frame and returns it without a MAC; empty if the key does not match. */
  Optional<Bytes> decrypt(Bytes frameKey, Bytes frame) {
    return cipher(frameKey)
        .decrypt(frame.slice(0, HEADER_BYTES), frame.slice(HEADER_BYTES, frame.size()))
        .map(rest -> PLAIN_PREFIX.concat(sender(frame).bytes()).concat(rest));
  }

  private AesSiv cipher(Bytes frameKey) {
    if (cipherByKey.size() > CIPHERS_MAX) {
      cipherByKey.clear();
    }
    return cipherByKey.computeIfAbsent(frameKey, KeyPurpose.FRAMES::cipher);
  }
}
