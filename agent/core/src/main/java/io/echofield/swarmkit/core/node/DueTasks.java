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

  private static final int LARGE_KIND_TASKS = 64;

  /** What a due task waits for before it is examined again. */
  enum For {
    /** Waits until no action other than an order is running. */
    HANDS,
    /** Waits until an action can start and this node is below its claim limit. */
    ROOM,
    /** Waits until no order is running. */
    ORDER
  }

  /** A task's sort key, and the hash of its action's name. */
  private record Place(int priority, long createdBits, TaskKey key, int action)
      implements Comparable<Place> {
    static Place of(TaskView task) {
      return new Place(
          task.spec().priority(),
          task.create().hlc().bits(),
          task.id().key(),
          task.body().action().text().hashCode());
    }

    @Override
    public int compareTo(Place other) {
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
  private static final class Alike {
    private final String kind;
    private final NavigableSet<Place> tasks = new TreeSet<>();

    Alike(String kind) {
      this.kind = kind;
    }
  }

  // Only the task keys are persisted.
  private final NavigableMap<TaskKey, Place> places = new TreeMap<>();
  private final Deque<TaskKey> unplaced;
  private final SortedSet<TaskKey> restored;
  // In-memory state.
  private final NavigableSet<Place> toLook = new TreeSet<>();
  private final NavigableSet<Place> forHands = new TreeSet<>();
  private final NavigableSet<Place> forRoom = new TreeSet<>();
  private final NavigableSet<Place> forOrder = new TreeSet<>();
  private final NavigableSet<Timer> timers = new TreeSet<>();
  private final SortedMap<TaskKey, Timer> incidentTaskOf = new TreeMap<>();
  private final SortedMap<TaskKey, SortedSet<TaskKey>> after = new TreeMap<>();
  private final SortedMap<TaskKey, TaskKey> awaits = new TreeMap<>();
  private final SortedMap<String, Alike> alike = new TreeMap<>();
  private final SortedMap<TaskKey, Alike> alikeOf = new TreeMap<>();

  /**
   * Large wait groups that are queued for examination as a unit, because queueing each task would
   * be slow.
   */
  private final List<Alike> marked = new ArrayList<>();

  private TaskKey sampledTo = TaskKey.ROSTER;

  /**
   * Creates the queue from stored keys. Their tasks are loaded later, through {@link #unplaced} and
   * {@link #put}.
   */
  DueTasks(List<TaskKey> restored) {
    this.unplaced = new ArrayDeque<>(restored);
    this.restored = new TreeSet<>(restored);
  }

  int size() {
    return places.size() + restored.size();
  }

  boolean contains(TaskKey key) {
    return places.containsKey(key) || restored.contains(key);
  }

  /**
   * Returns the tasks that may have this action, in the order of keys.
   *
   * @param unplacedToo whether to include all restored keys, whose actions are not known yet
   */
  List<TaskKey> keys(ActionName action, boolean unplacedToo) {
    int hash = action.text().hashCode();
    Collection<TaskKey> keys = unplacedToo ? new TreeSet<>(restored) : new TreeSet<>();
    places.values().stream()
        .filter(place -> place.action() == hash)
        .forEach(place -> keys.add(place.key()));
    return new ArrayList<>(keys);
  }

  /**
   * Returns the next restored key whose task is not loaded yet. The caller must {@link #put} or
   * drop it.
   */
  Optional<TaskKey> unplaced() {
    TaskKey key = unplaced.poll();
    while (key != null && !restored.contains(key)) {
      key = unplaced.poll();
    }
    return Optional.ofNullable(key);
  }

  /** Whether the task was due in an earlier process and is not loaded yet. */
  boolean restored(TaskKey key) {
    return restored.contains(key);
  }

  boolean allPlaced() {
    return restored.isEmpty();
  }

  /** Adds a task or updates its position, and queues it for examination. */
  void put(TaskView task) {
    Place place = Place.of(task);
    TaskKey key = place.key();
    restored.remove(key);
    rest(key);
    places.put(key, place);
    toLook.add(place);
  }

  /** Removes a task; returns whether it was due. */
  boolean drop(TaskKey key) {
    rest(key);
    boolean wasRestored = restored.remove(key);
    return places.remove(key) != null || wasRestored;
  }

  void look(TaskKey key) {
    Place place = places.get(key);
    if (place != null) {
      toLook.add(place);
    }
  }

  void lookAtAll() {
    toLook.addAll(places.values());
  }

  /**
   * Adds a task to a wait group. Such groups are polled, because no event signals the change that
   * they wait for.
   */
  void awaitChange(TaskKey key, String kind) {
    Place place = places.get(key);
    if (place != null) {
      Alike all = alike.computeIfAbsent(kind, Alike::new);
      all.tasks.add(place);
      alikeOf.put(place.key(), all);
    }
  }

  int kinds() {
    return alike.size();
  }

  /**
   * Queues a sample for examination: the first task of each wait group, and a few others
   * round-robin.
   *
   * @return the first task of each wait group, mapped to the group's kind
   */
  SortedMap<TaskKey, String> lookAtSample() {
    SortedMap<TaskKey, String> sample = new TreeMap<>();
    alike.forEach((kind, all) -> sample.put(all.tasks.first().key(), kind));
    for (int i = 0; i < SAMPLE_TASKS; i++) {
      sampledTo = Optional.ofNullable(places.higherKey(sampledTo)).orElse(TaskKey.ROSTER);
      look(sampledTo);
    }
    sample.keySet().forEach(this::look);
    return sample;
  }

  /** Queues all tasks of a wait group for examination. */
  void lookAtAll(String kind) {
    Alike all = alike.remove(kind);
    if (all != null && all.tasks.size() >= LARGE_KIND_TASKS) {
      marked.add(all);
    } else if (all != null) {
      toLook.addAll(all.tasks);
    }
  }

  /** Queues for examination all wait groups whose kind starts with the prefix. */
  void lookAtKinds(String beginning) {
    List.copyOf(alike.subMap(beginning, beginning + Character.MAX_VALUE).keySet())
        .forEach(this::lookAtAll);
  }

  /**
   * Returns the tasks of the wait groups whose kind starts with the prefix, each group in priority
   * order.
   */
  Stream<TaskKey> ofKinds(String beginning) {
    return Stream.concat(alike.values().stream(), marked.stream())
        .filter(all -> all.kind.startsWith(beginning))
        .flatMap(all -> all.tasks.stream())
        .map(Place::key);
  }

  /** Whether a task is waiting only for a running action to end. */
  boolean awaitsHands(TaskKey key) {
    Place place = places.get(key);
    return place != null && (forHands.contains(place) || forOrder.contains(place));
  }

  /** Queues for examination the tasks that depend on the given task. */
  void lookBehind(TaskKey key) {
    for (TaskKey behind : after.getOrDefault(key, new TreeSet<>())) {
      look(behind);
    }
  }

  /** Queues for examination the tasks whose timers have expired. */
  void ring(long nowMono) {
    while (!timers.isEmpty() && timers.first().mono() <= nowMono) {
      Timer timer = timers.first();
      clear(timer.key());
      look(timer.key());
    }
  }

  /** Returns when the next timer expires. */
  long ringsMono() {
    return timers.isEmpty() ? Long.MAX_VALUE : timers.first().mono();
  }

  boolean anyToLook() {
    return !toLook.isEmpty() || !marked.isEmpty();
  }

  /** Dequeues the next task to examine, which becomes idle. */
  Optional<TaskKey> next() {
    Place first = toLook.isEmpty() ? null : toLook.first();
    for (Alike all : marked) {
      first = first == null || all.tasks.first().compareTo(first) < 0 ? all.tasks.first() : first;
    }
    return Optional.ofNullable(first).map(this::taken);
  }

  /**
   * Dequeues the first task that was waiting only for an action or claim slot. Call while no action
   * is running.
   */
  Optional<TaskKey> nextReady(boolean room) {
    Place hands = forHands.isEmpty() ? null : forHands.first();
    Place claim = room && !forRoom.isEmpty() ? forRoom.first() : null;
    if (hands == null || (claim != null && claim.compareTo(hands) < 0)) {
      return Optional.ofNullable(claim).map(this::taken);
    }
    return Optional.of(taken(hands));
  }

  boolean anyReady(boolean room) {
    return !forHands.isEmpty() || (room && !forRoom.isEmpty());
  }

  /**
   * Dequeues the first order that was waiting only for another order. Call while no order is
   * running.
   */
  Optional<TaskKey> nextOrder() {
    return forOrder.isEmpty() ? Optional.empty() : Optional.of(taken(forOrder.first()));
  }

  boolean anyOrder() {
    return !forOrder.isEmpty();
  }

  private TaskKey taken(Place place) {
    rest(place.key());
    return place.key();
  }

  /** Removes a task from all queues, wait groups, timers and dependency lists. */
  private void rest(TaskKey key) {
    Place place = places.get(key);
    if (place != null) {
      toLook.remove(place);
      forHands.remove(place);
      forRoom.remove(place);
      forOrder.remove(place);
      Alike all = alikeOf.remove(key);
      if (all != null && all.tasks.remove(place) && all.tasks.isEmpty()) {
        alike.remove(all.kind, all);
        marked.remove(all);
      }
    }
    clear(key);
    TaskKey earlier = awaits.remove(key);
    if (earlier != null) {
      SortedSet<TaskKey> behind = after.get(earlier);
      behind.remove(key);
      if (behind.isEmpty()) {
        after.remove(earlier);
      }
    }
  }

  private void clear(TaskKey key) {
    Timer timer = incidentTaskOf.remove(key);
    if (timer != null) {
      timers.remove(timer);
    }
  }

  void await(TaskKey key, For what) {
    NavigableSet<Place> set =
        switch (what) {
          case HANDS -> forHands;
          case ROOM -> forRoom;
          case ORDER -> forOrder;
        };
    Optional.ofNullable(places.get(key)).ifPresent(set::add);
  }

  /** Schedules a task to be re-examined at the given time at the latest. */
  void wake(TaskKey key, long mono) {
    if (mono != Long.MAX_VALUE && places.containsKey(key)) {
      clear(key);
      Timer timer = new Timer(mono, key);
      incidentTaskOf.put(key, timer);
      timers.add(timer);
    }
  }

  /** Schedules a task to be re-examined when its prerequisite changes. */
  void behind(TaskKey key, TaskId earlier) {
    awaits.put(key, earlier.key());
    after.computeIfAbsent(earlier.key(), k -> new TreeSet<>()).add(key);
  }

  /** Whether a task's sort key is missing or outdated, for example because its priority changed. */
  boolean misplaced(TaskView task) {
    return !Place.of(task).equals(places.get(task.id().key()));
  }
}
