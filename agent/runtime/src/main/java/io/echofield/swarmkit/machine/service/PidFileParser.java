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
  private static final String INTO = "\\s*(?:>>?\\|?|\\|\\s*(?:sudo\\s+)?tee\\s(?:\\s*-a\\s)?)\\s*";

  private static final Pattern VARIABLE = Pattern.compile("(?i)PID(_?FILE)?|.*_PID_?FILE");
  private static final Pattern COMMENT = Pattern.compile("(?m)^#\\s*pidfile:\\s*(/\\S+)");
  private static final Pattern OPTION =
      Pattern.compile("\\s(?:-p\\s*|--?[\\w.-]*pid[\\w-]*(?:=|\\s+))(/[^\\s;]+)");

  /** Matches a command that writes {@code $!} or {@code $$} to a file. */
  private static final Pattern OWN_NUMBER = Pattern.compile("\\$(?:[!$]|\\{[!$]\\})" + INTO + FILE);

  private static final Pattern WRITTEN = Pattern.compile("(?<![0-9&<>])" + INTO + FILE);
  private static final Pattern USED =
      Pattern.compile(
          "(?:\\b(?:cat|head|rm|unlink|pkill|pgrep)\\s|(?<!<)<(?!<))\\s*([^\\n;|&()<>`]+)");
  private static final Pattern IN_FOLDER = Pattern.compile("\\bcd\\s+(/[^\\s;|&()]*)");

  /**
   * Matches commands to ignore: those whose options do not name a pid file, and those that only
   * signal another program.
   */
  private static final Pattern OTHER =
      Pattern.compile(
          "\\b(?:(?:mkdir|cp|install)\\s|kill\\s+-(?:s\\s*)?(?:SIG)?(?:0|1|10|12|HUP|USR[12])\\b)"
              + "[^\\n;&|]*");

  private static final Pattern NAMED_SO =
      Pattern.compile("(?i)(?:.*[^a-z])?pid(?:file)?(?:[^a-z/][^/]*)?");

  private final Map<String, String> variables;
  private final String comments;
  private final String text;

  /**
   * Creates an instance.
   *
   * @param text the script without comments, quotes and backslashes, its variables replaced
   */
  PidFileParser(Map<String, String> variables, String comments, String text) {
    this.variables = variables;
    this.comments = comments;
    this.text = text;
  }

  /** Returns absolute paths, the most likely first. */
  List<String> find() {
    String own = OTHER.matcher(text).replaceAll("");
    List<String> files = new ArrayList<>();
    variables.forEach(
        (name, value) -> {
          if (VARIABLE.matcher(name).matches()) {
            files.add(value);
          }
        });
    all(OPTION, own).forEach(files::add);
    all(COMMENT, comments).forEach(files::add);
    all(OWN_NUMBER, own).map(this::absolute).forEach(files::add);
    all(WRITTEN, own).filter(PidFileParser::isNamedSo).map(this::absolute).forEach(files::add);
    List<String> known = usable(files);
    return known.isEmpty()
        ? usable(
            all(USED, own)
                .flatMap(words -> Stream.of(words.split("\\s+")))
                .filter(PidFileParser::isNamedSo)
                .map(this::absolute)
                .toList())
        : known;
  }

  private static Stream<String> all(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1));
  }

  private static boolean isNamedSo(String file) {
    return NAMED_SO.matcher(file).matches();
  }

  /**
   * Completes a relative path with the folder that the script changes to, if there is exactly one.
   */
  private String absolute(String file) {
    List<String> folders = all(IN_FOLDER, text).distinct().toList();
    return file.startsWith("/") || folders.size() != 1
        ? file
        : Path.of(folders.get(0)).resolve(file).normalize().toString();
  }

  private static List<String> usable(List<String> files) {
    return files.stream()
        .filter(file -> file.matches("/[^$`*?\\[{]+") && !file.startsWith("/dev/"))
        .distinct()
        .toList();
  }
}
