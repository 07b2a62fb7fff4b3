package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.text.Texts;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Formats and parses the reason why a script failed. The ledger stores it, so the wording must
 * never change.
 */
public final class ScriptEnd {
  private static final String KILLED_PREFIX = "the script was killed after ";

  private static final String ENDED_PREFIX = "the script ended with ";

  private static final String EXIT_CODE_PREFIX = ENDED_PREFIX + "exit code ";

  private static final String STRAYS_PREFIX = "stopped what it left running: ";
  private static final Pattern STRAYS_AT_END =
      Pattern.compile("(?m)^\\((" + STRAYS_PREFIX + ".*)\\)\\z");
  private static final int STRAYS_NAMED_MAX = 4;

  private ScriptEnd() {}

  /** Names the background processes that were stopped, and says how to keep them. */
  public static String describeStrays(List<String> names) {
    List<String> distinct = names.stream().map(Texts::withoutControls).distinct().toList();
    return STRAYS_PREFIX
        + String.join(", ", distinct.stream().limit(STRAYS_NAMED_MAX).toList())
        + (distinct.size() > STRAYS_NAMED_MAX ? " and others" : "")
        + "; to keep a program running, schedule a script with `# timeout: none`";
  }

  /** Returns {@link #describeStrays} as the last line of a script's result. */
  public static String straysLine(List<String> names) {
    return "(" + describeStrays(names) + ")";
  }

  /**
   * Returns the text of {@link #describeStrays} if it is the last line of a result, in brackets.
   */
  public static Optional<String> straysIn(String result) {
    return STRAYS_AT_END.matcher(result).results().map(found -> found.group(1)).findFirst();
  }

  public static String timeoutReason(String timeout) {
    return KILLED_PREFIX + "its timeout of " + timeout;
  }

  public static boolean isKilled(String reason) {
    return reason.startsWith(KILLED_PREFIX);
  }

  /**
   * Whether a failure reason indicates that the script exited with an error, rather than being
   * killed.
   */
  public static boolean isEnded(String reason) {
    return reason.startsWith(ENDED_PREFIX);
  }

  public static String exitReason(int code) {
    return EXIT_CODE_PREFIX + code;
  }

  /** Returns the exit code in a reason from {@link #exitReason}; empty for any other reason. */
  public static Optional<String> exitCode(String reason) {
    return Optional.of(reason)
        .filter(text -> text.matches(EXIT_CODE_PREFIX + "-?[0-9]+"))
        .map(text -> text.substring(EXIT_CODE_PREFIX.length()));
  }
}
