package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Encrypts frames for all links. The first 10 bytes, with version and sender, stay readable; the
 * tag and the ciphertext of the rest follow, and there is no MAC (F-20). Any thread.
 */
public final class FrameCipher {
  /** An encrypted frame is this much longer than a plain one. */
  static final int EXTRA_BYTES = AesSiv.TAG_BYTES - FrameEnvelope.MAC_FIELD_BYTES;

  /** Version 2, sender 8. */
  static final int HEADER_BYTES = 10;

  private static final Bytes PLAIN = Bytes.ofHex("08011206");
  private static final Bytes ENCRYPTED = Bytes.ofHex("08021206");

  /** Links pass past health on beside the node, and should not decrypt each frame to find it. */
  private static final Bytes ENCRYPTED_HISTORY = Bytes.ofHex("08031206");

  /** Begins each packet of a transfer. */
  static final Bytes TRANSFER = Bytes.ofHex("08041200");

  /** More keys than a node tries on one frame. */
  private static final int CIPHERS_MAX = 32;

  private final Map<Bytes, AesSiv> ciphers = new ConcurrentHashMap<>();

  FrameCipher() {}

  /** Whether a payload begins like an encrypted frame. */
  public static boolean isEncrypted(Bytes payload) {
    return payload.size() > HEADER_BYTES && (payload.startsWith(ENCRYPTED) || isHistory(payload));
  }

  /** Whether a payload begins like a packet of a transfer, which is no frame. */
  public static boolean isTransfer(Bytes payload) {
    return payload.startsWith(TRANSFER);
  }

  static boolean isHistory(Bytes payload) {
    return payload.startsWith(ENCRYPTED_HISTORY);
  }

  /** Returns the sender that an encrypted frame names. */
  static Author sender(Bytes frame) {
    return new Author(frame.slice(PLAIN.size(), HEADER_BYTES));
  }

  /** {@code covered}: a frame of this node without its MAC. */
  Bytes encrypt(Bytes frameKey, Bytes covered, boolean history) {
    Bytes header =
        (history ? ENCRYPTED_HISTORY : ENCRYPTED).concat(covered.slice(PLAIN.size(), HEADER_BYTES));
    return header.concat(
        cipher(frameKey).encrypt(header, covered.slice(HEADER_BYTES, covered.size())));
  }

  /** Returns the frame without a MAC; empty if this is not its key. */
  Optional<Bytes> decrypt(Bytes frameKey, Bytes frame) {
    return cipher(frameKey)
        .decrypt(frame.slice(0, HEADER_BYTES), frame.slice(HEADER_BYTES, frame.size()))
        .map(rest -> PLAIN.concat(sender(frame).bytes()).concat(rest));
  }

  private AesSiv cipher(Bytes frameKey) {
    if (ciphers.size() > CIPHERS_MAX) {
      ciphers.clear();
    }
    return ciphers.computeIfAbsent(frameKey, KeyPurpose.FRAMES::cipher);
  }
}
