package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a machine says about shared settings, in a note on their task.
 *
 * @param detail for people; may be empty
 */
record RolloutAnswer(State state, String detail) {
  private static final String MORE = "..; echofield config check there has the rest";

  /** Begins the detail if there are scripts or schedules, which earlier releases never see. */
  static final String READ_ALL = "scripts and schedules read";

  /** The first word of the note. */
  enum State {
    APPLIED,
    WAITING,
    REFUSED;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Whether the detail has a phrase that is meant for programs. */
  boolean says(String phrase) {
    return phrases().contains(phrase);
  }

  /** Whether the machine says that it has taken none of the scripts, or not this one. */
  boolean lacks(ActionName script) {
    String leftOut = "the script " + script + " is left out";
    return phrases().stream()
        .anyMatch(one -> one.startsWith("lacks the script ") || one.startsWith(leftOut));
  }

  /** Returns the detail without the phrases for programs. */
  String remarks() {
    List<String> marks = List.of(READ_ALL, NodeConfiguration.REPAIRS);
    return phrases().stream().filter(one -> !marks.contains(one)).collect(Collectors.joining("; "));
  }

  private List<String> phrases() {
    return List.of(detail.split("; "));
  }

  String note() {
    String whole = state.word() + (detail.isEmpty() ? "" : ": " + detail);
    return Utf8.clip(whole, Body.TEXT_BYTES_MAX).equals(whole)
        ? whole
        : Utf8.clip(whole, Body.TEXT_BYTES_MAX - MORE.length()) + MORE;
  }

  /**
   * Returns the newest answer of each machine. Reads the live entries, because a task's state has
   * only the newest 64 notes of all machines together. On the node's thread.
   */
  static Map<Author, RolloutAnswer> to(Rollout share, SwarmNode node) {
    Map<Author, RolloutAnswer> answers = new TreeMap<>();
    node.ledger().reader().live(share.key()).stream()
        .map(StoredEntry::entry)
        .sorted(Comparator.comparing(Entry::hlc))
        .forEach(entry -> of(entry).ifPresent(answer -> answers.put(entry.author(), answer)));
    return answers;
  }

  private static Optional<RolloutAnswer> of(Entry entry) {
    String[] words = entry.body() instanceof Body.Note note ? note.text().split(": ", 2) : null;
    return Stream.of(State.values())
        .filter(state -> words != null && state.word().equals(words[0]))
        .findFirst()
        .map(state -> new RolloutAnswer(state, words.length > 1 ? words[1] : ""));
  }
}
