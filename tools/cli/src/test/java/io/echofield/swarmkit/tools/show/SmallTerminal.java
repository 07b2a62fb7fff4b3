package io.echofield.swarmkit.tools.show;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A terminal emulator with the features that {@link TerminalRedraw} uses. */
final class SmallTerminal {
  private static final Pattern PIECE =
      Pattern.compile("\u001b\\[(\\??[0-9]*)([A-Za-z])|[^\u001b]", Pattern.DOTALL);

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final List<StringBuilder> lines = new ArrayList<>(List.of(new StringBuilder()));
  private ScreenSize size;

  /** Index of the first visible line. */
  private int top;

  private int row;
  private int column;

  SmallTerminal(ScreenSize size) {
    this.size = size;
  }

  PrintStream out() {
    return new PrintStream(bytes, true, StandardCharsets.UTF_8);
  }

  ScreenSize size() {
    return size;
  }

  /** Wraps the lines again, as many terminals do. */
  void resize(ScreenSize now) {
    screen();
    String text = String.join("\n", lines);
    size = now;
    lines.clear();
    lines.add(new StringBuilder());
    top = 0;
    row = 0;
    column = 0;
    show(text);
  }

  /** Returns the visible lines, without empty ones at the end. */
  List<String> screen() {
    String text = bytes.toString(StandardCharsets.UTF_8);
    bytes.reset();
    show(text);
    List<String> seen = new ArrayList<>();
    lines.subList(top, lines.size()).forEach(line -> seen.add(line.toString().stripTrailing()));
    while (!seen.isEmpty() && seen.getLast().isEmpty()) {
      seen.removeLast();
    }
    return seen;
  }

  private void show(String text) {
    Matcher piece = PIECE.matcher(text);
    while (piece.find()) {
      if (piece.group(2) != null) {
        control(piece.group(2).charAt(0), piece.group(1));
      } else if (piece.group().equals("\n")) {
        down();
        column = 0;
      } else if (piece.group().equals("\r")) {
        column = 0;
      } else {
        write(piece.group());
      }
    }
  }

  private void write(String character) {
    if (column >= size.columns()) {
      down();
      column = 0;
    }
    StringBuilder line = lines.get(row);
    while (line.length() <= column) {
      line.append(' ');
    }
    line.replace(column, column + 1, character);
    column++;
  }

  private void down() {
    row++;
    if (row == lines.size()) {
      lines.add(new StringBuilder());
    }
    top = Math.max(top, row - size.lines() + 1);
  }

  private void control(char letter, String number) {
    switch (letter) {
      case 'A' -> row = Math.max(top, row - Integer.parseInt(number));
      case 'H' -> {
        row = top;
        column = 0;
      }
      case 'K' -> lines.get(row).setLength(Math.min(column, lines.get(row).length()));
      case 'J' -> {
        control('K', "");
        lines.subList(row + 1, lines.size()).clear();
      }
      default -> {
        // ignore colours
      }
    }
  }
}
