package io.echofield.swarmkit.notice;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sanitises the text of every outgoing alert. Has no side effects. */
public final class AlertText {
  private static final String ELLIPSIS = "\u2026";

  /** A character that looks like &lt; but does not start a tag. */
  private static final String HARMLESS_BRACKET = "\u2039";

  private static final Pattern REPEATED_SPACES = Pattern.compile(" {2,}");

  /**
   * Matches a mention of a person or group, but not the @ of a mail address, which follows a
   * letter.
   */
  private static final Pattern MENTION =
      Pattern.compile("(?<![\\p{L}\\p{N}])@+(?=[\\p{L}\\p{N}_])");

  /**
   * Matches group mentions, which some services recognise even inside a word, unless they are the
   * domain of a mail address.
   */
  private static final Pattern GROUP_MENTION =
      Pattern.compile(
          "@+(?=(?:everyone|here|channel|all|room)(?![\\w-]*\\.\\w))", Pattern.CASE_INSENSITIVE);

  /**
   * Matches the start of an HTML tag or of a chat service's link, mention or emoji, but not a
   * comparison.
   */
  private static final Pattern TAG = Pattern.compile("<(?=[^\\s\\p{N}=<>.\u2039-])");

  /** Matches the start of the advice in a message: its last clause or sentence, or a command. */
  private static final Pattern NEXT_STEP =
      Pattern.compile("[;.] (?!.*[;.] )|:? (?:sudo|echofield) ");

  /** Minimum length kept from the start of a shortened text, which names the machine. */
  private static final int HEAD_CHARACTERS_MIN = 40;

  private AlertText() {}

  /**
   * Returns one line of at most {@value Alert#TEXT_CHARACTERS_MAX} characters that every service
   * shows as plain text: without control characters, invisible ones such as those that change the
   * direction of text, mentions and tags. A text of this form is returned as it is.
   */
  public static String clean(String text) {
    StringBuilder line = new StringBuilder();
    text.codePoints().forEach(point -> appendSanitised(line, point));
    String plain =
        shorten(REPEATED_SPACES.matcher(line).replaceAll(" ").strip(), Alert.TEXT_CHARACTERS_MAX);
    plain = MENTION.matcher(plain).replaceAll("");
    plain = GROUP_MENTION.matcher(plain).replaceAll("");
    return TAG.matcher(plain).replaceAll(HARMLESS_BRACKET);
  }

  private static void appendSanitised(StringBuilder line, int point) {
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

  /** Shortens a text that is too long, keeping any advice at its end intact. */
  public static String shorten(String text, int charactersMax) {
    if (text.length() <= charactersMax) {
      return text;
    }
    Matcher next = NEXT_STEP.matcher(text);
    int from = text.length() - Math.max(0, charactersMax - HEAD_CHARACTERS_MIN);
    String tail = next.find(from) ? text.substring(next.start()) : "";
    int end = charactersMax - ELLIPSIS.length() - tail.length();
    return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end)
            .strip()
        + ELLIPSIS
        + tail;
  }
}
