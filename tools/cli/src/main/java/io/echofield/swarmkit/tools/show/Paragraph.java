package io.echofield.swarmkit.tools.show;

import java.util.ArrayList;
import java.util.List;

/** Wraps text at spaces to fit a terminal. Never breaks a word. */
public final class Paragraph {
  private static final int COLUMNS = 80;
  static final String INDENT = "  ";

  private Paragraph() {}

  /** Wraps a text at 80 columns, regardless of the terminal. Indents all lines but the first. */
  public static List<String> lines(String text) {
    return wrap("", INDENT, Table.printable(text), COLUMNS);
  }

  /** Like {@link #lines}, indented one step further. */
  public static List<String> indentedLines(String text) {
    return wrap(INDENT, INDENT + INDENT, Table.printable(text), COLUMNS);
  }

  /**
   * Wraps only lines that are too long for a terminal. Programs get every line unchanged.
   *
   * @param lines printable text, which may have colours
   */
  public static List<String> fit(List<String> lines, Colours colours) {
    List<String> fitting = new ArrayList<>();
    for (String line : lines) {
      if (Colours.width(line) <= colours.columns()) {
        fitting.add(line);
      } else {
        String text = line.stripLeading();
        String indent = line.substring(0, line.length() - text.length());
        fitting.addAll(wrap(indent, indent + INDENT, text, colours.columns()));
      }
    }
    return fitting;
  }

  /**
   * Wraps a text at spaces.
   *
   * @param start precedes the text on the first line
   * @param indent precedes the other lines
   */
  public static List<String> wrap(String start, String indent, String text, int columns) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder(start);
    int width = Colours.width(start);
    boolean mayBreak = !start.isBlank();
    String gap = "";
    for (String word : text.split(" ", -1)) {
      // An empty word comes from several spaces in a row. These may exceed the width at the end of
      // a line.
      if (mayBreak && !word.isEmpty() && width + gap.length() + Colours.width(word) > columns) {
        lines.add(line.toString().stripTrailing());
        line.setLength(0);
        line.append(indent).append(word);
        width = indent.length() + Colours.width(word);
      } else {
        line.append(gap).append(word);
        width += gap.length() + Colours.width(word);
      }
      gap = " ";
      mayBreak = true;
    }
    lines.add(line.toString());
    return lines;
  }
}
