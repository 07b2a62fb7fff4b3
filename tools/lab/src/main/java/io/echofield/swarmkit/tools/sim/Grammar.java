package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.text.DidYouMean;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The forms of statements, so that a misspelt word is refused and not ignored.
 *
 * <p>In a form, {@code [x y]} is optional, {@code x|y} is one of both, {@code X...} occurs once or
 * more often, and words in capitals are placeholders.
 */
final class Grammar {
  private static final List<String> FORMS =
      List.of(
          "seed NUMBER",
          "encrypted",
          "cell NAME [forgetful] [frame COUNT] [rate COUNT]",
          "cell NAME radio [frame COUNT] [share COUNT] [rate COUNT]",
          "cell NAME meshtastic [preset LongFast|MediumFast|ShortFast] [region EU_868|EU_866|US]"
              + " [signed] [frame COUNT] [airtime COUNT]",
          "bridge NAME CELL CELL",
          "node NAME [metered] on CELL...",
          "start all|NODE",
          "wait|leap TIME",
          "crash NODE [before|after commit]",
          "crash NODE before keep",
          "crash NODE at start",
          "remedy NODE TIME",
          "restart|leave|goodbye|suspend|resume NODE",
          "return NODE [after TIME]",
          "backup|fill|free NODE",
          "restore NODE [store]",
          "twin NODE as NAME on CELL...",
          "retire|remove NODE",
          "cut|heal NODE CELL",
          "cut|heal bridge NAME",
          "heal all",
          "mute|unmute|deafen|undeafen NODE CELL",
          "link CELL good|bad",
          "link CELL loss SHARE dup SHARE delay TIME TIME",
          "keep|putback|wipe|vanish|appear CELL",
          "swap CELL CELL",
          "clock NODE true|1970|2099|SHIFT",
          "drift NODE NUMBER",
          "hostile CELL junk|replay|forge|foreign|lie|usurp|will",
          "expect equal within TIME",
          "expect different",
          "expect silent for TIME",
          "expect task TASK STATUS [at NODE] [within TIME]",
          "expect task TASK STATUS within TIME at NODE",
          "expect runs TASK COUNT",
          "expect notice NODE",
          "expect reachable within|throughout TIME",
          "expect finished within TIME",
          "expect air CELL below COUNT percent",
          "NODE adds ACTION for any|NODE [after TASK] [exclusive] [as TASK]",
          "NODE adds ACTION for any|NODE [as TASK] text WORD...",
          "NODE adds COUNT times ACTION for any|NODE [text WORD...]",
          "NODE cancels|reopens|retries TASK");

  /** Minimum length of a word for which a verb is suggested; a shorter one would match too many. */
  private static final int VERB_LETTERS_MIN = 3;

  private static final String TIME = "\\d{1,9}(?:ms|s|m|h|d)";
  private static final String NAME = "[\\p{Alnum}][\\p{Alnum}_.-]*";

  private static final Map<String, String> REGEX_BY_PLACEHOLDER =
      Map.ofEntries(
          Map.entry("NAME", NAME),
          Map.entry("CELL", NAME),
          Map.entry("NODE", NAME),
          Map.entry("TASK", NAME),
          Map.entry("ACTION", NAME),
          Map.entry("WORD", "\\S+"),
          Map.entry("TIME", TIME),
          Map.entry("SHIFT", "[+-]" + TIME),
          Map.entry("COUNT", "\\d{1,9}"),
          Map.entry("NUMBER", "-?\\d{1,18}"),
          Map.entry("SHARE", "0(?:\\.\\d+)?|1(?:\\.0+)?"),
          Map.entry("STATUS", statuses()));

  /** Help texts for the placeholders whose meaning is not obvious. */
  private static final Map<String, String> HELP_BY_PLACEHOLDER = new LinkedHashMap<>();

  private static final Map<String, Pattern> PATTERNS = new LinkedHashMap<>();

  static {
    HELP_BY_PLACEHOLDER.put("TIME", "like 500ms, 30s, 5m, 2h or 90d");
    HELP_BY_PLACEHOLDER.put("SHIFT", "like +5m or -2h");
    HELP_BY_PLACEHOLDER.put("SHARE", "from 0 to 1");
    HELP_BY_PLACEHOLDER.put("COUNT", "a whole number");
    HELP_BY_PLACEHOLDER.put("NUMBER", "a whole number");
    HELP_BY_PLACEHOLDER.put("STATUS", statuses().replace("|", ", "));
    FORMS.forEach(form -> PATTERNS.put(form, pattern(form)));
  }

  private Grammar() {}

  /** Returns what is wrong with a statement and what would be right; empty if it is valid. */
  static Optional<String> syntaxError(Statement statement) {
    if (statement.word(0).equals("at")) {
      return Pattern.matches(TIME, statement.word(1)) && statement.size() > 2
          ? syntaxError(statement.from(2))
          : Optional.of("expected: at TIME STATEMENT" + meanings(List.of("TIME")));
    }
    String text = " " + statement.text();
    if (PATTERNS.values().stream().anyMatch(pattern -> pattern.matcher(text).matches())) {
      return Optional.empty();
    }
    List<String> candidates = FORMS.stream().filter(form -> hasVerbOf(statement, form)).toList();
    return Optional.of(
        candidates.isEmpty()
            ? "unknown statement" + suggestVerb(statement)
            : "expected: " + String.join(", or: ", candidates) + meanings(candidates));
  }

  /** Explains the placeholders in these forms. */
  private static String meanings(List<String> forms) {
    List<String> words =
        forms.stream().flatMap(form -> Arrays.stream(form.split("[^A-Z]+"))).toList();
    String explained =
        HELP_BY_PLACEHOLDER.entrySet().stream()
            .filter(meaning -> words.contains(meaning.getKey()))
            .map(meaning -> meaning.getKey() + ": " + meaning.getValue())
            .collect(Collectors.joining("; "));
    return explained.isEmpty() ? "" : " (" + explained + ")";
  }

  /** Suggests a correction for a misspelt verb in the statement's first or second word. */
  private static String suggestVerb(Statement statement) {
    return suggestVerb(statement.word(0), 0)
        .or(() -> suggestVerb(statement.word(1), 1))
        .map(command -> ", did you mean \"" + command + "\"?")
        .orElse("");
  }

  private static Optional<String> suggestVerb(String typed, int position) {
    Set<String> commands =
        FORMS.stream()
            .map(form -> form.split(" "))
            .filter(words -> words[0].equals("NODE") == (position == 1))
            .flatMap(words -> Arrays.stream(words[position].split("\\|")))
            .collect(Collectors.toCollection(TreeSet::new));
    return typed.length() < VERB_LETTERS_MIN ? Optional.empty() : DidYouMean.of(typed, commands);
  }

  /**
   * Whether the statement has the form's verb; if the form begins with a name, the verb is the
   * second word.
   */
  private static boolean hasVerbOf(Statement statement, String form) {
    String[] words = form.split(" ");
    return words[0].equals("NODE")
        ? Arrays.asList(words[1].split("\\|")).contains(statement.word(1))
        : Arrays.asList(words[0].split("\\|")).contains(statement.word(0))
            && (!words[0].equals("expect")
                || words[1].equals(statement.word(1))
                || !isExpectationKind(statement.word(1)));
  }

  private static boolean isExpectationKind(String word) {
    return FORMS.stream().anyMatch(form -> form.startsWith("expect " + word + " "))
        || FORMS.contains("expect " + word);
  }

  private static Pattern pattern(String form) {
    StringBuilder regex = new StringBuilder();
    for (String token : form.split(" ")) {
      String word = token.replaceAll("^\\[|\\]$", "");
      boolean repeated = word.endsWith("...");
      String one =
          Arrays.stream(word.replace("...", "").split("\\|"))
              .map(w -> REGEX_BY_PLACEHOLDER.getOrDefault(w, Pattern.quote(w)))
              .collect(Collectors.joining("|", " (?:", ")"));
      regex
          .append(token.startsWith("[") ? "(?:" : "")
          // The quantifier is possessive, because backtracking would need a stack frame per word.
          // That is safe: a repetition always ends its form.
          .append(repeated ? "(?:" + one + ")++" : one)
          .append(token.endsWith("]") ? ")?" : "");
    }
    return Pattern.compile(regex.toString());
  }

  private static String statuses() {
    return Stream.concat(
            Stream.of("unknown", "asleep"),
            Arrays.stream(TaskStatus.values()).map(TaskStatus::word))
        .collect(Collectors.joining("|"));
  }
}
