package io.echofield.swarmkit.core.text;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the characters that web pages and word processors put in place of plain ones. Has no side
 * effects.
 */
public final class PastedText {
  /** Spaces, invisible characters, dashes, quotes, the ellipsis, minus and full-width forms. */
  private static final Pattern TYPOGRAPHIC =
      Pattern.compile(
          "[\\p{Z}\\p{Cf}\\p{Pd}\\p{Pi}\\p{Pf}\\x{201A}\\x{201E}\\x{2026}\\x{2032}\\x{2033}\\x{2212}\\x{2217}\\x{FF01}-\\x{FF5E}&&[^\\x00-\\x7F]]");

  private static final String INVISIBLE = "[\\p{Z}\\p{Cf}&&[^ ]]";
  private static final Pattern INVISIBLE_AT_EDGE =
      Pattern.compile("(^|/)" + INVISIBLE + "|" + INVISIBLE + "(/|$)");

  private PastedText() {}

  /**
   * Describes an invisible character at the start or end of a path segment. One in the middle may
   * be intentional.
   */
  public static Optional<String> invisibleInPath(String path) {
    return INVISIBLE_AT_EDGE
        .matcher(path)
        .results()
        .findFirst()
        .flatMap(found -> describeTypographic(found.group()));
  }

  /** Replaces all kinds of spaces by the ordinary one, and removes invisible characters. */
  public static String withPlainSpaces(String text) {
    return text.replaceAll("\\p{Zs}", " ").replaceAll("\\p{Cf}", "");
  }

  /** Describes the first typographic or invisible character, such as {@code U+2013 (en dash)}. */
  public static Optional<String> describeTypographic(String text) {
    return TYPOGRAPHIC
        .matcher(text)
        .results()
        .map(found -> found.group().codePointAt(0))
        .findFirst()
        .map(code ->
            Texts.format("U+%04X (%s)", code, Character.getName(code).toLowerCase(Locale.ROOT)));
  }
}
