package io.echofield.swarmkit.machine.service;

import java.util.Arrays;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects init scripts that definitely support the {@code status} command.
 *
 * <p>Other scripts must not be called with {@code status}: some start their service for any
 * argument except {@code stop}, or pass it to a program that does. So in case of doubt, the command
 * is treated as unsupported.
 */
final class StatusCommand {
  /** Matches the {@code #!} line of interpreters that implement {@code status} themselves. */
  private static final Pattern HELPER_SHEBANG =
      Pattern.compile(
          "\\A#!\\s*(?:\\S*/env\\s+)?(?:/lib/init/init-d-script|(?:/usr)?/sbin/openrc-run)\\s");

  /**
   * Matches a line that sources Debian's {@code init-d-script}, as on systems whose {@code #!} line
   * must name a shell.
   */
  private static final Pattern SOURCES_HELPER =
      Pattern.compile("(?m)(?:^|[\\s;])(?:\\.|source)\\s+/lib/init/init-d-script\\s*$");

  private static final Pattern HEREDOC_START =
      Pattern.compile("(?<!<)<<-?\\s*[\"'\\\\]?([A-Za-z_]\\w*)");

  private static final Pattern QUOTED_OR_COMMENT =
      Pattern.compile("(?s)\\\\.|'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|(?<![^\\s;&|()])#[^\\n]*+");

  /** Matches the pattern of a shell {@code case} branch. */
  private static final Pattern CASE_LABEL =
      Pattern.compile(
          "(?:;;&?|;&|\\sin\\s)\\s*+\\(?\\s*+((?:[^\\s()|;]++\\s*+\\|\\s*+)*+[^\\s()|;]++)\\s*+\\)");

  private static final Pattern STATUS = Pattern.compile("\\w?status");

  /**
   * Matches commands that change the service. A branch that also handles one of them does more than
   * report the status.
   */
  private static final Pattern MUTATING_COMMAND =
      Pattern.compile("(?<![\\w-])\\w?(?:start|stop|(?:force-)?re(?:start|load))(?![\\w-])|\\*");

  private static final Pattern COMPARISON =
      Pattern.compile("(?:(?:\\[|\\btest)\\s.*\\s=|(?<!!)==|\\seq)\\s*\\w?status(?![\\w-])");

  private StatusCommand() {}

  /** Whether a script supports {@code status}. Continuation lines must already be joined. */
  static boolean isSupportedBy(String script) {
    if (HELPER_SHEBANG.matcher(script).find()) {
      return true;
    }
    String code =
        QUOTED_OR_COMMENT.matcher(withoutHeredocs(script)).replaceAll(StatusCommand::simplifyToken);
    return SOURCES_HELPER.matcher(code).find()
        || CASE_LABEL.matcher(code).results().anyMatch(found -> isOnlyStatus(found.group(1)))
        || code.lines()
            .flatMap(line -> Arrays.stream(line.split(";")))
            .anyMatch(
                part -> COMPARISON.matcher(part).find() && !MUTATING_COMMAND.matcher(part).find());
  }

  private static boolean isOnlyStatus(String label) {
    return Arrays.stream(label.split("\\|"))
            .anyMatch(word -> STATUS.matcher(word.strip()).matches())
        && !MUTATING_COMMAND.matcher(label).find();
  }

  /** Removes the bodies of here-documents. */
  private static String withoutHeredocs(String script) {
    StringBuilder code = new StringBuilder();
    String end = "";
    for (String line : script.lines().toList()) {
      if (end.isEmpty()) {
        code.append(line).append('\n');
        end = HEREDOC_START.matcher(line).results().map(at -> at.group(1)).findFirst().orElse("");
      } else if (line.strip().equals(end)) {
        end = "";
      }
    }
    return code.toString();
  }

  /**
   * Unquotes a single word, and discards comments and quoted strings with spaces, which are
   * messages.
   */
  private static String simplifyToken(MatchResult found) {
    String text = found.group();
    if (text.startsWith("#")) {
      return "";
    }
    String word = text.startsWith("\\") ? text.substring(1) : text.substring(1, text.length() - 1);
    boolean isText = word.chars().anyMatch(Character::isWhitespace);
    return isText ? "_" : Matcher.quoteReplacement(word);
  }
}
