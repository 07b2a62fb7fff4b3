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
  Lines labelled(String label, String text) {
    return addIf(!text.isEmpty(), label + text);
  }

  /** Adds a line that is printable already, and may have colours. */
  Lines painted(String line) {
    return all(List.of(line));
  }

  /** As {@link #painted}, for several lines. */
  Lines all(List<String> painted) {
    lines.addAll(painted);
    return this;
  }

  /** Adds a text as {@link Paragraph#lines} wraps it. */
  Lines paragraph(String text) {
    return all(Paragraph.lines(text));
  }

  /** Adds a text as {@link Paragraph#below} wraps it. */
  Lines below(String text) {
    return all(Paragraph.below(text));
  }

  /** Adds an empty line followed by these formatted lines. Does nothing if there are none. */
  Lines section(List<String> painted) {
    return addIf(!painted.isEmpty(), "").all(painted);
  }

  /** Joins the texts that are not empty. */
  static String joined(String between, String... texts) {
    return Stream.of(texts).filter(text -> !text.isEmpty()).collect(Collectors.joining(between));
  }

  List<String> list() {
    return lines;
  }

  /** Returns the lines, wrapped for a terminal. */
  List<String> fit(Colours colours) {
    return Paragraph.fit(lines, colours);
  }
}
