package io.echofield.swarmkit.wire;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import io.echofield.swarmkit.core.id.Bytes;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts the packets of large parts with ChaCha20-Poly1305 and a random nonce (Y-34). Without AES
 * instructions, AES-SIV takes eight times as long. Thread-safe.
 */
final class PartCipher {
  /** A packet with AES-SIV has its tag here, so one in 2^32 begins like this too. */
  private static final Bytes PREFIX = FrameCipher.TRANSFER_PREFIX.concat(Bytes.ofHex("63633230"));

  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;
  private static final int HEADER_BYTES = PREFIX.size() + NONCE_BYTES;

  /** How much longer a packet is than with AES-SIV. */
  static final int EXTRA_BYTES = 16;

  private final SecretKeySpec key;
  private final SecureRandom random = new SecureRandom();

  PartCipher(Bytes frameKey) {
    key = BulkCrypto.chaChaKey(KeyPurpose.PARTS.key(frameKey));
  }

  static boolean mayHaveEncrypted(Bytes packet) {
    return packet.size() >= HEADER_BYTES + TAG_BYTES && packet.startsWith(PREFIX);
  }

  Bytes encrypt(MessageLite message) {
    int length = message.getSerializedSize();
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    byte[] packet = new byte[HEADER_BYTES + length + TAG_BYTES];
    PREFIX.copyTo(packet, 0);
    System.arraycopy(nonce, 0, packet, PREFIX.size(), NONCE_BYTES);
    try {
      message.writeTo(CodedOutputStream.newInstance(packet, HEADER_BYTES, length));
      BulkCrypto.chaCha(Cipher.ENCRYPT_MODE, key, nonce, length)
          .doFinal(packet, HEADER_BYTES, length, packet, HEADER_BYTES);
      return Bytes.adopt(packet);
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("cannot encrypt a part", e);
    }
  }

  /**
   * Decrypts a packet for which {@link #mayHaveEncrypted} holds; empty if the key does not match.
   */
  Optional<byte[]> decrypt(Bytes packet) {
    byte[] bytes = packet.lend();
    int length = bytes.length - HEADER_BYTES;
    byte[] plain = new byte[length - TAG_BYTES];
    try {
      BulkCrypto.chaCha(
              Cipher.DECRYPT_MODE,
              key,
              Arrays.copyOfRange(bytes, PREFIX.size(), HEADER_BYTES),
              length)
          .doFinal(bytes, HEADER_BYTES, length, plain, 0);
      return Optional.of(plain);
    } catch (BadPaddingException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot decrypt a part", e);
    }
  }
}
