package io.echofield.swarmkit.tools.show;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A table for a screen that is redrawn. No line is wider than the screen.
 *
 * <p>If the table is too wide, it first omits whole columns, the least important ones first. Then
 * it shortens texts in the other columns, each in its middle.
 */
public final class FrameTable {
  private static final int GAP = 2;

  /** Minimum width to which a column is shortened. */
  private static final int COLUMN_WIDTH_MIN = 6;

  private static final int SENTENCE_WIDTH_MIN = 16;

  private final List<Column> columns = new ArrayList<>();
  private final List<List<String>> rows = new ArrayList<>();
  private List<String> optionalHeadings = List.of();

  /**
   * A column.
   *
   * @param isRightAligned whether the texts are right-aligned, like numbers
   * @param isSentence whether to shorten texts at the end; otherwise in the middle
   */
  private record Column(String heading, boolean isRightAligned, boolean isSentence) {
    String cut(String text, int width) {
      return isSentence ? Columns.cutAtEnd(text, width) : Columns.cutInMiddle(text, width);
    }
  }

  /**
   * Starts a table with these headings. One that begins with {@code >} is right-aligned. A last one
   * that begins with {@code ~} is for sentences, and gets the remaining width.
   */
  public FrameTable(String... headings) {
    for (String heading : headings) {
      String plain = heading.replaceFirst("^[>~]", "");
      columns.add(new Column(plain, heading.startsWith(">"), heading.startsWith("~")));
    }
  }

  /** Names the columns that may be omitted, the least important one first. */
  public FrameTable dropToFit(String... headings) {
    optionalHeadings = List.of(headings);
    return this;
  }

  /** Adds a row with one cell per column. */
  public FrameTable row(Object... cells) {
    List<String> row = new ArrayList<>(cells.length);
    for (Object cell : cells) {
      row.add(Table.printable(String.valueOf(cell)));
    }
    rows.add(row);
    return this;
  }

  /** Returns the heading and the rows, none wider than {@code width} columns. */
  public List<String> lines(Colours colours, int width) {
    List<Integer> shown = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      shown.add(i);
    }
    int[] widths = widths();
    for (String heading : optionalHeadings) {
      if (width(shown, minimumWidths(widths)) > width) {
        shown.removeIf(i -> columns.get(i).heading().equals(heading));
      }
    }
    shorten(shown, widths, width);
    List<String> lines = new ArrayList<>(rows.size() + 1);
    List<String> headings = columns.stream().map(Column::heading).toList();
    lines.add(line(headings, shown, widths, width, new Colours(false)));
    for (List<String> row : rows) {
      lines.add(line(row, shown, widths, width, colours));
    }
    return lines;
  }

  private int[] widths() {
    int[] widths = new int[columns.size()];
    for (int i = 0; i < widths.length; i++) {
      widths[i] = Columns.of(columns.get(i).heading());
      for (List<String> row : rows) {
        widths[i] = Math.max(widths[i], Columns.of(row.get(i)));
      }
    }
    return widths;
  }

  /**
   * Returns the minimum column widths, used to decide which columns to drop. Sentence columns are
   * truncated rather than dropped.
   */
  private int[] minimumWidths(int[] widths) {
    int[] least = widths.clone();
    for (int i = 0; i < least.length; i++) {
      if (columns.get(i).isSentence()) {
        least[i] = Math.min(least[i], SENTENCE_WIDTH_MIN);
      }
    }
    return least;
  }

  private static int width(List<Integer> shown, int[] widths) {
    return shown.stream().mapToInt(i -> widths[i] + GAP).sum() - GAP;
  }

  /** Shortens the widest column first, so that a long name does not shorten the others. */
  private static void shorten(List<Integer> shown, int[] widths, int width) {
    while (width(shown, widths) > width) {
      int widest = shown.stream().max(Comparator.comparingInt(i -> widths[i])).orElseThrow();
      if (widths[widest] <= COLUMN_WIDTH_MIN) {
        return;
      }
      widths[widest]--;
    }
  }

  private String line(
      List<String> cells, List<Integer> shown, int[] widths, int width, Colours colours) {
    StringBuilder line = new StringBuilder();
    int used = 0;
    int blanks = 0;
    for (int i : shown) {
      String text = columns.get(i).cut(cells.get(i), widths[i]);
      int gap = widths[i] - Columns.of(text);
      int before = blanks + (columns.get(i).isRightAligned() ? gap : 0);
      // The screen may be narrower than the smallest possible table.
      String fitting = Columns.cutAtEnd(text, Math.max(0, width - used - before));
      if (!fitting.isEmpty()) {
        line.append(" ".repeat(before)).append(colours.state(fitting));
        used += before + Columns.of(fitting);
        blanks = 0;
      } else {
        blanks = before;
      }
      blanks += GAP + (columns.get(i).isRightAligned() ? 0 : gap);
    }
    return line.toString();
  }
}
