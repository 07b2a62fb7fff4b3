package io.echofield.swarmkit.feature.shared;

import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A shared file as the two texts in which it travels and is stored. Each line appears in one text
 * and is blank in the other, which preserves line numbers in errors.
 *
 * @param baseLines all lines but those of {@code scripts} and {@code schedules}
 * @param newerLines the lines of {@code scripts} and {@code schedules}; empty if there are none
 */
public record SplitText(String baseLines, String newerLines) {
  /**
   * In {@link #newerLines}, only what follows the first such marker in a line counts. Release 0.4.0
   * and stored texts have a simplified schedule before it.
   */
  private static final String ORIGINAL_MARKER = " #written:";

  /** Splits a file. {@code isNewer} is given line numbers starting at 1. */
  public static SplitText of(String yaml, IntPredicate isNewer) {
    StringJoiner baseLines = new StringJoiner("\n");
    StringJoiner newerLines = new StringJoiner("\n");
    int number = 0;
    for (String line : lines(yaml)) {
      boolean moves = isNewer.test(++number);
      baseLines.add(moves ? "" : line);
      newerLines.add(moves ? escape(line) : "");
    }
    return new SplitText(
        baseLines.toString(), newerLines.toString().isBlank() ? "" : newerLines.toString());
  }

  private static String escape(String line) {
    return line.contains(ORIGINAL_MARKER) ? ORIGINAL_MARKER + line : line;
  }

  /** Reassembles the original file. */
  public String original() {
    List<String> first = lines(baseLines);
    List<String> second =
        lines(newerLines).stream()
            .map(line -> line.replaceFirst("^.*?" + ORIGINAL_MARKER, ""))
            .toList();
    return IntStream.range(0, first.size())
        .mapToObj(i -> first.get(i) + (i < second.size() ? second.get(i) : ""))
        .collect(Collectors.joining("\n"));
  }

  private static List<String> lines(String text) {
    return List.of(text.split("\n", -1));
  }
}
