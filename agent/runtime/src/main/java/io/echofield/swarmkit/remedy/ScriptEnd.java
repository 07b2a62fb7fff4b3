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
  private static final String KILLED = "the script was killed after ";

  private static final String ENDED = "the script ended with ";

  private static final String EXIT = ENDED + "exit code ";

  private static final String STRAYS = "stopped what it left running: ";
  private static final Pattern STRAYS_AT_END = Pattern.compile("(?m)^\\((" + STRAYS + ".*)\\)\\z");
  private static final int STRAYS_NAMED_MAX = 4;

  private ScriptEnd() {}

  /** Names the background processes that were stopped, and says how to keep them. */
  public static String strays(List<String> names) {
    List<String> distinct = names.stream().map(Texts::withoutControls).distinct().toList();
    return STRAYS
        + String.join(", ", distinct.stream().limit(STRAYS_NAMED_MAX).toList())
        + (distinct.size() > STRAYS_NAMED_MAX ? " and others" : "")
        + "; to keep a program running, schedule a script with `# timeout: none`";
  }

  /** Returns {@link #strays} as the last line of a script's result. */
  public static String straysLine(List<String> names) {
    return "(" + strays(names) + ")";
  }

  /** Returns the text of {@link #strays} if it is the last line of a result, in brackets. */
  public static Optional<String> straysIn(String result) {
    return STRAYS_AT_END.matcher(result).results().map(found -> found.group(1)).findFirst();
  }

  public static String killed(String timeout) {
    return KILLED + "its timeout of " + timeout;
  }

  public static boolean isKilled(String reason) {
    return reason.startsWith(KILLED);
  }

  /** Whether a reason says that a script ended by itself, with an error. */
  public static boolean isEnded(String reason) {
    return reason.startsWith(ENDED);
  }

  public static String exited(int code) {
    return EXIT + code;
  }

  /** Returns the exit code in a reason from {@link #exited}; empty for any other reason. */
  public static Optional<String> exitCode(String reason) {
    return Optional.of(reason)
        .filter(text -> text.matches(EXIT + "-?[0-9]+"))
        .map(text -> text.substring(EXIT.length()));
  }
}
