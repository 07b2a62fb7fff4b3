package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Indexes the ledger's alert records (see {@link AlertTasks}). Confined to the driver thread; each
 * call takes at most a few milliseconds.
 */
public final class AlertIndex {
  /** How long an incident is retained after it has ended. */
  private static final long KEPT_MILLIS = 8 * 86_400_000L;

  /** Maximum number of tasks listed per page. */
  private static final int PAGE_TASKS = 2_000;

  /** Maximum number of new entries to scan. Beyond that, listing tasks finds the changes faster. */
  private static final int ENTRIES_MAX = 500;

  /** Maximum number of tasks read per call. */
  private static final int STEP_TASKS = 200;

  /** Maximum time between announcing a restart or power-off and shutting down. */
  private static final long POWER_MILLIS = 15 * 60_000;

  /** Maximum number of records listed per action; a {@link Floor} cannot keep more. */
  private static final int RECORDS_MAX = Floor.KEPT_MAX;

  private static final int UNFINISHED_MAX = 1_000;

  private final SortedMap<TaskKey, Incident> incidents = new TreeMap<>();
  private final SortedMap<Author, Boolean> senders = new TreeMap<>();
  private final SortedMap<Author, SortedMap<Announcement.Subject, Announcement>> announced =
      new TreeMap<>();

  private final SortedMap<Author, SortedMap<String, Acknowledgement>> known = new TreeMap<>();
  private final NavigableSet<TaskKey> unfinished = new TreeSet<>();

  // The index changes only once all changed tasks are read, so that no partial update is visible.
  private final Deque<TaskKey> unread = new ArrayDeque<>();
  private final List<TaskView> read = new ArrayList<>();

  /**
   * The new index during a full rebuild, which avoids buffering a very large number of tasks in
   * {@link #read}.
   */
  private Optional<AlertIndex> draft = Optional.empty();

  /**
   * The actions whose tasks are still to be listed; {@link #listed} is the position within the
   * first.
   */
  private final Deque<ActionName> unlisted = new ArrayDeque<>();

  private Optional<TaskSortKey> listed = Optional.empty();

  /** Listed tasks are read if they changed after this arrival number. */
  private long listedAfter;

  /** The arrival number of the last entry that was read; -1: the tasks were not read yet. */
  private long arrival = -1;

  private long rosterVersion;

  /** Whether older tasks were not yet indexed when the tasks were listed. */
  private boolean partial;

  private OutdatedRecords outdated = new OutdatedRecords(KEPT_MILLIS);

  /** Whether older records may be missing, because the node is still computing its older tasks. */
  public boolean isPartial() {
    return partial;
  }

  /**
   * Reads new alert records from the ledger. Returns false if another call is needed to catch up.
   */
  public boolean follow(SwarmNode node) {
    if (unread.isEmpty() && unlisted.isEmpty()) {
      findChanged(node);
    }
    if (unread.isEmpty() && !unlisted.isEmpty() && node.ledger().index().recentNext()) {
      list(node);
    }
    for (int i = 0; i < STEP_TASKS && !unread.isEmpty(); i++) {
      node.ledger()
          .task(unread.removeFirst())
          .ifPresent(
              task -> draft.ifPresentOrElse(all -> all.take(node, task), () -> read.add(task)));
    }
    if (!unread.isEmpty() || !unlisted.isEmpty()) {
      return false;
    }
    draft.ifPresent(this::replaceWith);
    draft = Optional.empty();
    read.forEach(task -> take(node, task));
    read.clear();
    return true;
  }

  private void replaceWith(AlertIndex other) {
    replace(incidents, other.incidents);
    replace(senders, other.senders);
    replace(announced, other.announced);
    replace(known, other.known);
    unfinished.addAll(other.unfinished);
    outdated = other.outdated;
  }

  private static <K, V> void replace(Map<K, V> old, Map<K, V> next) {
    old.clear();
    old.putAll(next);
  }

  /** Queues the changed tasks for reading, or starts a listing if there may be many. */
  private void findChanged(SwarmNode node) {
    Ledger ledger = node.ledger();
    long newest = ledger.arrivals();
    // After a failure of the store, there may also be fewer entries than before.
    if (arrival > newest
        || rosterVersion != node.roster().version()
        || (partial && ledger.index().unreadEntries() == 0)) {
      arrival = -1;
      partial = false;
    }
    if (arrival < 0 || newest - arrival > ENTRIES_MAX) {
      draft = arrival < 0 ? Optional.of(new AlertIndex()) : Optional.empty();
      rosterVersion = node.roster().version();
      listedAfter = arrival;
      unlisted.addAll(AlertTasks.ACTIONS);
    } else if (newest > arrival) {
      NavigableSet<TaskKey> changed = new TreeSet<>();
      List<StoredEntry> entries = ledger.reader().arrivals(arrival, ENTRIES_MAX);
      entries.forEach(stored -> key(stored.entry()).ifPresent(changed::add));
      unread.addAll(changed);
    }
    arrival = newest;
  }

  /** Returns the key of an entry's task; empty if the entry cannot affect this index. */
  private Optional<TaskKey> key(Entry entry) {
    return entry
        .key()
        .filter(
            key ->
                entry.body() instanceof Body.Create create
                    ? AlertTasks.ACTIONS.contains(create.action())
                    : incidents.containsKey(key) || unfinished.contains(key));
  }

  /** Lists tasks until a page is full or none is left. */
  private void list(SwarmNode node) {
    partial |= node.ledger().index().unreadEntries() > 0;
    while (!unlisted.isEmpty()) {
      TaskFilter filter = TaskFilter.of(unlisted.getFirst());
      List<TaskSortKey> page = node.ledger().index().records(filter, listed, PAGE_TASKS);
      page.stream()
          .map(TaskSortKey::task)
          .filter(
              key ->
                  node.ledger().index().changedAt(key) > listedAfter || incidents.containsKey(key))
          .forEach(unread::add);
      if (page.size() == PAGE_TASKS) {
        listed = Optional.of(page.get(PAGE_TASKS - 1));
        return;
      }
      listed = Optional.empty();
      unlisted.removeFirst();
    }
  }

  private void take(SwarmNode node, TaskView task) {
    TaskKey key = task.id().key();
    if (!AlertTasks.ACTIONS.contains(task.body().action()) || !task.counts()) {
      return;
    }
    if (task.status() != TaskStatus.DONE) {
      // Remember the task: the entry that finishes it should arrive shortly.
      if (unfinished.size() < UNFINISHED_MAX) {
        unfinished.add(key);
      }
      return;
    }
    unfinished.remove(key);
    ActionName action = task.body().action();
    if (action.equals(AlertTasks.INCIDENT)) {
      Optional<Incident> incident = AlertTasks.incident(task);
      incident.ifPresent(each -> incidents.put(key, each));
      incident.ifPresent(each -> outdated.incident(node, task, each));
      incidents.computeIfPresent(
          key, (same, each) -> isOld(each, node.now().wallMillis()) ? null : each);
    } else if (action.equals(AlertTasks.NOTICES)) {
      Optional<Boolean> sends = AlertTasks.notices(task);
      if (sends.isPresent() && outdated.latest(node, task, "notices " + task.creator())) {
        senders.put(task.creator(), sends.get());
      }
    } else {
      announced(node, task);
    }
  }

  /**
   * Indexes an announcement or acknowledgement. A closed swarm accepts it only from the machine
   * itself or an operator.
   */
  private void announced(SwarmNode node, TaskView task) {
    Optional<Author> named =
        AlertTasks.machine(task)
            .filter(
                about ->
                    about.equals(task.creator())
                        || node.roster().open()
                        || node.ledger().operator(task.creator()));
    if (named.isEmpty()) {
      return;
    }
    Author machine = named.get();
    AlertTasks.known(task)
        .filter(word -> outdated.latest(node, task, "known " + machine + " " + word.about()))
        .ifPresent(
            word ->
                known.computeIfAbsent(machine, each -> new TreeMap<>()).put(word.about(), word));
    AlertTasks.presence(task)
        .filter(what -> outdated.latest(node, task, "is " + machine + " " + what.state().subject()))
        .ifPresent(
            what ->
                announced
                    .computeIfAbsent(machine, each -> new TreeMap<>())
                    .put(what.state().subject(), what));
  }

  /** Returns the records that still apply; call when {@link #follow} has returned true. */
  public static List<TaskKey> records(Ledger ledger) {
    return AlertTasks.ACTIONS.stream()
        .map(action -> TaskFilter.of(action))
        .flatMap(filter -> ledger.index().records(filter, Optional.empty(), RECORDS_MAX).stream())
        .map(TaskSortKey::task)
        .toList();
  }

  /** Forgets incidents that ended long ago. */
  void forget(long nowWallMillis) {
    incidents.values().removeIf(each -> isOld(each, nowWallMillis));
  }

  private static boolean isOld(Incident incident, long nowWallMillis) {
    return incident.isOver() && nowWallMillis - incident.overMillis() > KEPT_MILLIS;
  }

  /** Returns all reported incidents, also those that ended recently. */
  public Collection<Incident> incidents() {
    return Collections.unmodifiableCollection(incidents.values());
  }

  /** Returns when the last all-clear for a machine was sent; 0 if none was. */
  public long backMillis(Author machine) {
    return incidents.values().stream()
        .mapToLong(each -> each.machines().getOrDefault(machine, 0L))
        .max()
        .orElse(0);
  }

  /** Whether a machine was reported missing and has had no all-clear since. */
  public boolean isMissed(Author machine) {
    return incidents.values().stream()
        .anyMatch(each -> each.kind().isAbsence() && each.isMissing(machine));
  }

  /** Whether an open incident names this reading of a machine. */
  boolean isReported(Author machine, String reading) {
    return incidents.values().stream()
        .filter(each -> each.kind() == Kind.CRITICAL && each.isMissing(machine))
        .anyMatch(each -> Incident.readings(each.subject()).contains(reading));
  }

  /**
   * Whether another node knows that a machine was stopped as planned, or forgotten, after this
   * time.
   *
   * @param unplanned whether its last shutdown was unplanned. Earlier releases cannot detect that,
   *     so only shutdown incidents, which they ignore, apply in this case
   */
  boolean isShutDown(Author machine, long sinceMillis, boolean unplanned) {
    return incidents.values().stream()
        .filter(each -> !unplanned || each.kind() == Kind.SHUTDOWN)
        .anyMatch(
            each ->
                each.shutDown().contains(machine) && each.machines().get(machine) >= sinceMillis);
  }

  /** Returns how many incidents of a machine began within a day. */
  int timesLately(Author machine, Kind kind, String subject, long nowWallMillis) {
    return (int)
        incidents.values().stream()
            .filter(each -> each.kind().isLike(kind) && each.machines().containsKey(machine))
            .filter(each -> kind.isAbsence() || each.subject().equals(subject))
            .filter(each -> nowWallMillis - each.sinceMillis() < 86_400_000L)
            // Two nodes may have reported one incident.
            .map(Incident::number)
            .distinct()
            .count();
  }

  /** Returns the nodes that can send alerts, in the order of key IDs. */
  public List<Author> senders() {
    return senders.entrySet().stream()
        .filter(each -> each.getValue())
        .map(each -> each.getKey())
        .toList();
  }

  /** Returns whether a node has declared that it can or cannot send alerts; empty if neither. */
  Optional<Boolean> speaks(Author author) {
    return Optional.ofNullable(senders.get(author));
  }

  /**
   * Returns the machine that represents a group in the sender order and in incident numbers: the
   * first by key ID, with senders sorted last. Two senders that have lost the same machines may
   * also have lost each other.
   */
  Author first(Collection<Author> machines) {
    List<Author> speaking = senders();
    return machines.stream()
        .min(
            Comparator.comparing((Author each) -> speaking.contains(each))
                .thenComparing(each -> each))
        .orElseThrow();
  }

  /** Whether a machine was declared to be away or only intermittently online. */
  boolean isAnnounced(Author machine) {
    return away(machine).isPresent() || comesAndGoes(machine);
  }

  /** Whether a machine was declared to be only intermittently online. */
  public boolean comesAndGoes(Author machine) {
    return on(machine, Announcement.Subject.HABIT)
        .filter(each -> each.state() == Announcement.State.SOMETIMES)
        .isPresent();
  }

  /** Returns the announcement that a machine is away; empty if it is not. */
  public Optional<Announcement> away(Author machine) {
    return on(machine, Announcement.Subject.JOURNEY)
        .filter(each -> each.state() == Announcement.State.AWAY);
  }

  /** Returns the unexpired acknowledgements of a machine's problems. */
  public List<Acknowledgement> known(Author machine, long nowWallMillis) {
    return known.getOrDefault(machine, Collections.emptySortedMap()).values().stream()
        .filter(word -> nowWallMillis < word.untilMillis())
        .toList();
  }

  /**
   * Returns a problem's acknowledgement, if it applies now and the problem is no worse. If a
   * machine was reachable after its absence was acknowledged, its next silence is a new one.
   */
  public Optional<Acknowledgement> known(
      SwarmNode node, Author machine, String about, HealthState level, long nowWallMillis) {
    long heard = node.board().peer(machine).map(Peer::heardWallMillis).orElse(0L);
    return known(machine, nowWallMillis).stream()
        .filter(word -> word.about().equals(about) && level.compareTo(word.level()) <= 0)
        .filter(word -> !about.equals(Acknowledgement.MISSING) || heard <= word.at().wallMillis())
        .findFirst();
  }

  /** Returns the last announced pause of a machine; it may be over. */
  public Optional<Announcement> pause(Author machine) {
    return on(machine, Announcement.Subject.PAUSE);
  }

  /** Returns the last announced pause of the swarm; it may be over. */
  public Optional<Map.Entry<Author, Announcement>> pauseOfSwarm() {
    return announced.entrySet().stream()
        .filter(each -> each.getValue().containsKey(Announcement.Subject.SWARM))
        .map(each -> Map.entry(each.getKey(), each.getValue().get(Announcement.Subject.SWARM)))
        .max(Comparator.comparing(each -> each.getValue().at()));
  }

  /**
   * Returns the announcement that a machine restarts or goes off, if that explains why it left;
   * empty if a person shut it down.
   */
  Optional<Announcement> power(Peer left) {
    return on(left.author(), Announcement.Subject.POWER)
        .filter(each -> each.state() != Announcement.State.STAYS)
        .filter(each -> each.session() == left.session())
        .filter(each -> left.heardWallMillis() - each.at().wallMillis() < POWER_MILLIS);
  }

  private Optional<Announcement> on(Author machine, Announcement.Subject subject) {
    return Optional.ofNullable(announced.get(machine)).map(all -> all.get(subject));
  }
}
