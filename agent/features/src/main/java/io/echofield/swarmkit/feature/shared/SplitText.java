package io.echofield.swarmkit.feature.shared;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A shared file split into two texts, because release 05d015c2 rejects any text with an unknown
 * key. Each line appears in one text and is blank in the other, which preserves line numbers in
 * errors.
 *
 * @param baseLines the lines that all releases understand: checks, limits and rules
 * @param newerLines the lines of {@code scripts} and {@code schedules}; empty if there are none
 */
public record SplitText(String baseLines, String newerLines) {
  /** Starts a comment that preserves the original of a rewritten line. */
  private static final String ORIGINAL_MARKER = " #written:";

  /** Splits a file. {@code isNewer} is given line numbers starting at 1. */
  public static SplitText of(String yaml, IntPredicate isNewer) {
    StringJoiner baseLines = new StringJoiner("\n");
    StringJoiner newerLines = new StringJoiner("\n");
    int number = 0;
    for (String line : lines(yaml)) {
      boolean moves = isNewer.test(++number);
      baseLines.add(moves ? "" : line);
      newerLines.add(moves ? line : "");
    }
    return new SplitText(
        baseLines.toString(), newerLines.toString().isBlank() ? "" : newerLines.toString());
  }

  /**
   * Rewrites lines for releases that read scripts and schedules but do not support all their keys.
   * The original of each line is kept in a comment.
   *
   * @param replacements the replacement lines, by line number starting at 1
   */
  public SplitText withReplacements(Map<Integer, String> replacements) {
    StringJoiner shown = new StringJoiner("\n");
    int number = 0;
    for (String line : lines(newerLines)) {
      String words = replacements.getOrDefault(++number, line).replace(ORIGINAL_MARKER, " #");
      shown.add(words.equals(line) ? line : words.stripTrailing() + ORIGINAL_MARKER + line);
    }
    return new SplitText(baseLines, shown.toString());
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
