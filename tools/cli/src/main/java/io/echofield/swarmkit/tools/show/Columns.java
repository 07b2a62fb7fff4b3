package io.echofield.swarmkit.tools.show;

/**
 * Measures text in terminal columns, and shortens it to a number of them.
 *
 * <p>Chinese, Japanese and Korean characters and most emoji take two columns. A combining accent
 * takes none. Source: Unicode Standard Annex 11, "East Asian Width".
 */
final class Columns {
  /** Marks the omitted part of a shortened text. */
  private static final String TRUNCATION_MARK = "~";

  /** First and last code point of each range of wide characters other than emoji. */
  private static final int[][] WIDE_RANGES = {
    {0x1100, 0x115F},
    {0x2E80, 0x303E},
    {0x3041, 0xA4CF},
    {0xA960, 0xA97F},
    {0xAC00, 0xD7A3},
    {0xF900, 0xFAFF},
    {0xFE10, 0xFE19},
    {0xFE30, 0xFE6F},
    {0xFF00, 0xFF60},
    {0xFFE0, 0xFFE6},
    {0x20000, 0x3FFFD}
  };

  /** A flag is two of these letters, and takes two columns in all. */
  private static final int FIRST_FLAG_LETTER = 0x1F1E6;

  private static final int LAST_FLAG_LETTER = 0x1F1FF;

  private Columns() {}

  /** Returns the width of a text without control characters. */
  static int of(String text) {
    return text.codePoints().map(Columns::of).sum();
  }

  private static int of(int codePoint) {
    int type = Character.getType(codePoint);
    if (type == Character.NON_SPACING_MARK
        || type == Character.ENCLOSING_MARK
        || type == Character.FORMAT) {
      return 0;
    } else if (Character.isEmojiPresentation(codePoint)) {
      return codePoint >= FIRST_FLAG_LETTER && codePoint <= LAST_FLAG_LETTER ? 1 : 2;
    }
    for (int[] range : WIDE_RANGES) {
      if (codePoint >= range[0] && codePoint <= range[1]) {
        return 2;
      }
    }
    return 1;
  }

  /** Returns the text, shortened at its end if necessary: {@code the disk is f~}. */
  static String cutAtEnd(String text, int columns) {
    if (of(text) <= columns) {
      return text;
    }
    return prefix(text, columns - 1) + (columns < 1 ? "" : TRUNCATION_MARK);
  }

  /**
   * Returns the text, shortened in its middle if necessary, because many names differ at the end.
   */
  static String cutInMiddle(String text, int columns) {
    if (of(text) <= columns) {
      return text;
    }
    int suffixColumns = Math.max(0, columns - 1) / 2;
    String end = suffix(text, suffixColumns);
    return cutAtEnd(text, columns - of(end)) + end;
  }

  /** Returns the longest beginning that fits into this number of columns. */
  static String prefix(String text, int columns) {
    int width = 0;
    int i = 0;
    while (i < text.length()) {
      int codePoint = text.codePointAt(i);
      width += of(codePoint);
      if (width > columns) {
        break;
      }
      i += Character.charCount(codePoint);
    }
    return text.substring(0, i);
  }

  private static String suffix(String text, int columns) {
    // StringBuilder.reverse() keeps surrogate pairs intact.
    String backwards = new StringBuilder(text).reverse().toString();
    return text.substring(text.length() - prefix(backwards, columns).length());
  }
}
