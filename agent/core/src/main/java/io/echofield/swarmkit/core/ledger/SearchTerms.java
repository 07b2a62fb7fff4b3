package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The words of a search. Each must be part of the action, a parameter, a label or the name of a
 * node that added, runs or should run the task; or the task's ID begins with it.
 *
 * <p>Each task row has a bit signature: one bit per trigram of its text, and two per node. A search
 * reads only the tasks whose signatures contain the bits of its words. Source: superimposed coding
 * as in Harrison 1971. Immutable.
 */
public final class SearchTerms {
  static final int MARK_WORDS = 2;
  static final SearchTerms NONE = new SearchTerms(List.of());

  private static final int MARK_BITS = MARK_WORDS * Long.SIZE;

  /** Minimum length of an ID prefix. A shorter one would match nearly every task. */
  private static final int ID_DIGITS_MIN = 4;

  private static final int KEY_DIGITS = 2 * TaskKey.BYTES;

  /** One word, and the nodes whose names contain it. */
  private static final class Word {
    private final String text;
    private final Set<Author> nodes;

    /** The word's signatures. A matching task has all bits of at least one. */
    private final long[][] marks;

    /** Mask of the task key bits that the word specifies; 0 if the word is not an ID prefix. */
    private final long keyMask;

    private final long key;

    Word(String text, Set<Author> nodes) {
      this.text = text;
      this.nodes = nodes;
      this.marks =
          Stream.concat(
                  Stream.of(mark(text, List.of())),
                  nodes.stream().map(node -> mark("", List.of(node))))
              .toArray(long[][]::new);
      String digits = text.substring(0, Math.min(KEY_DIGITS, text.length()));
      boolean id = digits.length() >= ID_DIGITS_MIN && digits.matches("[0-9a-f]+");
      int shift = 4 * (KEY_DIGITS - digits.length());
      this.keyMask = id ? -1L << shift : 0;
      this.key = id ? Long.parseUnsignedLong(digits, 16) << shift : 0;
    }

    boolean begins(long taskKey) {
      return keyMask != 0 && (taskKey & keyMask) == key;
    }

    boolean mayBeIn(long[] row, int at) {
      for (long[] mark : marks) {
        long lacking = 0;
        for (int i = 0; i < MARK_WORDS; i++) {
          lacking |= mark[i] & ~row[at + i];
        }
        if (lacking == 0) {
          return true;
        }
      }
      return false;
    }
  }

  private final Word[] words;

  private SearchTerms(List<Word> words) {
    this.words = words.toArray(Word[]::new);
  }

  /**
   * Splits a text into words.
   *
   * @param named returns the nodes whose names contain a word
   */
  public static SearchTerms of(String text, Function<String, Set<Author>> named) {
    return new SearchTerms(
        Arrays.stream(text.toLowerCase(Locale.ROOT).strip().split("\\s+"))
            .map(word -> new Word(word, named.apply(word)))
            .toList());
  }

  /** Returns whether a task matches all search words. */
  public boolean areIn(TaskView task) {
    String text = text(task);
    long key = task.id().key().bytes().longAt(0);
    return Arrays.stream(words)
        .allMatch(
            word ->
                text.contains(word.text)
                    || nodes(task).stream().anyMatch(word.nodes::contains)
                    || word.begins(key));
  }

  /** Returns false if the task whose signature begins at this index certainly lacks a word. */
  boolean mayBeIn(long key, long[] row, int at) {
    for (Word word : words) {
      if (!word.mayBeIn(row, at) && !word.begins(key)) {
        return false;
      }
    }
    return true;
  }

  static long[] mark(TaskView task) {
    return mark(text(task), nodes(task));
  }

  private static long[] mark(String text, List<Author> nodes) {
    long[] mark = new long[MARK_WORDS];
    for (int i = 2; i < text.length(); i++) {
      set(mark, (text.charAt(i - 2) * 131 + text.charAt(i - 1)) * 131 + text.charAt(i));
    }
    for (Author node : nodes) {
      set(mark, node.bytes().intAt(0));
      set(mark, node.bytes().intAt(2));
    }
    return mark;
  }

  private static void set(long[] mark, int number) {
    int bit = ((number * 0x9e37_79b1) >>> 24) % MARK_BITS;
    mark[bit / Long.SIZE] |= 1L << (bit % Long.SIZE);
  }

  private static String text(TaskView task) {
    StringBuilder text = new StringBuilder(task.body().action().text());
    task.spec()
        .parameters()
        .forEach((name, value) -> text.append('\n').append(name).append('=').append(value));
    task.body().labels().forEach(label -> text.append('\n').append(label));
    return text.toString().toLowerCase(Locale.ROOT);
  }

  private static List<Author> nodes(TaskView task) {
    List<Author> nodes = new ArrayList<>(List.of(task.creator()));
    task.target().ifPresent(nodes::add);
    task.holder().ifPresent(nodes::add);
    return nodes;
  }
}
