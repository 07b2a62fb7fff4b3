package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Bytes;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Provider;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-SIV (RFC 5297) on the AES of the JDK or of {@link BulkCrypto}: authenticated encryption whose
 * IV is the MAC of the message.
 *
 * <p>It needs no counter, clock or randomness, so a restored or copied node cannot use an IV for
 * two different messages. Equal messages give equal bytes. Thread-safe.
 */
public final class AesSiv {
  /** Number of bytes that encryption adds to a message: the IV, which is also its tag. */
  public static final int TAG_BYTES = 16;

  private static final int BLOCK_BYTES = 16;

  /** Size of the buffer for the output of CBC, of which CMAC needs only the last block. */
  private static final int DISCARD_BYTES = 1_024;

  /** The same for {@link BulkCrypto}'s library, whose calls cost more. */
  private static final int LIBRARY_DISCARD_BYTES = 16_384;

  // Guarded by this.
  private final Modes jdk;
  private Optional<Modes> library = Optional.empty();

  /** The modes for the present message. */
  private Modes modes;

  private record Modes(Cipher cbc, Cipher ctr, int discardBytes) {}

  private final BulkCrypto crypto;
  private final SecretKeySpec macKey;
  private final SecretKeySpec ctrKey;
  private final byte[] fullBlockSubkey;
  private final byte[] paddedSubkey;
  private final byte[] zeroBlockMac;

  /** Creates a cipher from a 32-byte key. The first half is for CMAC, the second for CTR. */
  public AesSiv(Bytes key) {
    this(key, BulkCrypto.ofProcess());
  }

  AesSiv(Bytes key, BulkCrypto crypto) {
    this.crypto = crypto;
    macKey = new SecretKeySpec(key.lend(), 0, BLOCK_BYTES, "AES");
    ctrKey = new SecretKeySpec(key.lend(), BLOCK_BYTES, BLOCK_BYTES, "AES");
    try {
      jdk =
          start(
              Cipher.getInstance(BulkCrypto.AES_CBC),
              Cipher.getInstance(BulkCrypto.AES_CTR),
              DISCARD_BYTES);
      modes = jdk;
      fullBlockSubkey = doubled(jdk.cbc().doFinal(new byte[BLOCK_BYTES]));
      paddedSubkey = doubled(fullBlockSubkey);
      zeroBlockMac = cmac(new byte[BLOCK_BYTES]);
    } catch (GeneralSecurityException e) {
      throw aesUnavailable(e);
    }
  }

  private Modes start(Cipher cbc, Cipher ctr, int discardBytes) throws GeneralSecurityException {
    cbc.init(Cipher.ENCRYPT_MODE, macKey, new IvParameterSpec(new byte[BLOCK_BYTES]));
    return new Modes(cbc, ctr, discardBytes);
  }

  private void chooseModes(int bytes) throws GeneralSecurityException {
    Optional<Provider> provider = crypto.libraryFor(bytes);
    if (provider.isPresent() && library.isEmpty()) {
      library =
          Optional.of(
              start(
                  Cipher.getInstance(BulkCrypto.AES_CBC, provider.get()),
                  Cipher.getInstance(BulkCrypto.AES_CTR, provider.get()),
                  LIBRARY_DISCARD_BYTES));
    }
    modes = provider.isPresent() ? library.orElseThrow() : jdk;
  }

  /** Returns the tag and the ciphertext; {@code associated} is authenticated, but not included. */
  public Bytes encrypt(Bytes associated, Bytes plain) {
    return Bytes.adopt(encrypt(associated, plain.lend(), 0));
  }

  /** Returns a new array in which the tag and the ciphertext start at {@code offset}. */
  synchronized byte[] encrypt(Bytes associated, byte[] text, int offset) {
    try {
      chooseModes(text.length);
      byte[] tag = s2v(associated.toArray(), text);
      byte[] encrypted = new byte[offset + TAG_BYTES + text.length];
      System.arraycopy(tag, 0, encrypted, offset, TAG_BYTES);
      counterMode(tag).doFinal(text, 0, text.length, encrypted, offset + TAG_BYTES);
      return encrypted;
    } catch (GeneralSecurityException e) {
      throw aesUnavailable(e);
    }
  }

  /** Decrypts a message; empty if the key is wrong or the data was modified. */
  public Optional<Bytes> decrypt(Bytes associated, Bytes encrypted) {
    return decrypt(associated, encrypted.lend(), 0).map(Bytes::adopt);
  }

  /** Decrypts the message that starts at {@code offset} into a new array. */
  synchronized Optional<byte[]> decrypt(Bytes associated, byte[] encrypted, int offset) {
    int tagEnd = offset + TAG_BYTES;
    if (encrypted.length < tagEnd) {
      return Optional.empty();
    }

    try {
      chooseModes(encrypted.length);
      byte[] tag = Arrays.copyOfRange(encrypted, offset, tagEnd);
      byte[] text = counterMode(tag).doFinal(encrypted, tagEnd, encrypted.length - tagEnd);
      return MessageDigest.isEqual(tag, s2v(associated.toArray(), text))
          ? Optional.of(text)
          : Optional.empty();
    } catch (GeneralSecurityException e) {
      throw aesUnavailable(e);
    }
  }

  /** Starts AES-CTR, with two bits of the counter cleared (RFC 5297 section 2.5). */
  private Cipher counterMode(byte[] tag) throws GeneralSecurityException {
    byte[] counter = tag.clone();
    counter[8] &= 0x7f;
    counter[12] &= 0x7f;
    modes.ctr().init(Cipher.ENCRYPT_MODE, ctrKey, new IvParameterSpec(counter));
    return modes.ctr();
  }

  /** Computes S2V for one associated string (RFC 5297 section 2.4). */
  private byte[] s2v(byte[] associated, byte[] text) throws GeneralSecurityException {
    byte[] sum = xorEnd(doubled(zeroBlockMac), cmac(associated));
    if (text.length < BLOCK_BYTES) {
      return cmac(xorEnd(padded(text), doubled(sum)));
    }

    // Only the last 16 bytes change, so the blocks before them need no copy.
    int unchanged = (text.length / BLOCK_BYTES - 1) * BLOCK_BYTES;
    byte[] discarded = new byte[Math.min(unchanged, modes.discardBytes())];
    for (int at = 0; at < unchanged; at += discarded.length) {
      modes.cbc().update(text, at, Math.min(discarded.length, unchanged - at), discarded);
    }
    return cmac(xorEnd(Arrays.copyOfRange(text, unchanged, text.length), sum));
  }

  /**
   * Computes AES-CMAC (RFC 4493) of any blocks already passed to CBC, followed by the message. The
   * cipher then restarts with the zero IV.
   */
  private byte[] cmac(byte[] message) throws GeneralSecurityException {
    boolean fullBlocks = message.length > 0 && message.length % BLOCK_BYTES == 0;
    byte[] chain =
        modes
            .cbc()
            .doFinal(
                fullBlocks
                    ? xorEnd(message.clone(), fullBlockSubkey)
                    : xorEnd(padded(message), paddedSubkey));
    return Arrays.copyOfRange(chain, chain.length - BLOCK_BYTES, chain.length);
  }

  private static byte[] padded(byte[] message) {
    byte[] blocks = Arrays.copyOf(message, (message.length / BLOCK_BYTES + 1) * BLOCK_BYTES);
    blocks[message.length] = (byte) 0x80;
    return blocks;
  }

  /** XORs {@code block} into the end of {@code target}, and returns {@code target}. */
  private static byte[] xorEnd(byte[] target, byte[] block) {
    for (int i = 0; i < BLOCK_BYTES; i++) {
      target[target.length - BLOCK_BYTES + i] ^= block[i];
    }
    return target;
  }

  /** Multiplies by x in GF(2^128), without a branch on the secret. */
  private static byte[] doubled(byte[] block) {
    ByteBuffer in = ByteBuffer.wrap(block);
    long high = in.getLong();
    long low = in.getLong();
    return ByteBuffer.allocate(BLOCK_BYTES)
        .putLong((high << 1) | (low >>> 63))
        .putLong((low << 1) ^ ((high >> 63) & 0x87))
        .array();
  }

  private static IllegalStateException aesUnavailable(GeneralSecurityException e) {
    return new IllegalStateException("this JDK does not support AES", e);
  }
}
