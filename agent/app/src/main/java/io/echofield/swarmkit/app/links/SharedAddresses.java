package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The addresses that members dial while they are cut off, as an operator shared them (S-5).
 *
 * @param task the finished task that has them, and the members' answers
 * @param replace whether one that works takes the place of a member's stored link
 */
record SharedAddresses(TaskKey task, long number, List<String> urls, boolean replace) {
  static final int URLS_MAX = 4;
  static final String APPLIED = "applied";
  static final String REFUSED = "refused";

  private static final long NUMBER_MAX = 999_999_999;
  private static final List<String> PARAMETERS = List.of("a", "b", "c", "d");

  /** The newest tasks that are read; a floor forgets all but the one in force. */
  private static final int TASKS_MAX = 256;

  /** Without a user or any other option: neither a secret nor a file of the member can be named. */
  private static final Pattern URL =
      Pattern.compile("(mqtts|https)://[A-Za-z0-9.:_/\\[\\]-]{1,120}\\?pin=[A-Za-z0-9_-]{43}");

  static boolean isLegal(String url) {
    return URL.matcher(url).matches() && !new StoredLink(url).place().equals(url);
  }

  /** Returns the ones in force. The node's thread, after {@code Ledger.recentNext}. */
  static Optional<SharedAddresses> of(SwarmNode node) {
    TaskFilter filter =
        new TaskFilter(Optional.empty(), Optional.of(InternalTasks.LINKS), Optional.empty());
    return node.ledger().records(filter, Optional.empty(), TASKS_MAX).stream()
        .flatMap(place -> node.ledger().task(place.task()).stream())
        .filter(
            task -> filter.fits(task) && task.counts() && node.ledger().operator(task.creator()))
        // A stolen key must leave a higher number to the operators that remain.
        .filter(
            task ->
                number(task) > 0
                    && (number(task) < NUMBER_MAX || node.ledger().mayWrite(task.creator())))
        .max(
            Comparator.<TaskView>comparingLong(SharedAddresses::number)
                .thenComparing(task -> task.create().hlc())
                .thenComparing(task -> task.id().key()))
        .map(SharedAddresses::read);
  }

  private static long number(TaskView task) {
    String text = task.body().spec().parameters().getOrDefault("number", "");
    return text.matches("[0-9]{1,9}") ? Long.parseLong(text) : 0;
  }

  private static SharedAddresses read(TaskView task) {
    Map<String, String> given = task.body().spec().parameters();
    List<String> urls =
        PARAMETERS.stream()
            .map(name -> given.getOrDefault(name, ""))
            .filter(SharedAddresses::isLegal)
            .toList();
    return new SharedAddresses(task.id().key(), number(task), urls, given.containsKey("replace"));
  }

  /** Returns the command that shares these addresses in place of the present ones. */
  static Command share(Optional<SharedAddresses> present, List<String> urls, boolean replace) {
    SortedMap<String, String> parameters = new TreeMap<>();
    long next = present.map(SharedAddresses::number).orElse(0L) + 1;
    parameters.put("number", Long.toString(Math.min(NUMBER_MAX, next)));
    for (int i = 0; i < urls.size(); i++) {
      parameters.put(PARAMETERS.get(i), urls.get(i));
    }
    if (replace) {
      parameters.put("replace", "true");
    }
    return new Command.RecordTask(InternalTasks.LINKS, parameters);
  }

  /** Returns the newest answer of each member. The node's thread. */
  Map<Author, String> answers(SwarmNode node) {
    Map<Author, String> answers = new TreeMap<>();
    for (Entry entry :
        node.ledger().reader().live(task).stream()
            .map(StoredEntry::entry)
            .sorted(Comparator.comparing(Entry::hlc))
            .toList()) {
      if (entry.body() instanceof Body.Note note
          && List.of(APPLIED, REFUSED).contains(note.text())) {
        answers.put(entry.author(), note.text());
      }
    }
    return answers;
  }
}
