package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Table;
import java.util.List;

/**
 * Prints hints to standard error, so that standard output stays clean for programs and the
 * clipboard.
 */
public final class HintPrinter {
  private HintPrinter() {}

  /** Prints the lines to standard error, unless the user chose {@code --quiet} or a JSON format. */
  public static void print(Globals globals, List<String> lines) {
    if (globals.format() == Format.TABLE) {
      printInAnyFormat(globals, lines);
    }
  }

  /** Like {@link #print}, for lines that must not be missed. */
  public static void printInAnyFormat(Globals globals, List<String> lines) {
    if (!globals.isQuiet()) {
      lines.forEach(line -> globals.terminal().err().println(Table.printable(line)));
      globals.terminal().err().flush();
    }
  }

  /**
   * Prints the {@code notice} of an answer to standard error, unless the user chose {@code
   * --quiet}.
   */
  public static void notice(Globals globals, AnswerFields answer) {
    answer.text("notice").lines().forEach(line -> warn(globals, line));
  }

  /** Prints a line to standard error in any format, unless the user chose {@code --quiet}. */
  public static void warn(Globals globals, String line) {
    if (!globals.isQuiet()) {
      globals.terminal().err().println("echofield: " + Table.printable(line));
    }
  }
}
