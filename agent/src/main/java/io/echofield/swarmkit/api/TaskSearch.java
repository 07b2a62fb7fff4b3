package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskPlace;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds tasks by words. Each word must be part of the action, a parameter, a label or the name of a
 * node that added, runs or should run the task; or the task's ID begins with it.
 *
 * <p>Remembers the text of tasks while there is memory for it, so that only the first search reads
 * many tasks. Any thread but the node's own.
 */
final class TaskSearch {
  /** Tasks that one call searches; a further call continues from there. */
  static final int LOOKED_MAX = 20_000;

  /** With more tasks than this, some 10 MB, all are forgotten. */
  private static final int REMEMBERED_MAX = 50_000;

  /** Rows that are sorted in one step: some milliseconds of the node's thread. */
  private static final int PAGE_TASKS = 5_000;

  /** A shorter beginning of an ID would match nearly every task. */
  private static final int ID_DIGITS_MIN = 4;

  private final Asking asking;
  private SoftReference<Map<TaskKey, Read>> memory = new SoftReference<>(new HashMap<>());

  TaskSearch(Asking asking) {
    this.asking = asking;
  }

  /** The searchable text and nodes of a task, as of its last change. */
  private record Read(long changedAt, String words, List<Author> nodes) {}

  /**
   * The result of a search.
   *
   * @param places in the order of lists
   * @param next where to continue; empty if nothing is left
   */
  record Found(List<TaskPlace> places, Optional<TaskPlace> next) {}

  synchronized Found find(String text, TaskFilter filter, Optional<TaskPlace> after, int max) {
    List<Word> words = words(text);
    Map<TaskKey, Read> known = Optional.ofNullable(memory.get()).orElseGet(HashMap::new);
    memory = new SoftReference<>(known);
    if (known.size() > REMEMBERED_MAX) {
      known.clear();
    }
    List<TaskPlace> found = new ArrayList<>();
    Optional<TaskPlace> last = after;
    for (int looked = 0; looked < LOOKED_MAX; looked += PAGE_TASKS) {
      Optional<TaskPlace> from = last;
      List<TaskPlace> page = asking.ask(node -> node.ledger().page(filter, from, PAGE_TASKS));
      read(page, known);
      for (TaskPlace place : page) {
        Read task = known.get(place.task());
        if (task != null && words.stream().allMatch(word -> word.fits(place, task))) {
          if (found.size() == max) {
            return new Found(found, Optional.of(found.get(max - 1)));
          }
          found.add(place);
        }
      }
      if (page.size() < PAGE_TASKS) {
        return new Found(found, Optional.empty());
      }
      last = Optional.of(page.get(page.size() - 1));
    }
    return new Found(found, last);
  }

  /** A word to find, and the nodes whose names contain it. */
  private record Word(String text, Set<Author> nodes) {
    boolean fits(TaskPlace place, Read task) {
      return task.words().contains(text)
          || task.nodes().stream().anyMatch(nodes::contains)
          || (text.length() >= ID_DIGITS_MIN
              && place
                  .task()
                  .toString()
                  .startsWith(text.substring(0, Math.min(16, text.length()))));
    }
  }

  private List<Word> words(String text) {
    List<Word> words = new ArrayList<>();
    for (String word : text.toLowerCase(Locale.ROOT).strip().split("\\s+")) {
      words.add(new Word(word, asking.ask(node -> named(node, word))));
    }
    return words;
  }

  private static Set<Author> named(SwarmNode node, String part) {
    return new Lookup(node)
        .all()
        .filter(author -> node.nameOf(author).contains(part))
        .collect(Collectors.toSet());
  }

  /** Reads the tasks that are unknown or have changed. */
  private void read(List<TaskPlace> page, Map<TaskKey, Read> known) {
    List<TaskKey> unread =
        asking.ask(
            node ->
                page.stream()
                    .map(TaskPlace::task)
                    .filter(key -> isOld(known.get(key), node.ledger().changedAt(key)))
                    .toList());
    asking.inSlices(unread, (node, slice) -> read(node, slice, known));
  }

  private static boolean isOld(Read read, long changedAt) {
    return read == null || read.changedAt() != changedAt;
  }

  private static void read(SwarmNode node, List<TaskKey> keys, Map<TaskKey, Read> read) {
    for (TaskKey key : keys) {
      node.ledger()
          .task(key)
          .ifPresent(task -> read.put(key, read(task, node.ledger().changedAt(key))));
    }
  }

  private static Read read(TaskView task, long changedAt) {
    StringBuilder words = new StringBuilder(task.body().action().text());
    task.spec()
        .parameters()
        .forEach((name, value) -> words.append('\n').append(name).append('=').append(value));
    task.body().labels().forEach(label -> words.append('\n').append(label));
    List<Author> nodes = new ArrayList<>(List.of(task.creator()));
    task.target().filter(author -> !nodes.contains(author)).ifPresent(nodes::add);
    task.holder().filter(author -> !nodes.contains(author)).ifPresent(nodes::add);
    return new Read(changedAt, words.toString().toLowerCase(Locale.ROOT), List.copyOf(nodes));
  }
}
