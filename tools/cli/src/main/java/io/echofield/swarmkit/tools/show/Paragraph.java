package io.echofield.swarmkit.tools.show;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Wraps text at spaces to fit a terminal. Never breaks a word. */
public final class Paragraph {
  private static final int COLUMNS = 80;
  static final String INDENT = "  ";

  /** A command, which ends at a punctuation mark or with the text; or else one word. */
  private static final Pattern COMMAND_OR_WORD =
      Pattern.compile("(\\(?(?:sudo )?echofield(?: [^ ]+){1,12}?(?:(?<=[,;.)])|(?= $))|[^ ]*) ");

  private Paragraph() {}

  /** Wraps a text at 80 columns, regardless of the terminal. Indents all lines but the first. */
  public static List<String> lines(String text) {
    return wrap("", INDENT, Table.printable(text), COLUMNS);
  }

  /** Like {@link #lines}, for a text with commands. */
  public static List<String> adviceLines(String text) {
    return wrapAdvice("", INDENT, Table.printable(text), COLUMNS);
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
        fitting.addAll(wrapAdvice(indent, indent + INDENT, text, colours.columns()));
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
    return wrapWords(start, indent, List.of(text.split(" ", -1)), columns);
  }

  /** As {@link #wrap}, but keeps each command that fits on one line, so that it can be copied. */
  static List<String> wrapAdvice(String start, String indent, String text, int columns) {
    List<String> words = new ArrayList<>();
    Matcher parts = COMMAND_OR_WORD.matcher(text + " ");
    while (parts.find()) {
      String part = parts.group(1);
      boolean fits = indent.length() + Colours.width(part) <= columns;
      words.addAll(fits ? List.of(part) : List.of(part.split(" ", -1)));
    }
    return wrapWords(start, indent, words, columns);
  }

  private static List<String> wrapWords(
      String start, String indent, List<String> words, int columns) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder(start);
    int width = Colours.width(start);
    boolean mayBreak = !start.isBlank();
    String gap = "";
    for (String word : words) {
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
