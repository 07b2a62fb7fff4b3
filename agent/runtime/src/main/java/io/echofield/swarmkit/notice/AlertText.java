package io.echofield.swarmkit.notice;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sanitises the text of every outgoing alert. Pure. */
public final class AlertText {
  private static final String CUT = "\u2026";

  /** Looks like &lt;, and opens nothing. */
  private static final String HARMLESS_BRACKET = "\u2039";

  private static final Pattern BLANKS = Pattern.compile(" {2,}");

  /** A mention of a person or a group; within a mail address an @ stands behind a letter. */
  private static final Pattern MENTION =
      Pattern.compile("(?<![\\p{L}\\p{N}])@+(?=[\\p{L}\\p{N}_])");

  /** Some services find these groups within a word too; a mail address has a domain there. */
  private static final Pattern GROUP =
      Pattern.compile(
          "@+(?=(?:everyone|here|channel|all|room)(?![\\w-]*\\.\\w))", Pattern.CASE_INSENSITIVE);

  /** A tag of HTML, or a link, a mention or a symbol of a chat service; not a comparison. */
  private static final Pattern TAG = Pattern.compile("<(?=[^\\s\\p{N}=<>.\u2039-])");

  /** Where a next step begins: at the last clause or sentence, or at a command. */
  private static final Pattern NEXT_STEP =
      Pattern.compile("[;.] (?!.*[;.] )|:? (?:sudo|echofield) ");

  /** A shortened text keeps so much of its beginning, which names the machine. */
  private static final int HEAD_CHARACTERS_MIN = 40;

  private AlertText() {}

  /**
   * Returns one line of at most {@value Notice#TEXT_CHARACTERS_MAX} characters that every service
   * shows as plain text: without control characters, invisible ones such as those that change the
   * direction of text, mentions and tags. A text of this form is returned as it is.
   */
  public static String clean(String text) {
    StringBuilder line = new StringBuilder();
    text.codePoints().forEach(point -> add(line, point));
    String plain = fit(BLANKS.matcher(line).replaceAll(" ").strip(), Alert.TEXT_CHARACTERS_MAX);
    plain = MENTION.matcher(plain).replaceAll("");
    plain = GROUP.matcher(plain).replaceAll("");
    return TAG.matcher(plain).replaceAll(HARMLESS_BRACKET);
  }

  private static void add(StringBuilder line, int point) {
    switch (Character.getType(point)) {
      case Character.FORMAT -> {}
      case Character.CONTROL,
          Character.SPACE_SEPARATOR,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          line.append(' ');
      case Character.SURROGATE -> line.append('\uFFFD');
      default -> line.appendCodePoint(point);
    }
  }

  /** Shortens a text that is too long. A next step at its end stays whole: the cut is before it. */
  public static String fit(String text, int charactersMax) {
    if (text.length() <= charactersMax) {
      return text;
    }
    Matcher next = NEXT_STEP.matcher(text);
    int from = text.length() - Math.max(0, charactersMax - HEAD_CHARACTERS_MIN);
    String tail = next.find(from) ? text.substring(next.start()) : "";
    int end = charactersMax - CUT.length() - tail.length();
    return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end)
            .strip()
        + CUT
        + tail;
  }
}
