package io.echofield.swarmkit.setting;

import io.echofield.swarmkit.core.text.DidYouMean;
import io.echofield.swarmkit.core.text.Texts;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Helpers for error messages: quotes user input and suggests corrections. */
public final class Wording {
  /** Maximum length of quoted user input; longer input is truncated. */
  private static final int QUOTED_CHARACTERS_MAX = 60;

  /**
   * Matches a URL that may contain secrets. Only its scheme and host (groups 1 and 2), or its
   * scheme alone (group 3), are safe to show.
   */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "\\b((?:https?|ntfys?|ntfy\\+http|smtps?)://)(?:[^/?#\\s\"']*@)?([^/?#\\s\"'@]*)"
              + "[/?#][^\\s\"']+|\\b((?:telegram|tgram)://)[^\\s\"']+");

  private static final List<String> NEGATIONS = List.of("in", "un");

  private Wording() {}

  /**
   * Quotes user input in backticks, on one line, truncated, and without control characters or the
   * secret parts of URLs.
   */
  public static String quote(String text) {
    String line =
        ADDRESS
            .matcher(Texts.withoutControls(text))
            .replaceAll(found ->
                Matcher.quoteReplacement(
                    found.group(3) == null
                        ? found.group(1) + found.group(2) + "/..."
                        : found.group(3) + "..."));
    boolean truncated = line.length() > QUOTED_CHARACTERS_MAX;
    return "`" + (truncated ? line.substring(0, QUOTED_CHARACTERS_MAX) + "..." : line) + "`";
  }

  /**
   * Returns the known word with the smallest edit distance, the first one in a tie; empty if there
   * are no known words.
   */
  public static Optional<String> nearest(String word, Collection<String> known) {
    return known.stream().min(Comparator.comparingInt(other -> distance(word, other)));
  }

  /**
   * Returns the known word of which the input is clearly a misspelling: ignoring case and
   * separators, one character is missing, wrong or extra, or two adjacent ones are swapped. The
   * limit is strict because users trust a suggestion, and a merely similar word may mean the
   * opposite.
   */
  public static Optional<String> correctionFor(String word, Collection<String> known) {
    return nearest(word, known).filter(other -> distance(word, other) <= 1);
  }

  /**
   * Returns the nearest known word if more than half of the input matches it, or else one that
   * starts with the input.
   */
  public static Optional<String> similar(String word, Collection<String> known) {
    String normalised = normalise(word);
    return nearest(word, known)
        .filter(other -> 2 * distance(word, other) < normalised.length())
        .or(() ->
            known.stream().filter(other -> normalise(other).startsWith(normalised)).findFirst());
  }

  /** Whether one word is the other with a negating prefix, such as {@code insecure}. */
  public static boolean areOpposite(String word, String other) {
    return NEGATIONS.stream().anyMatch(not -> word.equals(not + other) || other.equals(not + word));
  }

  /**
   * Removes case and separators, so that {@code nodeId}, {@code node-id} and {@code NODE_ID} all
   * match {@code node_id}.
   */
  private static String normalise(String word) {
    return word.toLowerCase(Locale.ROOT).replaceAll("[-_. ]", "");
  }

  private static int distance(String one, String other) {
    return DidYouMean.distance(normalise(one), normalise(other));
  }
}
