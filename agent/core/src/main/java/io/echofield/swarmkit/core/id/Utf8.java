package io.echofield.swarmkit.core.id;

/** Truncates strings to a number of UTF-8 bytes. */
public final class Utf8 {
  private static final char REPLACEMENT = '\ufffd';

  private Utf8() {}

  /**
   * Returns the longest prefix of a string that has at most {@code bytesMax} bytes in UTF-8. Never
   * splits a character; replaces a lone surrogate with U+FFFD.
   */
  public static String clip(String text, int bytesMax) {
    StringBuilder clipped = new StringBuilder();
    int bytes = 0;
    for (int codePoint : text.codePoints().toArray()) {
      boolean lone = Character.getType(codePoint) == Character.SURROGATE;
      int kept = lone ? REPLACEMENT : codePoint;
      bytes += encodedLength(kept);
      if (bytes > bytesMax) {
        break;
      }
      clipped.appendCodePoint(kept);
    }
    return clipped.toString();
  }

  private static int encodedLength(int codePoint) {
    if (codePoint < 0x80) {
      return 1;
    }
    if (codePoint < 0x800) {
      return 2;
    }
    return codePoint < 0x10000 ? 3 : 4;
  }
}
