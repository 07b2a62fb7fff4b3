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
import io.echofield.swarmkit.core.ledger.Member;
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
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Indexes the ledger's alert records (see {@link AlertTasks}). Confined to the driver thread; each
 * call takes at most a few milliseconds.
 */
public final class AlertIndex {
  /** How long an incident is retained after it has ended. */
  private static final long RETENTION_MILLIS = 8 * 86_400_000L;

  /** Maximum number of tasks listed per page. */
  private static final int TASKS_PER_PAGE = 2_000;

  /** Maximum number of new entries to scan. Beyond that, listing tasks finds the changes faster. */
  private static final int ENTRIES_MAX = 500;

  /** Maximum number of tasks read per call. */
  private static final int TASKS_PER_STEP = 200;

  /** Maximum time between announcing a restart or power-off and shutting down. */
  private static final long SHUTDOWN_WINDOW_MILLIS = 15 * 60_000;

  /** Maximum number of records listed per action; a {@link Floor} cannot keep more. */
  private static final int RECORDS_MAX = Floor.KEPT_MAX;

  private static final int UNFINISHED_MAX = 1_000;

  private final SortedMap<TaskKey, Incident> incidents = new TreeMap<>();
  private final SortedMap<Author, Boolean> canSendByNode = new TreeMap<>();
  private final SortedMap<Author, SortedMap<Announcement.Subject, Announcement>>
      announcementsByMachine = new TreeMap<>();

  private final SortedMap<Author, SortedMap<String, Acknowledgement>> acknowledgementsByMachine =
      new TreeMap<>();
  private final SortedMap<Author, Availability> expectedByUnheardMachine = new TreeMap<>();
  private final NavigableSet<TaskKey> unfinishedTasks = new TreeSet<>();

  // The index changes only once all changed tasks are read, so that no partial update is visible.
  private final Deque<TaskKey> unreadTasks = new ArrayDeque<>();
  private final List<TaskView> bufferedTasks = new ArrayList<>();

  /**
   * The new index during a full rebuild, which avoids buffering a very large number of tasks in
   * {@link #bufferedTasks}.
   */
  private Optional<AlertIndex> rebuiltIndex = Optional.empty();

  /**
   * The actions whose tasks are still to be listed; {@link #listCursor} is the position within the
   * first.
   */
  private final Deque<ActionName> actionsToList = new ArrayDeque<>();

  private Optional<TaskSortKey> listCursor = Optional.empty();

  /** Only tasks that changed after this arrival number are read. */
  private long changedAfterArrival;

  /** The arrival number of the last entry that was read; -1: the tasks were not read yet. */
  private long lastArrival = -1;

  private int rosterRevision;

  /** Whether older tasks were not yet indexed when the tasks were listed. */
  private boolean partial;

  private OutdatedRecords outdatedRecords = new OutdatedRecords(RETENTION_MILLIS);

  /** Whether older records may be missing, because the node is still computing its older tasks. */
  public boolean isPartial() {
    return partial;
  }

  /**
   * Reads new alert records from the ledger. Returns false if another call is needed to catch up.
   */
  public boolean catchUp(SwarmNode node) {
    if (unreadTasks.isEmpty() && actionsToList.isEmpty()) {
      findChanged(node);
    }
    if (unreadTasks.isEmpty()
        && !actionsToList.isEmpty()
        && node.ledger().index().advanceRecent()) {
      list(node);
    }
    for (int i = 0; i < TASKS_PER_STEP && !unreadTasks.isEmpty(); i++) {
      node.ledger()
          .task(unreadTasks.removeFirst())
          .ifPresent(task ->
              rebuiltIndex.ifPresentOrElse(
                  all -> all.indexTask(node, task), () -> bufferedTasks.add(task)));
    }
    if (!unreadTasks.isEmpty() || !actionsToList.isEmpty()) {
      return false;
    }
    rebuiltIndex.ifPresent(this::replaceWith);
    rebuiltIndex = Optional.empty();
    bufferedTasks.forEach(task -> indexTask(node, task));
    bufferedTasks.clear();
    expectedByUnheardMachine
        .keySet()
        .removeIf(machine -> machine.equals(node.self()) || node.board().peer(machine).isPresent());
    return true;
  }

  private void replaceWith(AlertIndex other) {
    replace(incidents, other.incidents);
    replace(canSendByNode, other.canSendByNode);
    replace(announcementsByMachine, other.announcementsByMachine);
    replace(acknowledgementsByMachine, other.acknowledgementsByMachine);
    replace(expectedByUnheardMachine, other.expectedByUnheardMachine);
    unfinishedTasks.addAll(other.unfinishedTasks);
    outdatedRecords = other.outdatedRecords;
  }

  private static <K, V> void replace(Map<K, V> old, Map<K, V> next) {
    old.clear();
    old.putAll(next);
  }

  /** Queues the changed tasks for reading, or starts a listing if there may be many. */
  private void findChanged(SwarmNode node) {
    Ledger ledger = node.ledger();
    long newest = ledger.arrivals();
    // A store failure may have rolled back entries, so the newest arrival number can decrease.
    if (lastArrival > newest
        || rosterRevision != node.roster().revision()
        || (partial && ledger.index().unreadEntries() == 0)) {
      lastArrival = -1;
      partial = false;
    }
    if (lastArrival < 0 || newest - lastArrival > ENTRIES_MAX) {
      rebuiltIndex = lastArrival < 0 ? Optional.of(new AlertIndex()) : Optional.empty();
      rosterRevision = node.roster().revision();
      changedAfterArrival = lastArrival;
      actionsToList.addAll(AlertTasks.ACTIONS);
    } else if (newest > lastArrival) {
      NavigableSet<TaskKey> changed = new TreeSet<>();
      List<StoredEntry> entries = ledger.reader().arrivals(lastArrival, ENTRIES_MAX);
      entries.forEach(stored -> relevantTaskKey(stored.entry()).ifPresent(changed::add));
      unreadTasks.addAll(changed);
    }
    lastArrival = newest;
  }

  /** Returns the key of an entry's task; empty if the entry cannot affect this index. */
  private Optional<TaskKey> relevantTaskKey(Entry entry) {
    return entry
        .key()
        .filter(key ->
            entry.body() instanceof Body.Create create
                ? AlertTasks.ACTIONS.contains(create.action())
                : incidents.containsKey(key) || unfinishedTasks.contains(key));
  }

  /** Lists tasks until a page is full or none is left. */
  private void list(SwarmNode node) {
    partial |= node.ledger().index().unreadEntries() > 0;
    while (!actionsToList.isEmpty()) {
      TaskFilter filter = TaskFilter.of(actionsToList.getFirst());
      List<TaskSortKey> page = node.ledger().index().records(filter, listCursor, TASKS_PER_PAGE);
      page.stream()
          .map(TaskSortKey::task)
          .filter(key ->
              node.ledger().index().changedAt(key) > changedAfterArrival
                  || incidents.containsKey(key))
          .forEach(unreadTasks::add);
      if (page.size() == TASKS_PER_PAGE) {
        listCursor = Optional.of(page.get(TASKS_PER_PAGE - 1));
        return;
      }
      listCursor = Optional.empty();
      actionsToList.removeFirst();
    }
  }

  private void indexTask(SwarmNode node, TaskView task) {
    TaskKey key = task.id().key();
    if (!AlertTasks.ACTIONS.contains(task.body().action()) || !task.accepted()) {
      return;
    }
    if (task.status() != TaskStatus.DONE) {
      // Remember the task: the entry that finishes it should arrive shortly.
      if (unfinishedTasks.size() < UNFINISHED_MAX) {
        unfinishedTasks.add(key);
      }
      return;
    }
    unfinishedTasks.remove(key);
    ActionName action = task.body().action();
    if (action.equals(AlertTasks.INCIDENT)) {
      Optional<Incident> incident = AlertTasks.incident(task);
      incident.ifPresent(each -> incidents.put(key, each));
      incident.ifPresent(each -> outdatedRecords.registerIncident(node, task, each));
      incidents.computeIfPresent(
          key, (same, each) -> isOld(each, node.now().wallMillis()) ? null : each);
    } else if (action.equals(AlertTasks.NOTICES)) {
      AlertTasks.senderDeclaration(task)
          .map(any -> outdatedRecords.register(node, task, "notices " + task.creator()))
          .flatMap(AlertTasks::senderDeclaration)
          .ifPresent(sends -> canSendByNode.put(task.creator(), sends));
    } else {
      indexAnnouncement(node, task);
    }
  }

  /**
   * Indexes an announcement or acknowledgement. A closed swarm accepts it only from the machine
   * itself or an operator.
   */
  private void indexAnnouncement(SwarmNode node, TaskView task) {
    Optional<Author> named =
        AlertTasks.machine(task)
            .filter(subject ->
                subject.equals(task.creator())
                    || node.roster().isOpen()
                    || node.ledger().isOperator(task.creator()));
    if (named.isEmpty()) {
      return;
    }
    Author machine = named.get();
    AlertTasks.acknowledgement(task)
        .map(
            what -> outdatedRecords.register(node, task, "known " + machine + " " + what.subject()))
        .flatMap(AlertTasks::acknowledgement)
        .ifPresent(acknowledgement ->
            acknowledgementsByMachine
                .computeIfAbsent(machine, each -> new TreeMap<>())
                .put(acknowledgement.subject(), acknowledgement));
    AlertTasks.presence(task)
        .map(what ->
            outdatedRecords.register(node, task, "is " + machine + " " + what.state().subject()))
        .flatMap(AlertTasks::presence)
        .ifPresent(what -> put(machine, what));
  }

  private void put(Author machine, Announcement announcement) {
    Announcement.Subject subject = announcement.state().subject();
    if (subject == Announcement.Subject.EXPECTATION) {
      expectedByUnheardMachine.put(machine, announcement.availability());
    } else {
      announcementsByMachine
          .computeIfAbsent(machine, each -> new TreeMap<>())
          .put(subject, announcement);
    }
  }

  /** Returns the records that still apply; call when {@link #catchUp} has returned true. */
  public static List<TaskKey> records(Ledger ledger) {
    return AlertTasks.ACTIONS.stream()
        .map(action -> TaskFilter.of(action))
        .flatMap(filter -> ledger.index().records(filter, Optional.empty(), RECORDS_MAX).stream())
        .map(TaskSortKey::task)
        .toList();
  }

  /** Forgets incidents that ended long ago. */
  void removeExpired(long nowWallMillis) {
    incidents.values().removeIf(each -> isOld(each, nowWallMillis));
  }

  private static boolean isOld(Incident incident, long nowWallMillis) {
    return incident.isResolved() && nowWallMillis - incident.resolvedMillis() > RETENTION_MILLIS;
  }

  /** Returns all reported incidents, also those that ended recently. */
  public Collection<Incident> incidents() {
    return Collections.unmodifiableCollection(incidents.values());
  }

  /** Returns when the last all-clear for a machine was sent; 0 if none was. */
  public long lastAllClearMillis(Author machine) {
    return incidents.values().stream()
        .mapToLong(each -> each.machines().getOrDefault(machine, 0L))
        .max()
        .orElse(0);
  }

  /** Whether a machine was reported missing and has had no all-clear since. */
  public boolean isReportedMissing(Author machine) {
    return incidents.values().stream()
        .anyMatch(each -> each.kind().isAbsence() && each.isOpenFor(machine));
  }

  /** Whether an open incident names this reading of a machine. */
  boolean isReported(Author machine, String reading) {
    return incidents.values().stream()
        .filter(each -> each.kind() == Kind.CRITICAL && each.isOpenFor(machine))
        .anyMatch(each -> Incident.readings(each.subject()).contains(reading));
  }

  /**
   * Whether an incident records that a machine was deliberately shut down or forgotten after the
   * given time.
   *
   * @param unplanned whether its last shutdown was unplanned. Only shutdown incidents apply in this
   *     case
   */
  boolean isShutDown(Author machine, long sinceMillis, boolean unplanned) {
    return incidents.values().stream()
        .filter(each -> !unplanned || each.kind() == Kind.SHUTDOWN)
        .anyMatch(each ->
            each.shutDownMachines().contains(machine)
                && each.machines().get(machine) >= sinceMillis);
  }

  /** Returns how many incidents of a machine began within a day. */
  int countRecentIncidents(Author machine, Kind kind, String subject, long nowWallMillis) {
    return (int)
        incidents.values().stream()
            .filter(each -> each.kind().isSameProblem(kind) && each.machines().containsKey(machine))
            .filter(each -> kind.isAbsence() || each.subject().equals(subject))
            .filter(each -> nowWallMillis - each.sinceMillis() < 86_400_000L)
            // Two nodes may have reported the same incident.
            .map(Incident::number)
            .distinct()
            .count();
  }

  /** Returns the nodes that can send alerts, ordered by key ID. */
  public List<Author> senders() {
    return canSendByNode.entrySet().stream()
        .filter(each -> each.getValue())
        .map(each -> each.getKey())
        .toList();
  }

  /**
   * Whether a node decides that a station is overdue. Only the base hears of every visit, so a
   * sender does that only in place of a base that sends no alerts.
   */
  public boolean judgesVisits(SwarmNode node) {
    Author base = node.roster().base().map(Member::author).orElse(node.self());
    return base.equals(node.self())
        || (canSend(node.self()).orElse(false) && !canSend(base).orElse(false));
  }

  /** Returns whether a node has declared that it can or cannot send alerts; empty if neither. */
  Optional<Boolean> canSend(Author author) {
    return Optional.ofNullable(canSendByNode.get(author));
  }

  /**
   * Returns the machine that represents a group in the sender order and in incident numbers: the
   * first by key ID, with senders sorted last. Two senders that have lost the same machines may
   * also have lost each other.
   */
  Author representativeOf(Collection<Author> machines) {
    List<Author> senderNodes = senders();
    return machines.stream()
        .min(
            Comparator.comparing((Author each) -> senderNodes.contains(each))
                .thenComparing(each -> each))
        .orElseThrow();
  }

  /** Whether a machine was declared to be away or only intermittently online. */
  boolean isAbsenceAnnounced(Author machine) {
    return announcedAbsence(machine).isPresent() || isIntermittent(machine);
  }

  /** Whether a machine was declared to be only intermittently online. */
  public boolean isIntermittent(Author machine) {
    return availability(machine).intermittent();
  }

  /** Whether {@link #overdueSince} alone decides when a machine is missing. */
  public boolean hasLongestAbsence(Author machine) {
    return availability(machine).longestAbsenceMillis() > 0;
  }

  /** Returns what a machine has declared about its presence, or else what the base expects. */
  public Availability availability(Author machine) {
    return latestAnnouncement(machine, Announcement.Subject.AVAILABILITY)
        .map(Announcement::availability)
        .orElseGet(() -> expectedAvailability(machine));
  }

  /** Returns what the base expects of a machine that this node has never heard. */
  public Availability expectedAvailability(Author machine) {
    return expectedByUnheardMachine.getOrDefault(machine, Availability.ALWAYS);
  }

  /**
   * Returns when a machine's longest absence ended; empty if it has none, or that time has not
   * come. An announced absence extends it.
   */
  public OptionalLong overdueSince(Author machine, long lastSeenMillis, long nowWallMillis) {
    long longest = availability(machine).longestAbsenceMillis();
    long end =
        Math.max(
            lastSeenMillis + longest,
            announcedAbsence(machine).map(Announcement::untilMillis).orElse(0L));
    return longest > 0 && end <= nowWallMillis ? OptionalLong.of(end) : OptionalLong.empty();
  }

  /** Returns a machine's announced absence, if any. */
  public Optional<Announcement> announcedAbsence(Author machine) {
    return latestAnnouncement(machine, Announcement.Subject.ABSENCE)
        .filter(each -> each.state() == Announcement.State.AWAY);
  }

  /** Returns the unexpired acknowledgements of a machine's problems. */
  public List<Acknowledgement> findAcknowledged(Author machine, long nowWallMillis) {
    return acknowledgementsByMachine
        .getOrDefault(machine, Collections.emptySortedMap())
        .values()
        .stream()
        .filter(acknowledgement -> nowWallMillis < acknowledgement.untilMillis())
        .toList();
  }

  /**
   * Returns a problem's acknowledgement, unless it has expired or the problem has worsened. An
   * acknowledged absence no longer applies once the machine has been reachable again.
   */
  public Optional<Acknowledgement> findAcknowledged(
      SwarmNode node, Author machine, String subject, HealthState level, long nowWallMillis) {
    long lastSeen = node.board().peer(machine).map(Peer::lastSeenWallMillis).orElse(0L);
    return findAcknowledged(machine, nowWallMillis).stream()
        .filter(acknowledgement ->
            acknowledgement.subject().equals(subject)
                && level.compareTo(acknowledgement.level()) <= 0)
        .filter(acknowledgement ->
            !subject.equals(Acknowledgement.MISSING)
                || lastSeen <= acknowledgement.time().wallMillis())
        .findFirst();
  }

  /** Returns the machines that have an acknowledgement, even an expired one. */
  public List<Author> acknowledgedMachines() {
    return List.copyOf(acknowledgementsByMachine.keySet());
  }

  /** Returns the {@link Acknowledgement#extent} of a problem's latest acknowledgement. */
  public Optional<String> acknowledgedExtent(Author machine, String subject) {
    return Optional.ofNullable(acknowledgementsByMachine.get(machine))
        .map(all -> all.get(subject))
        .map(Acknowledgement::extent);
  }

  /** Returns the last announced pause of a machine; it may be over. */
  public Optional<Announcement> pause(Author machine) {
    return latestAnnouncement(machine, Announcement.Subject.PAUSE);
  }

  /** Returns the last announced pause of the swarm; it may be over. */
  public Optional<Map.Entry<Author, Announcement>> swarmPause() {
    return announcementsByMachine.entrySet().stream()
        .filter(each -> each.getValue().containsKey(Announcement.Subject.SWARM_PAUSE))
        .map(
            each -> Map.entry(each.getKey(), each.getValue().get(Announcement.Subject.SWARM_PAUSE)))
        .max(Comparator.comparing(each -> each.getValue().time()));
  }

  /**
   * Returns the reboot or power-off announcement that explains why a peer stopped; empty after a
   * manual shutdown.
   */
  Optional<Announcement> powerAnnouncement(Peer stoppedPeer) {
    return latestAnnouncement(stoppedPeer.author(), Announcement.Subject.POWER)
        .filter(each -> each.state() != Announcement.State.STAYS)
        .filter(each -> each.session() == stoppedPeer.session())
        .filter(each ->
            stoppedPeer.lastSeenWallMillis() - each.time().wallMillis() < SHUTDOWN_WINDOW_MILLIS);
  }

  private Optional<Announcement> latestAnnouncement(Author machine, Announcement.Subject subject) {
    return Optional.ofNullable(announcementsByMachine.get(machine)).map(all -> all.get(subject));
  }
}
