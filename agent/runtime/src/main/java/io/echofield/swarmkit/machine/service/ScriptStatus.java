package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.machine.process.ProgramFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The answer of an init script to {@code status}.
 *
 * @param words what it printed last; may be empty
 */
record ScriptStatus(Answer answer, String words) {
  /** Greater exit codes say nothing. Source: Linux Standard Base 5, section 22.2. */
  private static final int NOT_RUNNING = 3;

  /** Many scripts print this and still return exit code 0. */
  private static final Pattern SAYS_STOPPED =
      Pattern.compile("(?i)\\b(?:not (?:running|active|started)|stopped|inactive|is down|dead)\\b");

  private static final Pattern SAYS_CRASHED =
      Pattern.compile("(?i)\\b(?:dead(?:,| but)|crashed|died)\\b");

  /** The script does not know the word, or does not answer this user. */
  private static final Pattern SAYS_NOTHING =
      Pattern.compile("(?im)^\\W*usage:|\\bpermission denied\\b|\\b(?:as|be) root\\b");

  private static final Pattern COLOUR = Pattern.compile("\\p{Cntrl}(?:\\[[0-9;]*m)?");
  private static final int WORDS_LENGTH_MAX = 80;

  /**
   * Without this, Debian's helpers ask systemd, which takes a crashed service for a running one.
   */
  private static final List<String> ASK_YOURSELF =
      List.of("/usr/bin/env", "SYSTEMCTL_SKIP_REDIRECT=1");

  /** What an answer means. */
  enum Answer {
    RUNS,
    /** It ended well and printed nothing, as many do whose service is switched off. */
    SILENT,
    /** It does not run, for whatever reason. */
    RUNS_NOT,
    CRASHED,
    NONE
  }

  static ScriptStatus ask(Path script, long deadlineNanos)
      throws IOException, InterruptedException {
    ProgramFile.check(script.toString());
    List<String> command = new ArrayList<>(ASK_YOURSELF);
    command.addAll(List.of(script.toString(), "status"));
    Program.Ended ended = Program.run(command, deadlineNanos);
    return new ScriptStatus(answer(ended), words(ended));
  }

  private static Answer answer(Program.Ended ended) {
    String output = ended.output();
    if (SAYS_CRASHED.matcher(output).find()) {
      return Answer.CRASHED;
    }
    if (ended.late() || ended.exit() > NOT_RUNNING || SAYS_NOTHING.matcher(output).find()) {
      return Answer.NONE;
    }
    if (ended.exit() != 0 || SAYS_STOPPED.matcher(output).find()) {
      return Answer.RUNS_NOT;
    }
    return output.isBlank() ? Answer.SILENT : Answer.RUNS;
  }

  /** Returns what a script printed last, short enough for a reason. */
  static String words(Program.Ended ended) {
    String line = COLOUR.matcher(ended.lastLine()).replaceAll("");
    return line.substring(0, Math.min(WORDS_LENGTH_MAX, line.length()));
  }

  /** Returns the words for people, or other ones if there are none. */
  String saysOr(String otherwise) {
    return words.isEmpty() ? otherwise : "its script says: " + words;
  }
}
