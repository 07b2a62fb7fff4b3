package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reports each change of a task as a JSON document, in the order in which this node learns of it.
 *
 * <p>After a partition a node learns of changes that are already outdated. The last document about
 * a task always has its present status. Confined to the driver thread.
 */
public final class TaskChanges {
  /** Maximum number of entries read in one step on the driver thread. */
  static final int ENTRIES_MAX = 200;

  /**
   * Maximum backlog of entries that is reported. A larger one means that the node is receiving an
   * entire ledger, whose old changes are skipped.
   */
  static final int BEHIND_MAX = 10_000;

  /** The arrival number of the last entry that was read. */
  private long arrival;

  private boolean current;

  /** The ID of the ledger's first entry, used to detect that the node has joined another swarm. */
  private Optional<EntryId> first;

  /** Creates a reader that starts at the current end of the ledger. */
  public TaskChanges(SwarmNode node) {
    arrival = node.ledger().arrivals();
    first = first(node);
  }

  private static Optional<EntryId> first(SwarmNode node) {
    LedgerReader reader = node.ledger().reader();
    // In a closed swarm, use the first roster entry: a floor may prune any other entry.
    return (node.roster().open() ? reader.arrivals(0, 1) : reader.history(TaskKey.ROSTER, 0, 1))
        .stream().map(one -> one.entry().id()).findFirst();
  }

  /**
   * Resumes after a restart of the node. If the ledger was replaced, rewinds to its beginning and
   * returns true.
   */
  public boolean restarted(SwarmNode node) {
    boolean other = !first(node).equals(first);
    arrival = other ? 0 : arrival;
    first = first(node);
    return other;
  }

  /** Returns the changes in the next entries. */
  public List<Map<String, Object>> next(SwarmNode node) {
    long newest = node.ledger().arrivals();
    // After a store failure, the ledger may also have fewer entries than before.
    if (newest < arrival || newest - arrival > BEHIND_MAX) {
      arrival = newest;
    }
    List<StoredEntry> entries =
        newest == arrival ? List.of() : node.ledger().reader().arrivals(arrival, ENTRIES_MAX);
    arrival = entries.isEmpty() ? newest : entries.get(entries.size() - 1).arrival();
    current = arrival == newest;
    first = first.or(() -> first(node));
    return changes(node, entries);
  }

  /** Returns whether {@link #next} has reached the newest entry. */
  public boolean isCurrent() {
    return current;
  }

  private static List<Map<String, Object>> changes(SwarmNode node, List<StoredEntry> entries) {
    List<Map<String, Object>> changes = new ArrayList<>();
    Map<TaskKey, TaskStatus> last = new LinkedHashMap<>();
    for (StoredEntry stored : entries) {
      Entry entry = stored.entry();
      Optional<Step> step = step(entry.body());
      Optional<TaskView> task =
          step.isEmpty() ? Optional.empty() : entry.key().flatMap(node.ledger()::task);
      if (task.filter(TaskChanges::isShown).isPresent() && node.ledger().counts(entry)) {
        TaskKey key = task.get().id().key();
        last.putIfAbsent(key, task.get().status());
        if (step.get().gen() == task.get().gen()) {
          last.put(key, step.get().status());
          Optional<Author> by = Optional.of(entry.author());
          changes.add(document(node, task.get(), step.get(), by, entry.hlc().wallMillis()));
        }
      }
    }
    for (Map.Entry<TaskKey, TaskStatus> said : last.entrySet()) {
      TaskView task = node.ledger().task(said.getKey()).orElseThrow();
      if (task.status() != said.getValue()) {
        Step now = new Step(task.gen(), task.status(), task.reason());
        changes.add(document(node, task, now, task.holder(), task.updated().wallMillis()));
      }
    }
    return changes;
  }

  private static boolean isShown(TaskView task) {
    return task.counts() && !InternalTasks.isPart(task);
  }

  private static Row document(
      SwarmNode node, TaskView task, Step step, Optional<Author> by, long wallMillis) {
    return Documents.of(
        "task.event",
        new TaskEvent(
            task.id().toString(),
            task.body().action().text(),
            ReportedStatus.of(step.status()),
            task.target().map(node::nameOf).orElse("any"),
            by.map(node::nameOf),
            step.reason(),
            Documents.time(wallMillis)));
  }

  /** The fields of a document. */
  private record TaskEvent(
      String id,
      String action,
      ReportedStatus status,
      String target,
      Optional<String> by,
      String reason,
      String time) {}

  /** The status that an entry gives its task if no later entry replaces it. */
  private record Step(int gen, TaskStatus status, String reason) {}

  private static Optional<Step> step(Body body) {
    if (body instanceof Body.Life life) {
      TaskStatus status = TaskStatus.valueOf(life.phase().name());
      return Optional.of(new Step(life.gen(), status, life.reason()));
    } else if (body instanceof Body.Cancel cancel) {
      return Optional.of(new Step(cancel.gen(), TaskStatus.CANCELLED, cancel.reason()));
    } else if (body instanceof Body.Reopen reopen) {
      return Optional.of(new Step(reopen.gen(), TaskStatus.OPEN, ""));
    }
    return body instanceof Body.Create
        ? Optional.of(new Step(0, TaskStatus.OPEN, ""))
        : Optional.empty();
  }
}
