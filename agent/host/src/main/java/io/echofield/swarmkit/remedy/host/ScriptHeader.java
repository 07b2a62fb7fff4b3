package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.text.PastedText;
import io.echofield.swarmkit.remedy.ScriptTimeout;
import io.echofield.swarmkit.remedy.TimeSpan;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The help text and settings in the comments above a script's first command.
 *
 * @param help the first comment that is not a setting; may be empty
 * @param asRoot from {@code # as: root}
 * @param timeoutMillis from {@code # timeout: 30m}
 */
record ScriptHeader(String help, boolean asRoot, long timeoutMillis) {
  /** Characters read first. More is read only if they are all comments, such as a licence. */
  static final int INITIAL_READ_CHARS = 8_192;

  /** Maximum number of characters read from a script. */
  static final int CHARS_MAX = 1 << 20;

  static final long DEFAULT_TIMEOUT_MILLIS = TimeUnit.MINUTES.toMillis(10);

  /** Maximum timeout of a script. The unit {@code echofield-root@.service} allows a little more. */
  static final long TIMEOUT_MILLIS_MAX = TimeUnit.HOURS.toMillis(12);

  private static final long TIMEOUT_MILLIS_MIN = 1_000;

  /** Maximum length of the help text, limited by the messages that carry it to peers. */
  private static final int HELP_BYTES_MAX = 100;

  private static final Pattern SETTING = Pattern.compile("(?is)#+\\s*(as|timeout)\\s*:(.*)");

  /** Matches a misspelt setting, which must not be mistaken for an ordinary comment. */
  private static final Pattern MISSPELT_SETTING =
      Pattern.compile(
          "(?i)#+\\s*(?:(?:as|user|run[ _-]?as)[ :=]+root|time-?out[ :=]+(?:none|[0-9]\\S*))");

  /** Whether the header ends within this text, that is, whether the text contains a command. */
  static boolean containsCommand(String text) {
    return !text.lines().map(String::strip).allMatch(ScriptHeader::isBlankOrComment);
  }

  private static boolean isBlankOrComment(String line) {
    return line.isEmpty() || line.startsWith("#");
  }

  /** Parses the beginning of a script. A compiled program gets the defaults. */
  static Decoded<ScriptHeader> read(String text) {
    ScriptHeader header = new ScriptHeader("", false, DEFAULT_TIMEOUT_MILLIS);
    List<String> lines = List.of(PastedText.withPlainSpaces(text).split("\n", -1));
    Set<String> seenKeys = new TreeSet<>();
    boolean inHeader = true;
    for (int i = 0; i < lines.size(); i++) {
      String line = inHeader ? lines.get(i).strip() : lines.get(i).stripTrailing();
      inHeader &= isBlankOrComment(line);
      if (line.startsWith("#!")) {
        continue;
      }
      Decoded<ScriptHeader> next =
          inHeader ? header.applyHeaderLine(line, seenKeys) : header.checkBodyLine(line);
      switch (next) {
        case Decoded.Accepted(var value) -> header = value;
        case Decoded.Rejected(var reason) -> {
          return new Decoded.Rejected<>("line " + (i + 1) + ": " + reason);
        }
      }
      if (header.asRoot && header.timeoutMillis > TIMEOUT_MILLIS_MAX) {
        return new Decoded.Rejected<>(
            "line "
                + (i + 1)
                + ": a script that runs as root needs a timeout; let it start a service");
      }
    }
    return new Decoded.Accepted<>(header);
  }

  /** Applies a line above the first command; {@code seenKeys} holds the keys set so far. */
  private Decoded<ScriptHeader> applyHeaderLine(String line, Set<String> seenKeys) {
    Matcher setting = SETTING.matcher(line);
    if (!setting.matches()) {
      String remark = OneLine.of(line.replaceFirst("^#+", "").strip(), HELP_BYTES_MAX).strip();
      if (MISSPELT_SETTING.matcher(line).matches()) {
        return new Decoded.Rejected<>("invalid setting; write `# as: root` or `# timeout: 30m`");
      }
      return new Decoded.Accepted<>(
          new ScriptHeader(help.isEmpty() ? remark : help, asRoot, timeoutMillis));
    }
    String key = setting.group(1).toLowerCase(Locale.ROOT);
    String value = setting.group(2).strip();
    if (!seenKeys.add(key)) {
      return new Decoded.Rejected<>(key + " is set twice; remove one");
    } else if (key.equals(ProgramHandler.RUN_AS)) {
      return value.equals(ProgramHandler.ROOT)
          ? new Decoded.Accepted<>(new ScriptHeader(help, true, timeoutMillis))
          : new Decoded.Rejected<>(
              "write `# as: root`, or remove the line to run as the node's user");
    }
    if (value.equalsIgnoreCase("none")) {
      return new Decoded.Accepted<>(new ScriptHeader(help, asRoot, ScriptTimeout.NONE_MILLIS));
    }
    OptionalLong millis = TimeSpan.millis(value);
    return millis.orElse(0) >= TIMEOUT_MILLIS_MIN && millis.orElse(0) <= TIMEOUT_MILLIS_MAX
        ? new Decoded.Accepted<>(new ScriptHeader(help, asRoot, millis.getAsLong()))
        : new Decoded.Rejected<>("the timeout must be 1s to 12h, or none; write `# timeout: 30m`");
  }

  /** Rejects a setting below the first command, where it would be silently ignored. */
  private Decoded<ScriptHeader> checkBodyLine(String line) {
    return SETTING.matcher(line).matches() && MISSPELT_SETTING.matcher(line).matches()
        ? new Decoded.Rejected<>("move this setting above the first command")
        : new Decoded.Accepted<>(this);
  }
}
