package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.FloorNotes;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.order.TransferKind;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the cut-off for the next retention floor in steps: the point in this node's arrival order
 * that leaves the configured number of finished tasks. It does not depend on any clock. Confined to
 * the driver thread.
 */
final class FloorSurvey {
  private static final int PAGE_ENTRIES = 256;
  private static final int PAGE_TASKS = 128;

  // Set at construction.
  private final int tasksMax;
  final DeadTasks deadTasks;

  /** The highest sequence number of each log up to the cut-off. */
  final SortedMap<LogId, Long> lastSeqByLog = new TreeMap<>();

  /**
   * The task keys of all entries up to the cut-off, oldest first, and whether each task's creation
   * entry is among them.
   */
  final Map<TaskKey, Boolean> hasCreateByTask = new LinkedHashMap<>();

  /** The tasks that unfinished tasks depend on, or whose output they fetch. */
  final Set<TaskKey> prerequisites = new HashSet<>();

  /** Maps each waiting task to its prerequisite, if that is not in the ledger. */
  final SortedMap<TaskKey, TaskKey> unknownPrerequisiteByTask = new TreeMap<>();

  /**
   * The arrival number of each finished task's last entry. A task can be deleted only once the
   * cut-off has passed it.
   */
  private final Queue<Long> endArrivals = new PriorityQueue<>();

  private long finishedRemaining;
  private long oldRemaining;
  private long arrivalCursor;
  private Optional<TaskKey> unsettledCursor = Optional.empty();

  /** Creates a survey whose cut-off passes at most {@code tasksMax} tasks. */
  FloorSurvey(SwarmNode node, long keep, int tasksMax) {
    this.tasksMax = tasksMax;
    this.deadTasks = new DeadTasks(node);
    this.oldRemaining = node.ledger().index().taskCount() - keep;
    this.finishedRemaining = oldRemaining - node.ledger().index().openTasks();
  }

  /** Whether there are more tasks to delete than fit into one floor. */
  boolean isPartial() {
    return hasCreateByTask.size() >= tasksMax;
  }

  /** Returns the tasks whose creation entry this node may lack. */
  Set<TaskKey> unknownTasks() {
    Set<TaskKey> unknown = new HashSet<>(unknownPrerequisiteByTask.values());
    hasCreateByTask.entrySet().stream()
        .filter(key -> !key.getValue())
        .forEach(key -> unknown.add(key.getKey()));
    return unknown;
  }

  /** Reads the next page of old entries. Returns true when finished. */
  boolean scanOldEntries(SwarmNode node) {
    List<StoredEntry> page = node.ledger().reader().arrivals(arrivalCursor, PAGE_ENTRIES);
    for (StoredEntry stored : page) {
      if ((oldRemaining <= 0 && finishedRemaining <= 0) || isPartial()) {
        return true;
      }
      arrivalCursor = stored.arrival();
      visit(node, stored.entry());
    }
    return page.size() < PAGE_ENTRIES;
  }

  private void visit(SwarmNode node, Entry entry) {
    boolean isCreate = entry.body() instanceof Body.Create;
    if (finishedRemaining > 0 && !node.roster().isAuthority(entry.author())) {
      lastSeqByLog.merge(entry.log(), entry.seq(), Math::max);
      entry
          .key()
          .filter(key -> !key.equals(TaskKey.ROSTER) && !FloorNotes.isFloorNote(entry))
          .ifPresent(key -> hasCreateByTask.merge(key, isCreate, Boolean::logicalOr));
    }
    if (isCreate) {
      visitCreate(node, TaskKey.of(entry.id()));
    }
    for (; !endArrivals.isEmpty() && endArrivals.element() <= arrivalCursor; finishedRemaining--) {
      endArrivals.remove();
    }
  }

  private void visitCreate(SwarmNode node, TaskKey key) {
    TaskView task = node.ledger().task(key).orElseThrow();
    if (oldRemaining-- > 0) {
      deadTasks.inspect(node, task);
    }
    if (finishedRemaining > 0 && (task.isSettled() || !task.accepted())) {
      endArrivals.add(
          node.ledger().reader().live(key).stream()
              .mapToLong(StoredEntry::arrival)
              .max()
              .orElseThrow());
    }
  }

  /** Reads the next page of unsettled tasks. Returns true when finished. */
  boolean scanUnsettled(SwarmNode node) {
    Ledger ledger = node.ledger();
    List<TaskKey> page = ledger.index().unsettledCandidates(unsettledCursor, PAGE_TASKS);
    for (TaskKey key : page) {
      unsettledCursor = Optional.of(key);
      Optional<TaskView> task = ledger.task(key).filter(one -> !one.isSettled() && one.accepted());
      Optional<TaskKey> earlier = task.flatMap(DeadTasks::prerequisite);
      earlier.ifPresent(prerequisites::add);
      task.flatMap(TransferKind::outputOf).ifPresent(prerequisites::add);
      earlier
          .filter(first -> !task.get().isTaken() && ledger.task(first).isEmpty())
          .ifPresent(first -> unknownPrerequisiteByTask.put(key, first));
    }
    return page.size() < PAGE_TASKS;
  }
}
