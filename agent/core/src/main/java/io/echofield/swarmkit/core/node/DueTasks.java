package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Orders the tasks that may concern this node: by priority, and among equals by age.
 *
 * <p>A task is either queued for examination, waiting for a free slot, or idle until something
 * changes. A change therefore re-examines only the tasks that it affects. Tasks that wait for the
 * same change form a wait group, identified by a string called its kind. Not thread-safe.
 */
final class DueTasks {
  /** Number of tasks sampled round-robin, in addition to the first task of each wait group. */
  private static final int SAMPLE_TASKS = 4;

  private static final int LARGE_GROUP_TASKS = 64;

  /** What a due task waits for before it is examined again. */
  enum WaitReason {
    /** Waits until no action other than an order is running. */
    ACTION_SLOT,
    /** Waits until an action can start and this node is below its claim limit. */
    CLAIM_SLOT,
    /** Waits until no order is running. */
    ORDER_SLOT
  }

  /** A task's sort key, and the hash of its action's name. */
  private record SortKey(int priority, long createdBits, TaskKey key, int action)
      implements Comparable<SortKey> {
    static SortKey of(TaskView task) {
      return new SortKey(
          task.spec().priority(),
          task.create().hlc().bits(),
          task.id().key(),
          task.body().action().text().hashCode());
    }

    @Override
    public int compareTo(SortKey other) {
      int byPriority = Integer.compare(other.priority, priority);
      int byAge = byPriority != 0 ? byPriority : Long.compare(createdBits, other.createdBits);
      return byAge != 0 ? byAge : key.compareTo(other.key);
    }
  }

  private record Timer(long mono, TaskKey key) implements Comparable<Timer> {
    @Override
    public int compareTo(Timer other) {
      int byTime = Long.compare(mono, other.mono);
      return byTime != 0 ? byTime : key.compareTo(other.key);
    }
  }

  /** A group of tasks that wait for the same change. */
  private static final class WaitGroup {
    private final String kind;
    private final NavigableSet<SortKey> tasks = new TreeSet<>();

    WaitGroup(String kind) {
      this.kind = kind;
    }
  }

  // Only the task keys are persisted.
  private final NavigableMap<TaskKey, SortKey> sortKeyByTask = new TreeMap<>();
  private final Deque<TaskKey> loadQueue;
  private final SortedSet<TaskKey> unloadedKeys;
  // In-memory state.
  private final NavigableSet<SortKey> examineQueue = new TreeSet<>();
  private final NavigableSet<SortKey> actionSlotQueue = new TreeSet<>();
  private final NavigableSet<SortKey> claimSlotQueue = new TreeSet<>();
  private final NavigableSet<SortKey> orderSlotQueue = new TreeSet<>();
  private final NavigableSet<Timer> timers = new TreeSet<>();
  private final SortedMap<TaskKey, Timer> timerByTask = new TreeMap<>();
  private final SortedMap<TaskKey, SortedSet<TaskKey>> dependentsByTask = new TreeMap<>();
  private final SortedMap<TaskKey, TaskKey> prerequisiteByTask = new TreeMap<>();
  private final SortedMap<String, WaitGroup> waitGroupByKind = new TreeMap<>();
  private final SortedMap<TaskKey, WaitGroup> waitGroupByTask = new TreeMap<>();

  /**
   * Large wait groups that are queued for examination as a unit, because queueing each task would
   * be slow.
   */
  private final List<WaitGroup> queuedGroups = new ArrayList<>();

  private TaskKey lastSampledKey = TaskKey.ROSTER;

  /**
   * Creates the queue from stored keys. Their tasks are loaded later, through {@link #loadQueue}
   * and {@link #put}.
   */
  DueTasks(List<TaskKey> unloadedKeys) {
    this.loadQueue = new ArrayDeque<>(unloadedKeys);
    this.unloadedKeys = new TreeSet<>(unloadedKeys);
  }

  int size() {
    return sortKeyByTask.size() + unloadedKeys.size();
  }

  boolean contains(TaskKey key) {
    return sortKeyByTask.containsKey(key) || unloadedKeys.contains(key);
  }

  /**
   * Returns the tasks that may have this action, in key order.
   *
   * @param includeUnloaded whether to include all restored keys, whose actions are not known yet
   */
  List<TaskKey> keys(ActionName action, boolean includeUnloaded) {
    int hash = action.text().hashCode();
    Collection<TaskKey> keys = includeUnloaded ? new TreeSet<>(unloadedKeys) : new TreeSet<>();
    sortKeyByTask.values().stream()
        .filter(sortKey -> sortKey.action() == hash)
        .forEach(sortKey -> keys.add(sortKey.key()));
    return new ArrayList<>(keys);
  }

  /**
   * Returns the next restored key whose task is not loaded yet. The caller must {@link #put} or
   * drop it.
   */
  Optional<TaskKey> pollUnloaded() {
    TaskKey key = loadQueue.poll();
    while (key != null && !unloadedKeys.contains(key)) {
      key = loadQueue.poll();
    }
    return Optional.ofNullable(key);
  }

  /** Whether the task was due in an earlier process and is not loaded yet. */
  boolean isUnloaded(TaskKey key) {
    return unloadedKeys.contains(key);
  }

  boolean isFullyLoaded() {
    return unloadedKeys.isEmpty();
  }

  /** Adds a task or updates its position, and queues it for examination. */
  void put(TaskView task) {
    SortKey sortKey = SortKey.of(task);
    TaskKey key = sortKey.key();
    unloadedKeys.remove(key);
    clearWaits(key);
    sortKeyByTask.put(key, sortKey);
    examineQueue.add(sortKey);
  }

  /** Removes a task; returns whether it was due. */
  boolean drop(TaskKey key) {
    clearWaits(key);
    boolean wasRestored = unloadedKeys.remove(key);
    return sortKeyByTask.remove(key) != null || wasRestored;
  }

  void enqueue(TaskKey key) {
    SortKey sortKey = sortKeyByTask.get(key);
    if (sortKey != null) {
      examineQueue.add(sortKey);
    }
  }

  void enqueueAll() {
    examineQueue.addAll(sortKeyByTask.values());
  }

  /**
   * Adds a task to a wait group. Such groups are polled, because no event signals the change that
   * they wait for.
   */
  void awaitChange(TaskKey key, String kind) {
    SortKey sortKey = sortKeyByTask.get(key);
    if (sortKey != null) {
      WaitGroup group = waitGroupByKind.computeIfAbsent(kind, WaitGroup::new);
      group.tasks.add(sortKey);
      waitGroupByTask.put(sortKey.key(), group);
    }
  }

  int waitGroupCount() {
    return waitGroupByKind.size();
  }

  /**
   * Queues a sample for examination: the first task of each wait group, and a few others
   * round-robin.
   *
   * @return the first task of each wait group, mapped to the group's kind
   */
  SortedMap<TaskKey, String> enqueueSample() {
    SortedMap<TaskKey, String> sample = new TreeMap<>();
    waitGroupByKind.forEach((kind, group) -> sample.put(group.tasks.first().key(), kind));
    for (int i = 0; i < SAMPLE_TASKS; i++) {
      lastSampledKey =
          Optional.ofNullable(sortKeyByTask.higherKey(lastSampledKey)).orElse(TaskKey.ROSTER);
      enqueue(lastSampledKey);
    }
    sample.keySet().forEach(this::enqueue);
    return sample;
  }

  /** Queues all tasks of a wait group for examination. */
  void enqueueAll(String kind) {
    WaitGroup group = waitGroupByKind.remove(kind);
    if (group != null && group.tasks.size() >= LARGE_GROUP_TASKS) {
      queuedGroups.add(group);
    } else if (group != null) {
      examineQueue.addAll(group.tasks);
    }
  }

  /** Queues for examination all wait groups whose kind starts with the prefix. */
  void enqueueGroups(String prefix) {
    List.copyOf(waitGroupByKind.subMap(prefix, prefix + Character.MAX_VALUE).keySet())
        .forEach(this::enqueueAll);
  }

  /**
   * Returns the tasks of the wait groups whose kind starts with the prefix, each group in priority
   * order.
   */
  Stream<TaskKey> tasksInGroups(String prefix) {
    return Stream.concat(waitGroupByKind.values().stream(), queuedGroups.stream())
        .filter(group -> group.kind.startsWith(prefix))
        .flatMap(group -> group.tasks.stream())
        .map(SortKey::key);
  }

  /** Whether a task is waiting only for a running action to end. */
  boolean awaitsRunningAction(TaskKey key) {
    SortKey sortKey = sortKeyByTask.get(key);
    return sortKey != null
        && (actionSlotQueue.contains(sortKey) || orderSlotQueue.contains(sortKey));
  }

  /** Queues for examination the tasks that depend on the given task. */
  void enqueueDependents(TaskKey key) {
    for (TaskKey dependent : dependentsByTask.getOrDefault(key, new TreeSet<>())) {
      enqueue(dependent);
    }
  }

  /** Queues for examination the tasks whose timers have expired. */
  void fireTimers(long nowMono) {
    while (!timers.isEmpty() && timers.first().mono() <= nowMono) {
      Timer timer = timers.first();
      cancelTimer(timer.key());
      enqueue(timer.key());
    }
  }

  /** Returns when the next timer expires. */
  long nextTimerMono() {
    return timers.isEmpty() ? Long.MAX_VALUE : timers.first().mono();
  }

  boolean hasQueuedTasks() {
    return !examineQueue.isEmpty() || !queuedGroups.isEmpty();
  }

  /** Dequeues the next task to examine, which becomes idle. */
  Optional<TaskKey> next() {
    SortKey first = examineQueue.isEmpty() ? null : examineQueue.first();
    for (WaitGroup group : queuedGroups) {
      first =
          first == null || group.tasks.first().compareTo(first) < 0 ? group.tasks.first() : first;
    }
    return Optional.ofNullable(first).map(this::dequeue);
  }

  /**
   * Dequeues the first task that was waiting only for an action or claim slot. Call while no action
   * is running.
   */
  Optional<TaskKey> nextReady(boolean mayClaim) {
    SortKey action = actionSlotQueue.isEmpty() ? null : actionSlotQueue.first();
    SortKey claim = mayClaim && !claimSlotQueue.isEmpty() ? claimSlotQueue.first() : null;
    if (action == null || (claim != null && claim.compareTo(action) < 0)) {
      return Optional.ofNullable(claim).map(this::dequeue);
    }
    return Optional.of(dequeue(action));
  }

  boolean hasReadyTask(boolean mayClaim) {
    return !actionSlotQueue.isEmpty() || (mayClaim && !claimSlotQueue.isEmpty());
  }

  /**
   * Dequeues the first order that was waiting only for another order. Call while no order is
   * running.
   */
  Optional<TaskKey> nextOrder() {
    return orderSlotQueue.isEmpty()
        ? Optional.empty()
        : Optional.of(dequeue(orderSlotQueue.first()));
  }

  boolean hasWaitingOrder() {
    return !orderSlotQueue.isEmpty();
  }

  private TaskKey dequeue(SortKey sortKey) {
    clearWaits(sortKey.key());
    return sortKey.key();
  }

  /** Removes a task from all queues, wait groups, timers and dependency lists. */
  private void clearWaits(TaskKey key) {
    SortKey sortKey = sortKeyByTask.get(key);
    if (sortKey != null) {
      examineQueue.remove(sortKey);
      actionSlotQueue.remove(sortKey);
      claimSlotQueue.remove(sortKey);
      orderSlotQueue.remove(sortKey);
      WaitGroup group = waitGroupByTask.remove(key);
      if (group != null && group.tasks.remove(sortKey) && group.tasks.isEmpty()) {
        waitGroupByKind.remove(group.kind, group);
        queuedGroups.remove(group);
      }
    }
    cancelTimer(key);
    TaskKey prerequisite = prerequisiteByTask.remove(key);
    if (prerequisite != null) {
      SortedSet<TaskKey> dependents = dependentsByTask.get(prerequisite);
      dependents.remove(key);
      if (dependents.isEmpty()) {
        dependentsByTask.remove(prerequisite);
      }
    }
  }

  private void cancelTimer(TaskKey key) {
    Timer timer = timerByTask.remove(key);
    if (timer != null) {
      timers.remove(timer);
    }
  }

  void await(TaskKey key, WaitReason reason) {
    NavigableSet<SortKey> set =
        switch (reason) {
          case ACTION_SLOT -> actionSlotQueue;
          case CLAIM_SLOT -> claimSlotQueue;
          case ORDER_SLOT -> orderSlotQueue;
        };
    Optional.ofNullable(sortKeyByTask.get(key)).ifPresent(set::add);
  }

  /** Schedules a task to be re-examined at the given time at the latest. */
  void wakeAt(TaskKey key, long mono) {
    if (mono != Long.MAX_VALUE && sortKeyByTask.containsKey(key)) {
      cancelTimer(key);
      Timer timer = new Timer(mono, key);
      timerByTask.put(key, timer);
      timers.add(timer);
    }
  }

  /** Schedules a task to be re-examined when its prerequisite changes. */
  void addDependency(TaskKey key, TaskId prerequisite) {
    prerequisiteByTask.put(key, prerequisite.key());
    dependentsByTask.computeIfAbsent(prerequisite.key(), k -> new TreeSet<>()).add(key);
  }

  /** Whether a task's sort key is missing or outdated, for example because its priority changed. */
  boolean hasStaleSortKey(TaskView task) {
    return !SortKey.of(task).equals(sortKeyByTask.get(task.id().key()));
  }
}
