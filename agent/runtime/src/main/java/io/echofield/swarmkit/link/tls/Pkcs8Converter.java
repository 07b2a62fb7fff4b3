package io.echofield.swarmkit.link.tls;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Converts a private key from its traditional format to PKCS8, which the JDK reads. Source: RFC
 * 5208 section 5 and RFC 5280 section 4.1.
 */
final class Pkcs8Converter {
  private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};

  private Pkcs8Converter() {}

  /** Whether the bytes are exactly one complete DER sequence. */
  static boolean isComplete(byte[] der) {
    try {
      ByteBuffer in = ByteBuffer.wrap(der);
      return in.get() == Der.SEQUENCE && readLength(in) == in.remaining();
    } catch (BufferUnderflowException e) {
      return false;
    }
  }

  /**
   * Returns the key as PKCS8.
   *
   * @param key in the form of PKCS1 or SEC1
   * @param publicKey the encoded public key that belongs to it; it names the algorithm and curve
   */
  static byte[] toPkcs8(byte[] key, byte[] publicKey) {
    ByteBuffer in = ByteBuffer.wrap(publicKey);
    in.get();
    var _ = readLength(in);
    int begin = in.position();
    in.get();
    int algorithm = readLength(in);
    byte[] id = Arrays.copyOfRange(publicKey, begin, in.position() + algorithm);
    return Der.sequence(VERSION_0, id, Der.value(Der.OCTET_STRING, key));
  }

  private static int readLength(ByteBuffer in) {
    int first = in.get() & 0xff;
    if (first < 0x80) {
      return first;
    }
    int value = 0;
    for (int i = 0; i < (first & 0x7f); i++) {
      value = (value << 8) | (in.get() & 0xff);
    }
    return value;
  }
}
