package io.echofield.swarmkit.machine.service;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the pid files of an init script from its variables, options and commands.
 *
 * <p>Recognises these idioms from published scripts: {@code echo $! >FILE}, {@code >|}, {@code >>},
 * {@code tee}, {@code $$} before an {@code exec}, {@code kill $(cat FILE)}, {@code pkill -F}.
 */
final class PidFileParser {
  private static final String FILE = "([^\\s;|&()<>`]+)";
  private static final String REDIRECT =
      "\\s*(?:>>?\\|?|\\|\\s*(?:sudo\\s+)?tee\\s(?:\\s*-a\\s)?)\\s*";

  private static final Pattern VARIABLE = Pattern.compile("(?i)PID(_?FILE)?|.*_PID_?FILE");
  private static final Pattern COMMENT = Pattern.compile("(?m)^#\\s*pidfile:\\s*(/\\S+)");
  private static final Pattern OPTION =
      Pattern.compile("\\s(?:-p\\s*|--?[\\w.-]*pid[\\w-]*(?:=|\\s+))(/[^\\s;]+)");

  /** Matches a command that writes {@code $!} or {@code $$} to a file. */
  private static final Pattern PID_WRITE =
      Pattern.compile("\\$(?:[!$]|\\{[!$]\\})" + REDIRECT + FILE);

  private static final Pattern FILE_WRITE = Pattern.compile("(?<![0-9&<>])" + REDIRECT + FILE);
  private static final Pattern FILE_USE =
      Pattern.compile(
          "(?:\\b(?:cat|head|rm|unlink|pkill|pgrep)\\s|(?<!<)<(?!<))\\s*([^\\n;|&()<>`]+)");
  private static final Pattern CD_COMMAND = Pattern.compile("\\bcd\\s+(/[^\\s;|&()]*)");

  /**
   * Matches commands to ignore: those whose options do not name a pid file, and those that only
   * signal another program.
   */
  private static final Pattern IGNORED_COMMAND =
      Pattern.compile(
          "\\b(?:(?:mkdir|cp|install)\\s|kill\\s+-(?:s\\s*)?(?:SIG)?(?:0|1|10|12|HUP|USR[12])\\b)"
              + "[^\\n;&|]*");

  private static final Pattern PID_FILE_NAME =
      Pattern.compile("(?i)(?:.*[^a-z])?pid(?:file)?(?:[^a-z/][^/]*)?");

  private final Map<String, String> variables;
  private final String textWithComments;
  private final String text;

  /**
   * Creates an instance.
   *
   * @param text the script without comments, quotes and backslashes, its variables replaced
   */
  PidFileParser(Map<String, String> variables, String textWithComments, String text) {
    this.variables = variables;
    this.textWithComments = textWithComments;
    this.text = text;
  }

  /** Returns absolute paths, the most likely first. */
  List<String> find() {
    String own = IGNORED_COMMAND.matcher(text).replaceAll("");
    List<String> files = new ArrayList<>();
    variables.forEach((name, value) -> {
      if (VARIABLE.matcher(name).matches()) {
        files.add(value);
      }
    });
    findAll(OPTION, own).forEach(files::add);
    findAll(COMMENT, textWithComments).forEach(files::add);
    findAll(PID_WRITE, own).map(this::toAbsolute).forEach(files::add);
    findAll(FILE_WRITE, own)
        .filter(PidFileParser::looksLikePidFile)
        .map(this::toAbsolute)
        .forEach(files::add);
    List<String> known = usablePaths(files);
    return known.isEmpty()
        ? usablePaths(
            findAll(FILE_USE, own)
                .flatMap(words -> Stream.of(words.split("\\s+")))
                .filter(PidFileParser::looksLikePidFile)
                .map(this::toAbsolute)
                .toList())
        : known;
  }

  private static Stream<String> findAll(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1));
  }

  private static boolean looksLikePidFile(String file) {
    return PID_FILE_NAME.matcher(file).matches();
  }

  /**
   * Completes a relative path with the folder that the script changes to, if there is exactly one.
   */
  private String toAbsolute(String file) {
    List<String> folders = findAll(CD_COMMAND, text).distinct().toList();
    return file.startsWith("/") || folders.size() != 1
        ? file
        : Path.of(folders.getFirst()).resolve(file).normalize().toString();
  }

  private static List<String> usablePaths(List<String> files) {
    return files.stream()
        .filter(file -> file.matches("/[^$`*?\\[{]+") && !file.startsWith("/dev/"))
        .distinct()
        .toList();
  }
}
