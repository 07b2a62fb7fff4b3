package io.echofield.swarmkit.store.mapdb.checksum;

import java.util.function.BooleanSupplier;

/**
 * Finds a single flipped bit in data with a CRC-32C: the two checksums differ by a pattern that
 * identifies its position.
 *
 * <p>CRC is linear, and no two single bits within 2^31 bits give the same pattern. Two or more
 * flipped bits look like one with a probability of (bits of the message) / 2^32, so the caller must
 * validate the corrected data by other means.
 */
public final class FlippedBit {
  /** The polynomial of CRC-32C, lowest bit first. */
  private static final int POLYNOMIAL = 0x82f6_3b78;

  private FlippedBit() {}

  /**
   * Returns the bit's position, counted from the lowest bit of the first byte; -1 if no single bit
   * explains the difference.
   *
   * @param pattern expected checksum xor actual checksum
   * @param bytes length of the message
   */
  public static long find(int pattern, long bytes) {
    int trace = 1;
    for (long bit = bytes * 8 - 1; bit >= 0; bit--) {
      trace = (trace >>> 1) ^ (-(trace & 1) & POLYNOMIAL);
      if (trace == pattern) {
        return bit;
      }
    }
    return -1;
  }

  /**
   * Flips the bits from {@code fromBit} to before {@code toBit} in turn, until the bytes are
   * intact. Returns the index of the corrected byte; -1, with the bytes as they were, if no bit
   * helps.
   */
  public static int correct(byte[] bytes, long fromBit, long toBit, BooleanSupplier isIntact) {
    for (long bit = fromBit; bit < toBit; bit++) {
      int at = (int) (bit >>> 3);
      bytes[at] ^= (byte) (1 << (bit & 7));
      if (isIntact.getAsBoolean()) {
        return at;
      }
      bytes[at] ^= (byte) (1 << (bit & 7));
    }
    return -1;
  }
}
