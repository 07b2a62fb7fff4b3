package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.process.ProcessTable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an init script reveals about its service. Found by reading the script, without running it.
 *
 * @param namesPidFile whether the script itself contains the path of the pid file
 * @param pidFiles possible paths, the most likely first
 * @param program the program file, if the script names it
 * @param leavesPidFile whether the pid file stays after a stop, as after a crash
 * @param hasStatus whether the script definitely supports the {@code status} command
 * @param text the script without comments, quotes and backslashes, its variables replaced
 */
record InitScriptFacts(
    String name,
    boolean namesPidFile,
    List<Path> pidFiles,
    Optional<String> program,
    boolean leavesPidFile,
    boolean hasStatus,
    String text) {
  private static final Pattern BLANK_LINES = Pattern.compile("(?:[ \\t]*+\\R){2,}+");

  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?m)^\\s*(?:(?:export|readonly|local)\\s+)?([A-Za-z_]\\w*)="
              + "(\"[^\"\\n]*\"|'[^'\\n]*'|[^\\s;#]*)");

  /**
   * Matches a variable reference. The length of a default value is limited, or each open brace
   * would scan its whole line.
   */
  private static final Pattern VARIABLE_REFERENCE =
      Pattern.compile("\\$(?:([A-Za-z_]\\w*)|\\{([A-Za-z_]\\w*)(?::?-([^}\\n]{0,255}+))?\\})");

  private static final Pattern EXEC_OPTION =
      Pattern.compile(
          "(?:\\s-x\\s*|\\s--exec[= ]\\s*|\\s--startas[= ]\\s*|\\s-a\\s*)[\"']?(/[^\\s\"';]+)");
  private static final Pattern CREATES_PID_FILE =
      Pattern.compile(
          "start-stop-daemon(?:(?!\\s--\\s)[^\\n])*\\s(?:-[A-Za-z]*m|--make-pidfile)\\s");
  private static final Pattern REMOVES_PID_FILE =
      Pattern.compile("(?i)--remove-pidfile|\\bkillproc\\s|\\b(?:rm|unlink)\\s[^\\n]*pid");

  /**
   * Matches the start section of a script. If that section removes the pid file, the previous stop
   * must have left it.
   */
  private static final Pattern START_SECTION =
      Pattern.compile("(?s)\\bstart\\)\\s.*?;;|\\b(?:\\w+_)?start\\s*\\(\\)\\s*\\{.*?\\n\\}");

  private static final Pattern OWN_NAME =
      Pattern.compile(
          "(?:\\$\\(|`)(?:/usr/bin/)?basename\\s+\"?\\$\\{?0\\}?\"?(?:\\)|`)|\\$\\{0##\\*/\\}");

  /** Matches overlong lines, which are truncated because some searches take quadratic time. */
  private static final Pattern LONG_LINE = Pattern.compile("(?m)^(.{4096}).+$");

  private static final int DEPTH_MAX = 8;
  private static final int PATH_CHARS_MAX = 4_096;

  /** Matches wrappers and shells, which exec the program that their arguments or a script name. */
  private static final Pattern LAUNCHER =
      Pattern.compile(
          "(?:ba|da|k|z|a)?sh|busybox|env|nice|ionice|nohup|setsid|setpriv|su|sudo|runuser|timeout"
              + "|taskset|chrt|stdbuf|daemon|authbind|chpst|start-stop-daemon");

  private static final Pattern INTERPRETER =
      Pattern.compile("(?:python|perl|ruby|node|java|php|lua|sh|bash|dash).{0,5}");

  private static final byte[] ELF = {0x7f, 'E', 'L', 'F'};

  static InitScriptFacts parse(String name, String text) {
    // Remove zero bytes, which a crash may leave and paths must not contain. Collapse blank lines,
    // which line-anchored searches would scan repeatedly.
    String intact = BLANK_LINES.matcher(text.replace("\0", "")).replaceAll("\n");
    String joined =
        OWN_NAME
            .matcher(intact.replaceAll("\\\\\\r?\\n", " "))
            .replaceAll(Matcher.quoteReplacement(name));
    String lines = LONG_LINE.matcher(joined).replaceAll("$1");
    Map<String, String> variables = new TreeMap<>();
    ASSIGNMENT
        .matcher(lines)
        .results()
        .forEach(
            found -> variables.put(found.group(1), found.group(2).replaceAll("^[\"']|[\"']$", "")));
    String expanded = expand(lines.replaceAll("(?m)^\\s*#.*$", ""), variables);
    String unquoted = expanded.replaceAll("[\"'\\\\]", "");
    Map<String, String> values = new TreeMap<>();
    variables.forEach((key, value) -> values.put(key, expand(value, variables)));
    List<String> named = new PidFileParser(values, lines, unquoted).find();
    List<Path> files = new ArrayList<>(named.stream().map(Path::of).toList());
    files.add(Path.of("/run", name + ".pid"));
    files.add(Path.of("/run", name, name + ".pid"));
    Optional<String> program =
        EXEC_OPTION
            .matcher(expanded)
            .results()
            .map(found -> found.group(1))
            .findFirst()
            .or(() -> Optional.ofNullable(values.get("DAEMON")))
            .filter(path -> path.startsWith("/") && !path.contains("$"));
    program
        .map(path -> Path.of("/run", baseName(path) + ".pid"))
        .filter(file -> !files.contains(file))
        .ifPresent(files::add); // the default of the LSB helper functions
    return new InitScriptFacts(
        name,
        !named.isEmpty(),
        files,
        program,
        leavesPidFile(unquoted, named),
        StatusCommand.isSupportedBy(lines),
        unquoted);
  }

  /**
   * Whether the pid file remains after the service stops. Daemons remove pid files that they wrote,
   * but init scripts may not.
   */
  private static boolean leavesPidFile(String unquoted, List<String> pidFiles) {
    boolean makes =
        CREATES_PID_FILE.matcher(unquoted).find()
            || isArgumentOf("(?:>\\|?|\\btee\\s)", pidFiles, unquoted);
    String rest = START_SECTION.matcher(unquoted).replaceAll("");
    return makes
        && !REMOVES_PID_FILE.matcher(rest).find()
        && !isArgumentOf("\\b(?:rm|unlink)\\s", pidFiles, rest);
  }

  /** Whether the script passes one of the pid files to the given command. */
  private static boolean isArgumentOf(String command, List<String> pidFiles, String text) {
    return pidFiles.stream()
        .map(file -> Pattern.quote(Path.of(file).getFileName().toString()))
        .anyMatch(
            file -> Pattern.compile(command + "[^\\n;|&]*" + file + "\\b").matcher(text).find());
  }

  /**
   * Expands shell variables. Stops if the text grows too much, as with a self-referencing variable.
   */
  private static String expand(String text, Map<String, String> variables) {
    AtomicLong budget = new AtomicLong(PATH_CHARS_MAX + (long) DEPTH_MAX * text.length());
    String result = text;
    for (int depth = 0; depth < DEPTH_MAX && result.contains("$"); depth++) {
      result =
          VARIABLE_REFERENCE
              .matcher(result)
              .replaceAll(found -> {
                String name = found.group(1) == null ? found.group(2) : found.group(1);
                String value = variables.get(name);
                String fallback = found.group(3) == null ? found.group() : found.group(3);
                boolean fits = value != null && budget.addAndGet(-value.length()) >= 0;
                return Matcher.quoteReplacement(fits ? value : fallback);
              });
    }
    return result;
  }

  /**
   * Uses a process's executable to decide whether it is the service or an unrelated process that
   * reused the PID.
   *
   * @param file the program that it runs; empty if that is not visible
   */
  PidFile.Holder identify(ProcessTable.Stat stat, Optional<Path> file, List<String> words) {
    boolean isMentioned = file.map(path -> text.contains("/" + path.getFileName())).orElse(false);
    if (program.isEmpty()) {
      boolean isNamed =
          stat.name().contains(name) || words.stream().anyMatch(word -> word.contains(name));
      return isNamed || isMentioned ? PidFile.Holder.SERVICE : PidFile.Holder.UNKNOWN;
    }
    String wanted = program.get();
    boolean isSame =
        words.contains(wanted)
            || file.map(path -> path.equals(realPath(wanted)) || path.equals(Path.of(wanted)))
                .orElse(false);
    if (isSame) {
      // Arguments distinguish services that share an interpreter. Other programs may rewrite their
      // arguments.
      List<String> own = words.stream().skip(1).filter(InitScriptFacts::isDistinctive).toList();
      return own.isEmpty()
              || !baseNameMatches(INTERPRETER, wanted)
              || own.stream().anyMatch(this::mentions)
          ? PidFile.Holder.SERVICE
          : PidFile.Holder.UNKNOWN;
    }
    boolean isOther = file.isPresent() && !isMentioned && !isLauncher(wanted) && isBinary(wanted);
    return isOther ? PidFile.Holder.OTHER : PidFile.Holder.UNKNOWN;
  }

  /** Whether a program, such as a shell, may exec any other program. */
  static boolean isLauncher(String program) {
    return baseNameMatches(LAUNCHER, program);
  }

  private static boolean isDistinctive(String argument) {
    return argument.length() > 2 && !argument.startsWith("-");
  }

  private boolean mentions(String words) {
    return text.contains(words.replaceAll("[\"'\\\\]", ""));
  }

  private static boolean baseNameMatches(Pattern kind, String program) {
    return kind.matcher(baseName(program)).matches();
  }

  /** Returns the name of a program without its folder. */
  static String baseName(String program) {
    return program.substring(program.lastIndexOf('/') + 1);
  }

  /**
   * Whether a program is an ELF binary rather than a script, which could exec any other program.
   */
  private static boolean isBinary(String program) {
    try (InputStream file = Files.newInputStream(Path.of(program))) {
      return Arrays.equals(file.readNBytes(ELF.length), ELF);
    } catch (IOException e) {
      return false; // The file was removed or is unreadable.
    }
  }

  private static Path realPath(String program) {
    try {
      return Path.of(program).toRealPath();
    } catch (IOException e) {
      // The program was removed or replaced while running; compare its unresolved path.
      return Path.of(program);
    }
  }
}
