package io.echofield.swarmkit.tools.sim;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** One line of a scenario: a value that can be compared, printed and parsed again. */
public record Statement(List<String> words) {
  public Statement {
    words = List.copyOf(words);
  }

  /** Parses a line; empty if it has no words. */
  static Optional<Statement> parse(String line) {
    String text = line.replaceFirst("#.*", "").strip();
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(new Statement(Arrays.asList(text.split("\\s+"))));
  }

  /** Parses words separated by spaces. */
  static Statement of(String line) {
    return parse(line).orElseThrow();
  }

  String text() {
    return String.join(" ", words);
  }

  int size() {
    return words.size();
  }

  /** Returns the word at this index, or an empty one. */
  String word(int index) {
    return index < words.size() ? words.get(index) : "";
  }

  /** Returns the statement from this word on. */
  Statement from(int index) {
    return new Statement(words.subList(index, words.size()));
  }

  /** Returns the word after this one, if there is one. */
  Optional<String> after(String word) {
    int at = words.indexOf(word);
    return at >= 0 && at + 1 < words.size() ? Optional.of(words.get(at + 1)) : Optional.empty();
  }

  /**
   * Returns the statement without the task's free text, so that the text is not mistaken for
   * keywords.
   */
  Statement withoutText() {
    for (int at = words.indexOf("for") + 2; at < size() - 1; at++) {
      if (word(at).equals("text") && !List.of("as", "after").contains(word(at - 1))) {
        return new Statement(words.subList(0, at));
      }
    }
    return this;
  }

  boolean has(String word) {
    return words.contains(word);
  }
}
