package io.echofield.swarmkit.tools.show;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Formats rows in columns, each as wide as its widest cell, separated by two spaces.
 *
 * <p>{@code >} at the start of a heading right-aligns its column; {@code ~} allows it to be
 * shortened. Replaces control characters, so that text from a peer can never move the cursor.
 */
public final class Table {
  private static final int GAP = 2;
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}]");

  /** Replaces the end of a shortened text. */
  private static final String ELLIPSIS = "..";

  /** Minimum width to which a column is shortened. */
  private static final int COLUMN_WIDTH_MIN = 8;

  /** Minimum width of wrapped text. If its column is narrower, the text goes below the row. */
  private static final int WRAP_WIDTH_MIN = 16;

  private final List<String> headings = new ArrayList<>();
  private final List<Boolean> rightAligned = new ArrayList<>();
  private final List<Boolean> truncatable = new ArrayList<>();
  private final List<List<Cell>> rows = new ArrayList<>();
  private final Colours colours;

  private record Cell(String plain, String coloured) {
    Cell truncate(int width) {
      if (Columns.of(plain) <= width) {
        return this;
      }
      String start = Columns.prefix(plain, width - ELLIPSIS.length()) + ELLIPSIS;
      return new Cell(start, start);
    }
  }

  public Table(Colours colours, String... headings) {
    this.colours = colours;
    for (String heading : headings) {
      rightAligned.add(heading.startsWith(">"));
      truncatable.add(heading.startsWith("~"));
      this.headings.add(heading.replaceFirst("^[>~]", ""));
    }
  }

  /** Adds a row. Cells that name a state get its colour. */
  public Table row(Object... cells) {
    List<Cell> row = new ArrayList<>(cells.length);
    for (Object cell : cells) {
      String plain = printable(String.valueOf(cell));
      row.add(new Cell(plain, colours.state(plain)));
    }
    rows.add(row);
    return this;
  }

  /** Removes the named columns unless the condition holds. Call it after adding all rows. */
  Table keepIf(boolean condition, String... columns) {
    for (String heading : condition ? List.<String>of() : List.of(columns)) {
      int column = headings.indexOf(heading);
      Stream.concat(Stream.of(headings, rightAligned, truncatable), rows.stream())
          .forEach(cells -> cells.remove(column));
    }
    return this;
  }

  /** Drops these columns in order until the table's last column fits on the terminal. */
  Table dropToFit(String... columns) {
    for (String heading : columns) {
      keepIf(lastColumnStart(widths()) + WRAP_WIDTH_MIN <= colours.columns(), heading);
    }
    return this;
  }

  /**
   * Returns the heading and the rows, without line separators and trailing spaces.
   *
   * <p>On a narrow terminal, the last column is wrapped. If the other columns are still too wide,
   * those marked {@code ~} are truncated.
   */
  public List<String> lines() {
    int[] widths = widths();
    List<String> lines = new ArrayList<>(rows.size() + 1);
    List<Cell> top = headings.stream().map(text -> new Cell(text, colours.bold(text))).toList();
    lines.add(fit(top, widths).getFirst());
    for (List<Cell> row : rows) {
      lines.addAll(fit(row, widths));
    }
    return lines;
  }

  /** Like {@link #lines}; without rows, it returns these lines instead of the heading. */
  public List<String> linesOr(String... withoutRows) {
    return rows.isEmpty() ? List.of(withoutRows) : lines();
  }

  private int[] widths() {
    int[] widths = new int[headings.size()];
    for (int i = 0; i < widths.length; i++) {
      widths[i] = Columns.of(headings.get(i));
      for (List<Cell> row : rows) {
        widths[i] = Math.max(widths[i], Columns.of(row.get(i).plain()));
      }
    }
    while (lastColumnStart(widths) - GAP > colours.columns()) {
      OptionalInt widest =
          IntStream.range(0, widths.length)
              .filter(i -> truncatable.get(i) && widths[i] > COLUMN_WIDTH_MIN)
              .reduce((one, other) -> widths[other] > widths[one] ? other : one);
      if (widest.isEmpty()) {
        break;
      }
      widths[widest.getAsInt()]--;
    }
    return widths;
  }

  /** Returns where the last column starts. */
  private static int lastColumnStart(int[] widths) {
    return IntStream.of(widths).limit(widths.length - 1).map(width -> width + GAP).sum();
  }

  private List<String> fit(List<Cell> row, int[] widths) {
    String line = line(row, widths);
    if (Colours.width(line) <= colours.columns()) {
      return List.of(line);
    }
    int last = row.size() - 1;
    String others = line(row.subList(0, last), widths);
    if (lastColumnStart(widths) + WRAP_WIDTH_MIN > colours.columns() && !line.equals(others)) {
      String indent = Paragraph.INDENT;
      return new Lines()
          .addFormatted(others)
          .addAll(Paragraph.wrap(indent, indent, row.get(last).coloured(), colours.columns()))
          .toList();
    }
    String gap = " ".repeat(Math.max(0, lastColumnStart(widths) - Colours.width(others)));
    int longest = Stream.of(row.get(last).plain().split(" ")).mapToInt(Columns::of).max().orElse(0);
    int indent = Math.min(lastColumnStart(widths), colours.columns() - longest);
    String below = " ".repeat(Math.max(Paragraph.INDENT.length(), indent));
    return Paragraph.wrap(others + gap, below, row.get(last).coloured(), colours.columns());
  }

  private String line(List<Cell> cells, int[] widths) {
    StringBuilder line = new StringBuilder();
    int blanks = 0;
    for (int i = 0; i < cells.size(); i++) {
      Cell cell = truncatable.get(i) ? cells.get(i).truncate(widths[i]) : cells.get(i);
      int gap = widths[i] - Columns.of(cell.plain());
      boolean isEmpty = cell.plain().isEmpty();
      if (!isEmpty) {
        line.append(" ".repeat(rightAligned.get(i) ? blanks + gap : blanks))
            .append(cell.coloured());
        blanks = 0;
      }
      blanks += GAP + (rightAligned.get(i) && !isEmpty ? 0 : gap);
    }
    return line.toString();
  }

  /** Replaces each control character by {@code ?}. */
  public static String printable(String text) {
    return INVISIBLE.matcher(text).replaceAll("?");
  }

  /** Like {@link #printable} for a line that a program wrote: it keeps tabs and drops colours. */
  public static String printableOutput(String line) {
    return Stream.of(line.replaceAll("\\e\\[[0-9;]{0,32}[mK]", "").split("\t", -1))
        .map(Table::printable)
        .collect(Collectors.joining("\t"));
  }
}
