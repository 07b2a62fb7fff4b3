package io.echofield.swarmkit.link.tls;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Encodes the few DER elements (ITU-T X.690) that certificates and keys need. Stateless. */
public final class Der {
  public static final int BOOLEAN = 0x01;
  public static final int INTEGER = 0x02;
  public static final int BIT_STRING = 0x03;
  public static final int OCTET_STRING = 0x04;
  public static final int UTF8_STRING = 0x0c;
  public static final int UTC_TIME = 0x17;
  public static final int GENERALIZED_TIME = 0x18;
  private static final int OBJECT_ID = 0x06;
  static final int SEQUENCE = 0x30;
  private static final int SET = 0x31;

  private Der() {}

  public static byte[] value(int tag, byte... content) {
    int length = content.length;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length < 0x80) {
      out.write(length);
    } else {
      int bytes = 4 - Integer.numberOfLeadingZeros(length) / 8; // DER requires the shortest form.
      out.write(0x80 | bytes);
      for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) {
        out.write(length >> shift);
      }
    }
    out.writeBytes(content);
    return out.toByteArray();
  }

  public static byte[] text(int tag, String text) {
    return value(tag, text.getBytes(StandardCharsets.UTF_8));
  }

  public static byte[] sequence(byte[]... parts) {
    return value(SEQUENCE, join(parts));
  }

  public static byte[] set(byte[]... parts) {
    return value(SET, join(parts));
  }

  /** Returns an object identifier from its encoded bytes. */
  public static byte[] objectId(int... encoded) {
    byte[] content = new byte[encoded.length];
    for (int i = 0; i < encoded.length; i++) {
      content[i] = (byte) encoded[i];
    }
    return value(OBJECT_ID, content);
  }

  public static byte[] join(byte[]... parts) {
    ByteArrayOutputStream joined = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      joined.writeBytes(part);
    }
    return joined.toByteArray();
  }
}
