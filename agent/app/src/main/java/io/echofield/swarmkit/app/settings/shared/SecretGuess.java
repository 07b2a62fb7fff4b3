package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects lines that probably contain a secret. Comments are checked too, because they are shared
 * with the text.
 */
final class SecretGuess {
  /** Matches likely secrets in shared settings. */
  private static final Pattern SETTINGS_SECRET =
      Pattern.compile(
          "(?i)(?<=://)[^\\s/@:]{0,64}:[^\\s/@]{1,256}@"
              + "|(?:password|passwd|secret|token|api[_-]?key|(?<=[?&])(?:key|auth|pass))=[^\\s&]"
              + "|--(?:password|secret|token|authpair|authorization)[ =]\\S");

  private static final String SECRET_NAME =
      "(?i:pass(?:word|wd|phrase)|secret|token|(?:api|access|auth|private|secret)[_-]?key"
          + "|(?<![a-z])(?:(?:db|ssh)?pass|pw|psk)|_pwd)";

  /**
   * A lookahead for a literal value. It excludes variables, placeholders, paths, options and
   * booleans.
   */
  private static final String LITERAL_START =
      "(?![-$`{%<(\\[/~*.,+)=\\\\\\s\"']|(?i:true|false|none|null|yes|off)(?![\\w-])|https?://|file:|env:)";

  private static final String QUOTED =
      "(?:'" + LITERAL_START + "[^']{3,}+'|\"" + LITERAL_START + "[^\"$`]{3,}+\")";
  private static final String WORD = LITERAL_START + "[^\\s\"'$`&;()\\[{]{3,}+(?![$`(\\[{])";
  private static final String VALUE = "(?:" + QUOTED + "|" + WORD + ")";

  private static final Pattern SCRIPT_SECRET =
      Pattern.compile(
          String.join(
              "|",
              SECRET_NAME + "[\"']?]?(?:: str)?\\s*+(?:=>|:=|=|:)\\s*+[bru]?" + QUOTED,
              "(?<=://)[^\\s/@:]{0,64}:" + LITERAL_START + "[^\\s/@]{1,256}@",
              "(?<=[?&])(?:\\w{0,32}" + SECRET_NAME + "|key|auth)=" + WORD,
              "--(?!no-|ask-)[a-z-]{0,32}(?:"
                  + SECRET_NAME
                  + "|authpair|authorization)[ =](?![|>#]|\\d>)"
                  + VALUE,
              "(?i:authorization[\"']?: *[\"']?(?:bearer|basic|token) |[\"'][a-z-]{1,32}-(?:key|token): )"
                  + WORD,
              "\\bcurl\\b[^|;]{0,256} (?:-[a-zA-Z]*u|--user) ?[\"']?[^\\s:]+:" + WORD,
              "\\b(?:sshpass -p ?|(?:mysql|mariadb)[^|;&]{0,256} -p|mosquitto_[^|;&]{0,256} -P )"
                  + VALUE,
              "-----BEGIN [A-Z ]*PRIVATE KEY-----(?![\"'])",
              "\\b(?:gh[pos]_|github_pat_|glpat-|xox[bp]-|AKIA|hooks.slack.com/services/)[\\w/-]{16}"));

  /**
   * Matches an unquoted value assigned to a secret's name. It applies only in shell scripts and
   * strings; elsewhere such a value is a variable.
   */
  private static final Pattern UNQUOTED =
      Pattern.compile(
          SECRET_NAME
              + "(?::?=|:-)"
              + WORD
              + "(?<!,)(?!\\))|^\\s*+\\w{0,32}"
              + SECRET_NAME
              + "(?::| =) "
              + WORD
              + "$");

  private static final Pattern NON_SHELL_SHEBANG =
      Pattern.compile("\\s*#!(?!.*\\b(?:ba|da|k|z|a)?sh\\b)");

  private SecretGuess() {}

  static void checkSettings(String source, String yaml, Faults faults) {
    String advice = "write this line into each machine's own file";
    refuse(source, yaml, line -> SETTINGS_SECRET.matcher(line).results(), advice, faults);
  }

  static void checkScript(String source, String text, Faults faults) {
    boolean isShell = !NON_SHELL_SHEBANG.matcher(text).lookingAt();
    String advice = "let the script read it from a file on each machine";
    refuse(source, text, line -> secrets(line, isShell), advice, faults);
  }

  private static Stream<MatchResult> secrets(String line, boolean isShell) {
    return Stream.concat(
        SCRIPT_SECRET.matcher(line).results(),
        UNQUOTED.matcher(line).results().filter(word -> isShell || isInString(line, word.start())));
  }

  private static boolean isInString(String line, int index) {
    return line.chars().limit(index).filter(c -> c == '"' || c == '\'').count() % 2 == 1;
  }

  private static void refuse(
      String source,
      String text,
      Function<String, Stream<MatchResult>> guess,
      String advice,
      Faults faults) {
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      for (MatchResult secret : guess.apply(lines.get(i)).limit(1).toList()) {
        faults.add(
            Origin.file(source, i + 1, secret.start() + 1),
            "this looks like a secret, and brokers and all members can read shared settings for ever; "
                + advice
                + ", or share it with --allow-secrets");
      }
    }
  }
}
