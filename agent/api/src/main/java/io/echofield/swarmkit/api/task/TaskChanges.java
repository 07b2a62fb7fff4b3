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
  static final int BACKLOG_MAX = 10_000;

  /** The arrival number of the last entry that was read. */
  private long lastArrival;

  private boolean caughtUp;

  /** The ID of the ledger's first entry, used to detect that the node has joined another swarm. */
  private Optional<EntryId> firstEntryId;

  /** Creates a reader that starts at the current end of the ledger. */
  public TaskChanges(SwarmNode node) {
    lastArrival = node.ledger().arrivals();
    firstEntryId = readFirstEntryId(node);
  }

  private static Optional<EntryId> readFirstEntryId(SwarmNode node) {
    LedgerReader reader = node.ledger().reader();
    // In a closed swarm, use the first roster entry: a floor may prune any other entry.
    return (node.roster().isOpen() ? reader.arrivals(0, 1) : reader.history(TaskKey.ROSTER, 0, 1))
        .stream().map(one -> one.entry().id()).findFirst();
  }

  /**
   * Resumes after a restart of the node. If the ledger was replaced, rewinds to its beginning and
   * returns true.
   */
  public boolean onRestart(SwarmNode node) {
    boolean other = !readFirstEntryId(node).equals(firstEntryId);
    lastArrival = other ? 0 : lastArrival;
    firstEntryId = readFirstEntryId(node);
    return other;
  }

  /** Reads the next batch of ledger entries and returns their task changes. */
  public List<Map<String, Object>> next(SwarmNode node) {
    long newest = node.ledger().arrivals();
    // After a store failure, the ledger may also have fewer entries than before.
    if (newest < lastArrival || newest - lastArrival > BACKLOG_MAX) {
      lastArrival = newest;
    }
    List<StoredEntry> entries =
        newest == lastArrival
            ? List.of()
            : node.ledger().reader().arrivals(lastArrival, ENTRIES_MAX);
    lastArrival = entries.isEmpty() ? newest : entries.getLast().arrival();
    caughtUp = lastArrival == newest;
    firstEntryId = firstEntryId.or(() -> readFirstEntryId(node));
    return changes(node, entries);
  }

  /** Returns whether {@link #next} has reached the newest entry. */
  public boolean isCaughtUp() {
    return caughtUp;
  }

  private static List<Map<String, Object>> changes(SwarmNode node, List<StoredEntry> entries) {
    List<Map<String, Object>> changes = new ArrayList<>();
    Map<TaskKey, TaskStatus> last = new LinkedHashMap<>();
    for (StoredEntry stored : entries) {
      Entry entry = stored.entry();
      Optional<Transition> transition = transitionOf(entry.body());
      Optional<TaskView> task =
          transition.isEmpty() ? Optional.empty() : entry.key().flatMap(node.ledger()::task);
      if (task.filter(TaskChanges::isShown).isPresent() && node.ledger().isAccepted(entry)) {
        TaskKey key = task.get().id().key();
        last.putIfAbsent(key, task.get().status());
        if (transition.get().gen() == task.get().gen()) {
          last.put(key, transition.get().status());
          Optional<Author> author = Optional.of(entry.author());
          changes.add(
              document(node, task.get(), transition.get(), author, entry.hlc().wallMillis()));
        }
      }
    }
    for (Map.Entry<TaskKey, TaskStatus> reported : last.entrySet()) {
      TaskView task = node.ledger().task(reported.getKey()).orElseThrow();
      if (task.status() != reported.getValue()) {
        Transition now = new Transition(task.gen(), task.status(), task.reason());
        changes.add(document(node, task, now, task.holder(), task.updated().wallMillis()));
      }
    }
    return changes;
  }

  private static boolean isShown(TaskView task) {
    return task.accepted() && !InternalTasks.isPart(task);
  }

  private static Row document(
      SwarmNode node,
      TaskView task,
      Transition transition,
      Optional<Author> author,
      long wallMillis) {
    return Documents.of(
        "task.event",
        new TaskEvent(
            task.id().toString(),
            task.body().action().text(),
            ReportedStatus.of(transition.status()),
            task.target().map(node::nameOf).orElse("any"),
            author.map(node::nameOf),
            transition.reason(),
            Documents.time(wallMillis)));
  }

  /** The JSON fields of a task change event. */
  private record TaskEvent(
      String id,
      String action,
      ReportedStatus status,
      String target,
      Optional<String> by,
      String reason,
      String time) {}

  /** The status that an entry gives its task if no later entry replaces it. */
  private record Transition(int gen, TaskStatus status, String reason) {}

  private static Optional<Transition> transitionOf(Body body) {
    return switch (body) {
      case Body.Life life -> {
        TaskStatus status = TaskStatus.valueOf(life.phase().name());
        yield Optional.of(new Transition(life.gen(), status, life.reason()));
      }
      case Body.Cancel cancel ->
          Optional.of(new Transition(cancel.gen(), TaskStatus.CANCELLED, cancel.reason()));
      case Body.Reopen reopen -> Optional.of(new Transition(reopen.gen(), TaskStatus.OPEN, ""));
      case Body.Create _ -> Optional.of(new Transition(0, TaskStatus.OPEN, ""));
      default -> Optional.empty();
    };
  }
}
