package io.echofield.swarmkit.machine.service;

import java.util.Arrays;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises init scripts that certainly have the command {@code status}.
 *
 * <p>Others must not be called with it: some start their service at every word except {@code stop},
 * or pass the word on to a program that does. So whatever is unclear here counts as no status.
 */
final class StatusCommand {
  /** These run the script and have the command themselves. */
  private static final Pattern RUN_BY =
      Pattern.compile(
          "\\A#!\\s*(?:\\S*/env\\s+)?(?:/lib/init/init-d-script|(?:/usr)?/sbin/openrc-run)\\s");

  /** The same helper of Debian in the form for systems that need a shell in the first line. */
  private static final Pattern HANDS_OVER =
      Pattern.compile("(?m)(?:^|[\\s;])(?:\\.|source)\\s+/lib/init/init-d-script\\s*$");

  private static final Pattern TEXT_FOLLOWS =
      Pattern.compile("(?<!<)<<-?\\s*[\"'\\\\]?([A-Za-z_]\\w*)");

  private static final Pattern QUOTED_OR_REMARK =
      Pattern.compile("(?s)\\\\.|'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|(?<![^\\s;&|()])#[^\\n]*+");

  /** What follows {@code in} or the end of another case, up to the bracket. */
  private static final Pattern LABEL =
      Pattern.compile(
          "(?:;;&?|;&|\\sin\\s)\\s*+\\(?\\s*+((?:[^\\s()|;]++\\s*+\\|\\s*+)*+[^\\s()|;]++)\\s*+\\)");

  private static final Pattern STATUS = Pattern.compile("\\w?status");

  /** A case for one of these as well does more than to tell the status. */
  private static final Pattern ACTS =
      Pattern.compile("(?<![\\w-])\\w?(?:start|stop|(?:force-)?re(?:start|load))(?![\\w-])|\\*");

  private static final Pattern COMPARISON =
      Pattern.compile("(?:(?:\\[|\\btest)\\s.*\\s=|(?<!!)==|\\seq)\\s*\\w?status(?![\\w-])");

  private StatusCommand() {}

  /** {@code script}: its text, in which no line continues the one before. */
  static boolean isIn(String script) {
    if (RUN_BY.matcher(script).find()) {
      return true;
    }
    String code = QUOTED_OR_REMARK.matcher(withoutTexts(script)).replaceAll(StatusCommand::plain);
    return HANDS_OVER.matcher(code).find()
        || LABEL.matcher(code).results().anyMatch(found -> isOnlyStatus(found.group(1)))
        || code.lines()
            .flatMap(line -> Arrays.stream(line.split(";")))
            .anyMatch(part -> COMPARISON.matcher(part).find() && !ACTS.matcher(part).find());
  }

  private static boolean isOnlyStatus(String label) {
    return Arrays.stream(label.split("\\|"))
            .anyMatch(word -> STATUS.matcher(word.strip()).matches())
        && !ACTS.matcher(label).find();
  }

  /** Leaves out what the script only prints: the lines up to a word after {@code <<}. */
  private static String withoutTexts(String script) {
    StringBuilder code = new StringBuilder();
    String end = "";
    for (String line : script.lines().toList()) {
      if (end.isEmpty()) {
        code.append(line).append('\n');
        end = TEXT_FOLLOWS.matcher(line).results().map(at -> at.group(1)).findFirst().orElse("");
      } else if (line.strip().equals(end)) {
        end = "";
      }
    }
    return code.toString();
  }

  /** Only single words in quotes are compared; others are texts for people. */
  private static String plain(MatchResult found) {
    String text = found.group();
    if (text.startsWith("#")) {
      return "";
    }
    String word = text.startsWith("\\") ? text.substring(1) : text.substring(1, text.length() - 1);
    boolean isText = word.chars().anyMatch(Character::isWhitespace);
    return isText ? "_" : Matcher.quoteReplacement(word);
  }
}
