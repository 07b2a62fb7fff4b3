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
 * a task always has its present status. On the node's thread.
 */
public final class TaskChanges {
  /** Entries that are read in one step on the node's thread. */
  static final int ENTRIES_MAX = 200;

  /**
   * A node that is further behind receives a whole ledger. Those changes are history, so they are
   * skipped.
   */
  static final int BEHIND_MAX = 10_000;

  /** The arrival number of the last entry that was read. */
  private long arrival;

  private boolean current;

  /** The first entry tells a ledger from that of the swarm that the node enters next. */
  private Optional<EntryId> first;

  /** Reports changes from now on. */
  public TaskChanges(SwarmNode node) {
    arrival = node.ledger().arrivals();
    first = first(node);
  }

  private static Optional<EntryId> first(SwarmNode node) {
    LedgerReader reader = node.ledger().reader();
    // A floor may forget any entry but the roster's.
    return (node.roster().open() ? reader.arrivals(0, 1) : reader.history(TaskKey.ROSTER, 0, 1))
        .stream().map(one -> one.entry().id()).findFirst();
  }

  /** Continues after a restart of the node: from the beginning, if it has another ledger now. */
  public boolean restarted(SwarmNode node) {
    boolean other = !first(node).equals(first);
    arrival = other ? 0 : arrival;
    first = first(node);
    return other;
  }

  /** Returns the changes in the next entries. */
  public List<Map<String, Object>> next(SwarmNode node) {
    long newest = node.ledger().arrivals();
    // After a fault of the store, there may also be fewer entries than before.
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
