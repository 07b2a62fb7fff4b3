package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.tools.show.Colours;
import java.io.InputStream;
import java.io.PrintStream;

/**
 * The streams of a command.
 *
 * <p>{@code out} gets answers only; {@code err} gets everything else.
 *
 * @param inIsTerminal whether a user can type into {@code in}
 * @param outIsTerminal whether {@code out} goes to a screen
 * @param errIsTerminal whether {@code err} goes to a screen
 */
public record Terminal(
    InputStream in,
    PrintStream out,
    PrintStream err,
    boolean inIsTerminal,
    boolean outIsTerminal,
    boolean errIsTerminal) {
  public static final int COLUMNS = 80;

  /**
   * Returns the streams of this process. The launcher script sets a property that says which are
   * terminals.
   */
  static Terminal ofProcess() {
    String terminals = System.getProperty("echofield.terminals", "");
    return new Terminal(
        System.in,
        System.out,
        System.err,
        terminals.contains("in"),
        terminals.contains("out"),
        terminals.contains("err"));
  }

  /** Returns whether {@code out} can redraw lines in place. */
  public boolean redraws() {
    return outIsTerminal && !"dumb".equals(System.getenv("TERM"));
  }

  Colours outPaint(boolean colourAllowed) {
    return outIsTerminal
        ? new Colours(colourAllowed, Integer.getInteger("echofield.columns", COLUMNS))
        : new Colours(false);
  }

  Colours errPaint(boolean colourAllowed) {
    return new Colours(colourAllowed && errIsTerminal);
  }
}
