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
 * Finds in steps where the next floor lies: at the point in this node's order of arrival that
 * leaves the wanted number of finished tasks. No clock decides. The node's thread.
 */
final class FloorSurvey {
  private static final int PAGE_ENTRIES = 256;
  private static final int PAGE_TASKS = 128;

  // fixed
  private final int tasksMax;
  final DeadTasks dead;

  /** The highest sequence number of each log up to the cut. */
  final SortedMap<LogId, Long> ends = new TreeMap<>();

  /** The keys of all entries up to the cut, oldest first, and whether a create was among them. */
  final Map<TaskKey, Boolean> keys = new LinkedHashMap<>();

  /** The tasks that unsettled ones must follow, or whose output they fetch. */
  final Set<TaskKey> awaited = new HashSet<>();

  /** Waiting tasks, each with the unknown one that it must follow. */
  final SortedMap<TaskKey, TaskKey> behindUnknown = new TreeMap<>();

  /** A finished task can go only once the cut has passed its last entry. */
  private final Queue<Long> endArrivals = new PriorityQueue<>();

  private long finishedLeft;
  private long oldLeft;
  private long readArrival;
  private Optional<TaskKey> readUnsettled = Optional.empty();

  /** {@code tasksMax}: the cut comes earlier if it would pass more tasks. */
  FloorSurvey(SwarmNode node, long keep, int tasksMax) {
    this.tasksMax = tasksMax;
    this.dead = new DeadTasks(node);
    this.oldLeft = node.ledger().index().taskCount() - keep;
    this.finishedLeft = oldLeft - node.ledger().index().openTasks();
  }

  /** Whether more tasks are to go than one floor takes. */
  boolean isPartial() {
    return keys.size() >= tasksMax;
  }

  /** Returns the keys of which this node may lack the create. */
  Set<TaskKey> unknown() {
    Set<TaskKey> unknown = new HashSet<>(behindUnknown.values());
    keys.entrySet().stream()
        .filter(key -> !key.getValue())
        .forEach(key -> unknown.add(key.getKey()));
    return unknown;
  }

  /** Reads the next of the oldest entries; returns whether none is left. */
  boolean nextOld(SwarmNode node) {
    List<StoredEntry> page = node.ledger().reader().arrivals(readArrival, PAGE_ENTRIES);
    for (StoredEntry stored : page) {
      if ((oldLeft <= 0 && finishedLeft <= 0) || isPartial()) {
        return true;
      }
      readArrival = stored.arrival();
      take(node, stored.entry());
    }
    return page.size() < PAGE_ENTRIES;
  }

  private void take(SwarmNode node, Entry entry) {
    boolean isCreate = entry.body() instanceof Body.Create;
    if (finishedLeft > 0 && !node.roster().isAuthority(entry.author())) {
      ends.merge(entry.log(), entry.seq(), Math::max);
      entry
          .key()
          .filter(key -> !key.equals(TaskKey.ROSTER) && !FloorNotes.isOne(entry))
          .ifPresent(key -> keys.merge(key, isCreate, Boolean::logicalOr));
    }
    if (isCreate) {
      created(node, TaskKey.of(entry.id()));
    }
    for (; !endArrivals.isEmpty() && endArrivals.element() <= readArrival; finishedLeft--) {
      endArrivals.remove();
    }
  }

  private void created(SwarmNode node, TaskKey key) {
    TaskView task = node.ledger().task(key).orElseThrow();
    if (oldLeft-- > 0) {
      dead.look(node, task);
    }
    if (finishedLeft > 0 && (task.settled() || !task.counts())) {
      endArrivals.add(
          node.ledger().reader().live(key).stream()
              .mapToLong(StoredEntry::arrival)
              .max()
              .orElseThrow());
    }
  }

  /** Reads the next unsettled tasks; returns whether none is left. */
  boolean nextUnsettled(SwarmNode node) {
    Ledger ledger = node.ledger();
    List<TaskKey> page = ledger.index().mayBeUnsettled(readUnsettled, PAGE_TASKS);
    for (TaskKey key : page) {
      readUnsettled = Optional.of(key);
      Optional<TaskView> task = ledger.task(key).filter(one -> !one.settled() && one.counts());
      Optional<TaskKey> earlier = task.flatMap(DeadTasks::earlier);
      earlier.ifPresent(awaited::add);
      task.flatMap(TransferKind::outputOf).ifPresent(awaited::add);
      earlier
          .filter(first -> !task.get().isTaken() && ledger.task(first).isEmpty())
          .ifPresent(first -> behindUnknown.put(key, first));
    }
    return page.size() < PAGE_TASKS;
  }
}
