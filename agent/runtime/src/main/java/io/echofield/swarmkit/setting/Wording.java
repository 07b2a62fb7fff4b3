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

/** Words of fault lines. */
public final class Wording {
  /** A longer text of the user is shown cut. */
  private static final int SHOWN_CHARACTERS_MAX = 60;

  /**
   * An address with parts that may be secrets: what surrounds the host in groups 1 and 2, or all
   * behind group 3.
   */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "\\b((?:https?|ntfys?|ntfy\\+http|smtps?)://)(?:[^/?#\\s\"']*@)?([^/?#\\s\"'@]*)"
              + "[/?#][^\\s\"']+|\\b((?:telegram|tgram)://)[^\\s\"']+");

  private static final List<String> NEGATIONS = List.of("in", "un");

  private Wording() {}

  /** The user's text in backticks: one line, no control characters, no secret addresses, cut. */
  public static String shown(String text) {
    String line =
        ADDRESS
            .matcher(Texts.withoutControls(text))
            .replaceAll(
                found ->
                    Matcher.quoteReplacement(
                        found.group(3) == null
                            ? found.group(1) + found.group(2) + "/..."
                            : found.group(3) + "..."));
    boolean cut = line.length() > SHOWN_CHARACTERS_MAX;
    return "`" + (cut ? line.substring(0, SHOWN_CHARACTERS_MAX) + "..." : line) + "`";
  }

  /** The known word that takes the fewest changes; the first of equals, empty if none is known. */
  public static Optional<String> nearest(String word, Collection<String> known) {
    return known.stream().min(Comparator.comparingInt(other -> distance(word, other)));
  }

  /**
   * The known word that a text means for sure: but for case and separators, one character is
   * missing, wrong or too many, or two neighbours are exchanged. Users trust a proposal, and a word
   * that is merely less far than others may mean the contrary.
   */
  public static Optional<String> misspelt(String word, Collection<String> known) {
    return nearest(word, known).filter(other -> distance(word, other) <= 1);
  }

  /**
   * The nearest known word, if more than half of the text is right or it is how that one begins.
   */
  public static Optional<String> similar(String word, Collection<String> known) {
    String plain = plain(word);
    return nearest(word, known)
        .filter(other -> 2 * distance(word, other) < plain.length())
        .or(() -> known.stream().filter(other -> plain(other).startsWith(plain)).findFirst());
  }

  /** Whether one word is the other with a negation before it, as {@code insecure}. */
  public static boolean areOpposite(String word, String other) {
    return NEGATIONS.stream().anyMatch(not -> word.equals(not + other) || other.equals(not + word));
  }

  /** {@code nodeId}, {@code node-id} and {@code NODE_ID} are meant as {@code node_id}. */
  private static String plain(String word) {
    return word.toLowerCase(Locale.ROOT).replaceAll("[-_. ]", "");
  }

  private static int distance(String one, String other) {
    return DidYouMean.distance(plain(one), plain(other));
  }
}
