package io.echofield.swarmkit.core.text;

/** Encodes bytes in Base32, without padding. */
public final class Base32 {
  private Base32() {}

  /** Encodes bytes; {@code digits} has the 32 characters in the order of their values. */
  public static String encode(byte[] bytes, String digits) {
    StringBuilder text = new StringBuilder();
    int buffer = 0;
    int bits = 0;
    for (byte each : bytes) {
      buffer = (buffer << 8) | (each & 0xff);
      bits += 8;
      while (bits >= 5) {
        bits -= 5;
        text.append(digits.charAt((buffer >> bits) & 31));
      }
    }
    if (bits > 0) {
      text.append(digits.charAt((buffer << (5 - bits)) & 31));
    }
    return text.toString();
  }
}
