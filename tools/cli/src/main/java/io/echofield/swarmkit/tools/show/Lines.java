package io.echofield.swarmkit.tools.show;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the output lines of a command. Replaces control characters, except in lines that are added
 * as already formatted.
 */
final class Lines {
  private final List<String> lines = new ArrayList<>();

  Lines add(String... texts) {
    for (String text : texts) {
      lines.add(Table.printable(text));
    }
    return this;
  }

  Lines addIf(boolean condition, String... texts) {
    return condition ? add(texts) : this;
  }

  /** Adds a label followed by a text, unless the text is empty. */
  Lines addLabelled(String label, String text) {
    return addIf(!text.isEmpty(), label + text);
  }

  /** Adds a line that is printable already, and may have colours. */
  Lines addFormatted(String line) {
    return addAll(List.of(line));
  }

  /** As {@link #addFormatted}, for several lines. */
  Lines addAll(List<String> formattedLines) {
    lines.addAll(formattedLines);
    return this;
  }

  /** Adds a text as {@link Paragraph#lines} wraps it. */
  Lines addParagraph(String text) {
    return addAll(Paragraph.lines(text));
  }

  /** Adds a text as {@link Paragraph#indentedLines} wraps it. */
  Lines addIndented(String text) {
    return addAll(Paragraph.indentedLines(text));
  }

  /** Adds an empty line followed by these formatted lines. Does nothing if there are none. */
  Lines addSection(List<String> formattedLines) {
    return addIf(!formattedLines.isEmpty(), "").addAll(formattedLines);
  }

  /** Joins the texts that are not empty. */
  static String joinNonEmpty(String separator, String... texts) {
    return Stream.of(texts).filter(text -> !text.isEmpty()).collect(Collectors.joining(separator));
  }

  List<String> toList() {
    return lines;
  }

  /** Returns the lines, wrapped for a terminal. */
  List<String> fit(Colours colours) {
    return Paragraph.fit(lines, colours);
  }
}
