package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.tools.show.FittedText;
import java.io.PrintStream;

/**
 * Prints line after line: for a file, a pipe, or a terminal that cannot redraw.
 *
 * @param columns maximum width of a line
 */
public record PlainScreen(PrintStream out, int columns) implements Screen {
  private static final String INDENT = "  ";

  @Override
  public void say(FittedText sentence) {
    sentence.lines(columns).forEach(out::println);
    out.flush();
  }

  @Override
  public void refresh(FittedText table) {
    // Print only milestone tables, so that refreshes do not fill a file.
  }

  @Override
  public void keep(FittedText table) {
    table.lines(columns - INDENT.length()).forEach(line -> out.println(INDENT + line));
    out.flush();
  }
}
