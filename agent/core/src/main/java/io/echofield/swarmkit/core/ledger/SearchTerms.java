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
 * The words of a task search. Each word must be a prefix of the task's ID, or occur in its action,
 * parameters or labels, or in the name of its creator, holder or target.
 *
 * <p>Each task row has a bit signature: one bit per trigram of its text, and two per node. A search
 * reads only the tasks whose signatures contain the bits of its words. Source: superimposed coding
 * as in Harrison 1971. Immutable.
 */
public final class SearchTerms {
  static final int SIGNATURE_WORDS = 2;
  static final SearchTerms NONE = new SearchTerms(List.of());

  private static final int SIGNATURE_BITS = SIGNATURE_WORDS * Long.SIZE;

  /** Minimum length of an ID prefix. A shorter one would match nearly every task. */
  private static final int ID_DIGITS_MIN = 4;

  private static final int KEY_DIGITS = 2 * TaskKey.BYTES;

  /** A search word and the nodes whose names contain it. */
  private static final class Word {
    private final String text;
    private final Set<Author> nodes;

    /** The word's signatures. A matching task has all bits of at least one. */
    private final long[][] signatures;

    /** Mask of the task key bits that the word specifies; 0 if the word is not an ID prefix. */
    private final long keyMask;

    private final long key;

    Word(String text, Set<Author> nodes) {
      this.text = text;
      this.nodes = nodes;
      this.signatures =
          Stream.concat(
                  Stream.of(signature(text, List.of())),
                  nodes.stream().map(node -> signature("", List.of(node))))
              .toArray(long[][]::new);
      String digits = text.substring(0, Math.min(KEY_DIGITS, text.length()));
      boolean id = digits.length() >= ID_DIGITS_MIN && digits.matches("[0-9a-f]+");
      int shift = 4 * (KEY_DIGITS - digits.length());
      this.keyMask = id ? -1L << shift : 0;
      this.key = id ? Long.parseUnsignedLong(digits, 16) << shift : 0;
    }

    boolean isPrefixOf(long taskKey) {
      return keyMask != 0 && (taskKey & keyMask) == key;
    }

    boolean mayMatch(long[] row, int offset) {
      for (long[] signature : signatures) {
        long missingBits = 0;
        for (int i = 0; i < SIGNATURE_WORDS; i++) {
          missingBits |= signature[i] & ~row[offset + i];
        }
        if (missingBits == 0) {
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
   * @param nodesMatching returns the nodes whose names contain a word
   */
  public static SearchTerms of(String text, Function<String, Set<Author>> nodesMatching) {
    return new SearchTerms(
        Arrays.stream(text.toLowerCase(Locale.ROOT).strip().split("\\s+"))
            .map(word -> new Word(word, nodesMatching.apply(word)))
            .toList());
  }

  /** Returns whether a task matches all search words. */
  public boolean matches(TaskView task) {
    String text = text(task);
    long key = task.id().key().bytes().longAt(0);
    return Arrays.stream(words)
        .allMatch(word ->
            text.contains(word.text)
                || nodes(task).stream().anyMatch(word.nodes::contains)
                || word.isPrefixOf(key));
  }

  /**
   * Checks the task's search signature at {@code offset}; returns false only if the task cannot
   * match.
   */
  boolean mayMatch(long key, long[] row, int offset) {
    for (Word word : words) {
      if (!word.mayMatch(row, offset) && !word.isPrefixOf(key)) {
        return false;
      }
    }
    return true;
  }

  static long[] signature(TaskView task) {
    return signature(text(task), nodes(task));
  }

  private static long[] signature(String text, List<Author> nodes) {
    long[] signature = new long[SIGNATURE_WORDS];
    for (int i = 2; i < text.length(); i++) {
      setBit(signature, (text.charAt(i - 2) * 131 + text.charAt(i - 1)) * 131 + text.charAt(i));
    }
    for (Author node : nodes) {
      setBit(signature, node.bytes().intAt(0));
      setBit(signature, node.bytes().intAt(2));
    }
    return signature;
  }

  private static void setBit(long[] signature, int number) {
    int bit = ((number * 0x9e37_79b1) >>> 24) % SIGNATURE_BITS;
    signature[bit / Long.SIZE] |= 1L << (bit % Long.SIZE);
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
