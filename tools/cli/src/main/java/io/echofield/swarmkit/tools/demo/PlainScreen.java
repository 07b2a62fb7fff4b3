package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.tools.show.FittedText;
import java.io.PrintStream;

/** Prints line after line: for a file, a pipe, or a terminal that cannot redraw. */
public final class PlainScreen implements Screen {
  private static final String INDENT = "  ";

  private final PrintStream out;
  private final int columns;

  /**
   * Creates an instance.
   *
   * @param columns maximum width of a line
   */
  public PlainScreen(PrintStream out, int columns) {
    this.out = out;
    this.columns = columns;
  }

  @Override
  public void narrate(FittedText sentence) {
    sentence.lines(columns).forEach(out::println);
    out.flush();
  }

  @Override
  public void refresh(FittedText table) {
    // Print only milestone tables, so that refreshes do not fill a file.
  }

  @Override
  public void showMilestone(FittedText table) {
    table.lines(columns - INDENT.length()).forEach(line -> out.println(INDENT + line));
    out.flush();
  }
}
