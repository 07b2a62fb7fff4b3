package io.echofield.swarmkit.machine;

import io.echofield.swarmkit.core.id.Decoded;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A program with its arguments, written on one line but never read by a shell.
 *
 * <p>Spaces separate the arguments; single or double quotes keep spaces together. {@code {port}}
 * stands for the parameter {@code port}, whose value stays one argument whatever it contains. Has
 * no side effects.
 *
 * @param words the absolute path of the program, then its arguments
 */
public record CommandLine(List<String> words) {
  private static final int CHARACTERS_MAX = 1_024;
  private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x1f\\x7f-\\x9f&&[^\t]]");
  private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*+\"|'[^']*+')++");
  private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z0-9][a-z0-9_-]{0,31})\\}");
  private static final Set<String> SHELL_OPERATORS =
      new TreeSet<>(List.of("|", "||", "&", "&&", ";", ">", ">>", "<", "2>&1", "2>/dev/null"));

  public CommandLine {
    words = List.copyOf(words);
  }

  /**
   * Parses a command line. An error message is either worded to follow the setting's name, or a
   * complete sentence.
   */
  public static Decoded<CommandLine> parse(String text) {
    if (text.length() > CHARACTERS_MAX || CONTROL.matcher(text).find()) {
      return new Decoded.Rejected<>(
          "must be one line of at most " + CHARACTERS_MAX + " characters; put it into a script");
    }
    if (!WORD.matcher(text).replaceAll("").isBlank()) {
      return new Decoded.Rejected<>("has an unclosed quote; close it");
    }
    List<String> raw = WORD.matcher(text).results().map(MatchResult::group).toList();
    if (raw.isEmpty() || !unquote(raw.getFirst()).matches("/[^{}]*[^{}/]")) {
      return new Decoded.Rejected<>(
          "must begin with the absolute path of a program, like /usr/local/sbin/reset-modem");
    }
    for (String word : raw) {
      if (SHELL_OPERATORS.contains(word)) {
        return new Decoded.Rejected<>(
            "has " + word + ", but there is no shell; use a script, or quote it");
      }
    }
    return new Decoded.Accepted<>(new CommandLine(raw.stream().map(CommandLine::unquote).toList()));
  }

  private static String unquote(String word) {
    return QUOTED
        .matcher(word)
        .replaceAll(found ->
            Matcher.quoteReplacement(found.group(1) == null ? found.group(2) : found.group(1)));
  }

  /** Returns the names of the placeholders, sorted. */
  public Set<String> placeholders() {
    Set<String> placeholders = new TreeSet<>();
    words.forEach(word ->
        PLACEHOLDER.matcher(word).results().forEach(found -> placeholders.add(found.group(1))));
    return placeholders;
  }

  /** Returns the placeholders that follow a slash, where a value could escape to another folder. */
  public Set<String> placeholdersInPaths() {
    Set<String> placeholders = new TreeSet<>();
    for (String word : words) {
      PLACEHOLDER
          .matcher(word)
          .results()
          .filter(found -> word.lastIndexOf('/', found.start()) >= 0)
          .forEach(found -> placeholders.add(found.group(1)));
    }
    return placeholders;
  }

  /** Returns the words with the values inserted. Each value stays within its word. */
  public List<String> expand(Map<String, String> values) {
    List<String> filled = new ArrayList<>();
    for (String word : words) {
      filled.add(
          PLACEHOLDER
              .matcher(word)
              .replaceAll(found ->
                  Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group()))));
    }
    return filled;
  }
}
