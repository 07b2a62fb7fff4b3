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
 * @param lastLine the last line that the script printed; may be empty
 */
record ScriptStatus(Answer answer, String lastLine) {
  /**
   * The exit code for "not running". Higher codes give no status. Source: Linux Standard Base 5,
   * section 22.2.
   */
  private static final int EXIT_NOT_RUNNING = 3;

  /**
   * Matches output that reports a stopped service. Many scripts print it and still exit with code
   * 0.
   */
  private static final Pattern STOPPED_OUTPUT =
      Pattern.compile("(?i)\\b(?:not (?:running|active|started)|stopped|inactive|is down|dead)\\b");

  private static final Pattern CRASHED_OUTPUT =
      Pattern.compile("(?i)\\b(?:dead(?:,| but)|crashed|died)\\b");

  /** Matches the output of a script that does not support {@code status} or requires root. */
  private static final Pattern UNSUPPORTED_OUTPUT =
      Pattern.compile("(?im)^\\W*usage:|\\bpermission denied\\b|\\b(?:as|be) root\\b");

  private static final Pattern COLOUR = Pattern.compile("\\p{Cntrl}(?:\\[[0-9;]*m)?");
  private static final int LINE_LENGTH_MAX = 80;

  /**
   * Command prefix that stops Debian's helpers from delegating to systemd, which reports a crashed
   * service as running.
   */
  private static final List<String> SKIP_SYSTEMD_PREFIX =
      List.of("/usr/bin/env", "SYSTEMCTL_SKIP_REDIRECT=1");

  /** The service state that a script reported. */
  enum Answer {
    RUNNING,
    /** The script succeeded without output, as many do if their service is disabled. */
    SILENT,
    /** The service is not running, for any reason. */
    STOPPED,
    CRASHED,
    NONE
  }

  static ScriptStatus query(Path script, long deadlineNanos)
      throws IOException, InterruptedException {
    ProgramFile.check(script.toString());
    List<String> command = new ArrayList<>(SKIP_SYSTEMD_PREFIX);
    command.addAll(List.of(script.toString(), "status"));
    Program.Result ended = Program.run(command, deadlineNanos);
    return new ScriptStatus(answer(ended), lastLine(ended));
  }

  private static Answer answer(Program.Result ended) {
    String output = ended.output();
    if (CRASHED_OUTPUT.matcher(output).find()) {
      return Answer.CRASHED;
    }
    if (ended.timedOut()
        || ended.exit() > EXIT_NOT_RUNNING
        || UNSUPPORTED_OUTPUT.matcher(output).find()) {
      return Answer.NONE;
    }
    if (ended.exit() != 0 || STOPPED_OUTPUT.matcher(output).find()) {
      return Answer.STOPPED;
    }
    return output.isBlank() ? Answer.SILENT : Answer.RUNNING;
  }

  /** Returns the last line of a script's output, truncated for use in a message. */
  static String lastLine(Program.Result ended) {
    String line = COLOUR.matcher(ended.lastLine()).replaceAll("");
    return line.substring(0, Math.min(LINE_LENGTH_MAX, line.length()));
  }

  /** Returns a message that quotes the script's output, or the fallback if there was none. */
  String messageOr(String fallback) {
    return lastLine.isEmpty() ? fallback : "its script says: " + lastLine;
  }
}
