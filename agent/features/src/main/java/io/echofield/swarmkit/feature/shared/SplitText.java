package io.echofield.swarmkit.feature.shared;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A shared file in two texts, because release 05d015c2 refuses a whole text with an unknown key.
 * Each line is in one of them and empty in the other, so mistakes have the same place everywhere.
 *
 * @param known the lines that all releases understand: checks, limits and rules
 * @param newer the lines of {@code scripts} and {@code schedules}; empty if there are none
 */
public record SplitText(String known, String newer) {
  /** Starts a comment that preserves the original of a rewritten line. */
  private static final String WRITTEN = " #written:";

  /** Splits a file. {@code isNewer} is given line numbers starting at 1. */
  public static SplitText of(String yaml, IntPredicate isNewer) {
    StringJoiner known = new StringJoiner("\n");
    StringJoiner newer = new StringJoiner("\n");
    int number = 0;
    for (String line : lines(yaml)) {
      boolean moves = isNewer.test(++number);
      known.add(moves ? "" : line);
      newer.add(moves ? line : "");
    }
    return new SplitText(known.toString(), newer.toString().isBlank() ? "" : newer.toString());
  }

  /**
   * Rewrites lines for releases that read scripts and schedules but do not support all their keys.
   * The original of each line is kept in a comment.
   *
   * @param instead the replacement lines, by line number starting at 1
   */
  public SplitText showing(Map<Integer, String> instead) {
    StringJoiner shown = new StringJoiner("\n");
    int number = 0;
    for (String line : lines(newer)) {
      String words = instead.getOrDefault(++number, line).replace(WRITTEN, " #");
      shown.add(words.equals(line) ? line : words.stripTrailing() + WRITTEN + line);
    }
    return new SplitText(known, shown.toString());
  }

  /** Reassembles the original file. */
  public String whole() {
    List<String> first = lines(known);
    List<String> second =
        lines(newer).stream().map(line -> line.replaceFirst("^.*?" + WRITTEN, "")).toList();
    return IntStream.range(0, first.size())
        .mapToObj(i -> first.get(i) + (i < second.size() ? second.get(i) : ""))
        .collect(Collectors.joining("\n"));
  }

  private static List<String> lines(String text) {
    return List.of(text.split("\n", -1));
  }
}
