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
 * <p>Each task is to be examined, or waits until this node has room, or rests until something
 * changes. A change therefore costs only an examination of the tasks that it concerns. One thread.
 */
final class DueTasks {
  /** Tasks in a sample beside the first of each kind. */
  private static final int SAMPLE_TASKS = 4;

  private static final int LARGE_KIND_TASKS = 64;

  /** What a due task waits for before it is examined again. */
  enum For {
    /** No action runs here, apart from an order. */
    HANDS,
    /** The same, and a further claim is allowed. */
    ROOM,
    /** No order runs here. */
    ORDER
  }

  /** A task's place in the order, and the hash of its action's name. */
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

  /** The tasks of one kind. */
  private static final class Alike {
    private final String kind;
    private final NavigableSet<Place> tasks = new TreeSet<>();

    Alike(String kind) {
      this.kind = kind;
    }
  }

  // durable: the keys
  private final NavigableMap<TaskKey, Place> places = new TreeMap<>();
  private final Deque<TaskKey> unplaced;
  private final SortedSet<TaskKey> restored;
  // while the process runs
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

  /** Large kinds whose tasks are all marked: moving them to the others would take long. */
  private final List<Alike> marked = new ArrayList<>();

  private TaskKey sampledTo = TaskKey.ROSTER;

  /** Restored keys get their places by {@link #unplaced} and {@link #put}. */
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

  /** Returns a restored key that has no place yet; give it one with {@link #put} or drop it. */
  Optional<TaskKey> unplaced() {
    TaskKey key = unplaced.poll();
    while (key != null && !restored.contains(key)) {
      key = unplaced.poll();
    }
    return Optional.ofNullable(key);
  }

  /** Whether the task was due in an earlier process and has no place yet. */
  boolean restored(TaskKey key) {
    return restored.contains(key);
  }

  boolean allPlaced() {
    return restored.isEmpty();
  }

  /** Adds a task, or moves it to its new place, and marks it for examination. */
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

  /** Notes that a task waits for a change that no event announces, like all of its kind. */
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
   * Marks the first task of each kind, which would be the first to run, and a few others in turn.
   *
   * @return the marked tasks with their kinds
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

  /** Marks all tasks of a kind. */
  void lookAtAll(String kind) {
    Alike all = alike.remove(kind);
    if (all != null && all.tasks.size() >= LARGE_KIND_TASKS) {
      marked.add(all);
    } else if (all != null) {
      toLook.addAll(all.tasks);
    }
  }

  /** Marks all tasks whose kinds begin so. */
  void lookAtKinds(String beginning) {
    List.copyOf(alike.subMap(beginning, beginning + Character.MAX_VALUE).keySet())
        .forEach(this::lookAtAll);
  }

  /** Returns tasks whose kinds begin so, the first of each kind first. */
  Stream<TaskKey> ofKinds(String beginning) {
    return Stream.concat(alike.values().stream(), marked.stream())
        .filter(all -> all.kind.startsWith(beginning))
        .flatMap(all -> all.tasks.stream())
        .map(Place::key);
  }

  /** Whether a task only waits until an action has ended. */
  boolean awaitsHands(TaskKey key) {
    Place place = places.get(key);
    return place != null && (forHands.contains(place) || forOrder.contains(place));
  }

  /** Marks the tasks that wait for this one. */
  void lookBehind(TaskKey key) {
    for (TaskKey behind : after.getOrDefault(key, new TreeSet<>())) {
      look(behind);
    }
  }

  /** Marks the tasks whose time has come. */
  void ring(long nowMono) {
    while (!timers.isEmpty() && timers.first().mono() <= nowMono) {
      Timer timer = timers.first();
      clear(timer.key());
      look(timer.key());
    }
  }

  /** Returns when {@link #ring} has something to do. */
  long ringsMono() {
    return timers.isEmpty() ? Long.MAX_VALUE : timers.first().mono();
  }

  boolean anyToLook() {
    return !toLook.isEmpty() || !marked.isEmpty();
  }

  /** Returns the first task to examine; it rests from then on. */
  Optional<TaskKey> next() {
    Place first = toLook.isEmpty() ? null : toLook.first();
    for (Alike all : marked) {
      first = first == null || all.tasks.first().compareTo(first) < 0 ? all.tasks.first() : first;
    }
    return Optional.ofNullable(first).map(this::taken);
  }

  /** Returns the first task that only waited for this node; call while no action runs. */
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

  /** Returns the first order that only waited for another one; call while none runs. */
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

  /** Ends all that a task waits for. */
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

  /** Examines a task again at this time, if not before. */
  void wake(TaskKey key, long mono) {
    if (mono != Long.MAX_VALUE && places.containsKey(key)) {
      clear(key);
      Timer timer = new Timer(mono, key);
      incidentTaskOf.put(key, timer);
      timers.add(timer);
    }
  }

  /** Examines a task again when the earlier one changes. */
  void behind(TaskKey key, TaskId earlier) {
    awaits.put(key, earlier.key());
    after.computeIfAbsent(earlier.key(), k -> new TreeSet<>()).add(key);
  }

  /** Whether a task must move, for example because its priority changed. */
  boolean misplaced(TaskView task) {
    return !Place.of(task).equals(places.get(task.id().key()));
  }
}
