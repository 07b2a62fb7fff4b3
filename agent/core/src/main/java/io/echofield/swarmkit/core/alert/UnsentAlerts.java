package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.RuleNotification;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks the rule alerts in the ledger that no node has sent. Confined to the driver thread; each
 * call takes at most a few milliseconds.
 */
final class UnsentAlerts {
  private static final String SENT_NOTE = "alert sent";

  /**
   * Text of the note that marks an alert and all earlier ones of its source as sent, so that a
   * summary needs only one note.
   */
  private static final String SENT_ALL_NOTE = "alert sent, with all earlier ones";

  /** Maximum number of tasks read per list, and of unsent alerts kept. The newest are preferred. */
  private static final int TASKS_MAX = 1_000;

  /** Maximum number of new entries to scan. Beyond that, listing tasks finds the changes faster. */
  private static final int ENTRIES_MAX = 500;

  /** Maximum number of tasks read per call. */
  private static final int TASKS_PER_STEP = 200;

  /**
   * Maximum age of a repair that is still reported. A notification's age is measured at the time
   * when this node became a sender.
   */
  private static final long AGE_MILLIS_MAX = 86_400_000;

  /** Delivery delay at which an entry is considered part of a backlog. */
  static final long LATE_MILLIS = 15 * 60_000;

  private static final Comparator<RuleAlert> BY_TIME =
      Comparator.comparing(RuleAlert::time).thenComparing(RuleAlert::task);

  /** An alert, and the place of its task in its machine's log. */
  private record Unsent(RuleAlert alert, LogId log, long seq) {}

  // Set at construction.
  private final Set<RuleAlert.Cause> causes;

  // State derived from the ledger.
  private final SortedMap<TaskKey, Unsent> unsentByTask = new TreeMap<>();

  /** For each {@link #source}, the time up to which summaries have covered its alerts. */
  private final SortedMap<String, HybridTime> coveredUntilBySource = new TreeMap<>();

  /** The last {@code notify} of each log that a summary has covered. Its clock may go back. */
  private final SortedMap<LogId, Long> coveredSeqByLog = new TreeMap<>();

  private final NavigableSet<TaskKey> unreadTasks = new TreeSet<>();
  private long sendsSinceMillis;

  /** The arrival number of the last entry that was read; -1: the tasks were not read yet. */
  private long lastArrival = -1;

  private int rosterRevision;
  private boolean backlogSeen;

  /** Whether older tasks were not yet indexed when the tasks were listed. */
  private boolean partial;

  UnsentAlerts(Set<RuleAlert.Cause> causes) {
    this.causes = causes;
  }

  /** Reads new alerts from the ledger. Returns false if another call is needed to catch up. */
  boolean catchUp(SwarmNode node) {
    if (unreadTasks.isEmpty() && !findChanged(node)) {
      return false;
    }
    for (int i = 0; i < TASKS_PER_STEP && !unreadTasks.isEmpty(); i++) {
      TaskKey key = unreadTasks.pollFirst();
      unsentByTask.remove(key);
      node.ledger().task(key).filter(TaskView::accepted).ifPresent(task -> indexTask(node, task));
    }
    return unreadTasks.isEmpty() && lastArrival == node.ledger().arrivals();
  }

  /** Queues the changed tasks for reading. Returns false if the task index is not ready yet. */
  private boolean findChanged(SwarmNode node) {
    Ledger ledger = node.ledger();
    long newest = ledger.arrivals();
    // A store failure may have rolled back entries, so the newest arrival number can decrease.
    if (lastArrival > newest
        || rosterRevision != node.roster().revision()
        || (partial && ledger.index().unreadEntries() == 0)) {
      lastArrival = -1;
    }
    if (lastArrival < 0 || newest - lastArrival > ENTRIES_MAX) {
      if (!ledger.index().advanceRecent()) {
        return false;
      }
      findInLists(node);
    } else if (newest > lastArrival) {
      for (StoredEntry stored : ledger.reader().arrivals(lastArrival, ENTRIES_MAX)) {
        Entry entry = stored.entry();
        backlogSeen |= node.now().wallMillis() - entry.hlc().wallMillis() > LATE_MILLIS;
        entry
            .key()
            .filter(key -> isRelevant(entry) || unsentByTask.containsKey(key))
            .ifPresent(unreadTasks::add);
      }
    }
    lastArrival = newest;
    return true;
  }

  private boolean isRelevant(Entry entry) {
    if (entry.body() instanceof Body.Note note) {
      return note.text().equals(SENT_ALL_NOTE)
          || (causes.contains(RuleAlert.Cause.REPAIR) && RepairNote.isCure(note));
    }
    return entry.body() instanceof Body.Create create
        && create.action().equals(RuleNotification.ACTION);
  }

  private void findInLists(SwarmNode node) {
    backlogSeen = true;
    partial = (partial && lastArrival >= 0) || node.ledger().index().unreadEntries() > 0;
    rosterRevision = node.roster().revision();
    sendsSinceMillis = sendsSinceMillis(node);
    unreadTasks.addAll(unsentByTask.keySet());
    List<TaskFilter> lists = new ArrayList<>();
    lists.add(TaskFilter.of(RuleNotification.ACTION));
    if (causes.contains(RuleAlert.Cause.REPAIR)) {
      lists.add(TaskFilter.ALL.withStatus(TaskStatus.DONE));
    }
    for (TaskFilter list : lists) {
      node.ledger().index().page(list, Optional.empty(), TASKS_MAX).stream()
          .map(TaskSortKey::task)
          .filter(key -> node.ledger().index().changedAt(key) > lastArrival)
          .forEach(unreadTasks::add);
    }
  }

  /**
   * Returns when this node declared itself an alert sender; the current time if it has not yet done
   * so.
   */
  private static long sendsSinceMillis(SwarmNode node) {
    TaskFilter own = TaskFilter.of(AlertTasks.NOTICES).withNode(node.self());
    return node.ledger().index().records(own, Optional.empty(), 1).stream()
        .flatMap(place -> node.ledger().task(place.task()).stream())
        .filter(task -> AlertTasks.senderDeclaration(task).orElse(false))
        .mapToLong(task -> task.create().hlc().wallMillis())
        .findFirst()
        .orElse(node.now().wallMillis());
  }

  private void indexTask(SwarmNode node, TaskView task) {
    Optional<RuleAlert> found =
        RuleAlert.of(task)
            .filter(alert -> causes.contains(alert.cause()) && trusts(node, alert.machine()));
    if (found.isEmpty()) {
      return;
    }
    RuleAlert alert = found.get();
    List<String> notes =
        task.remarks().stream()
            .filter(remark -> trusts(node, remark.author()))
            .map(Entry::noteText)
            .toList();
    if (notes.contains(SENT_ALL_NOTE)) {
      coveredUntilBySource.merge(
          source(alert), alert.time(), (one, two) -> one.compareTo(two) > 0 ? one : two);
      if (alert.cause() == RuleAlert.Cause.NOTIFY) {
        coveredSeqByLog.merge(task.create().log(), task.create().seq(), Math::max);
      }
    } else if (!notes.contains(SENT_NOTE)) {
      unsentByTask.put(alert.task(), new Unsent(alert, task.create().log(), task.create().seq()));
    }
  }

  /**
   * Whether an author's alerts and notes are trusted. In an open swarm only this node's are,
   * because anybody could write an alert or claim to have sent one.
   */
  private static boolean trusts(SwarmNode node, Author author) {
    return !node.roster().isOpen() || author.equals(node.self());
  }

  private static String source(RuleAlert alert) {
    return alert.machine() + " " + alert.cause();
  }

  /** Returns the unsent alerts, the oldest first. */
  List<RuleAlert> all(long nowWallMillis) {
    unsentByTask.values().removeIf(one -> isCovered(one) || !isRecent(one.alert(), nowWallMillis));
    List<RuleAlert> all =
        unsentByTask.values().stream().map(Unsent::alert).sorted(BY_TIME).toList();
    int surplus = Math.max(0, all.size() - TASKS_MAX);
    all.subList(0, surplus).forEach(alert -> unsentByTask.remove(alert.task()));
    return all.subList(surplus, all.size());
  }

  private boolean isCovered(Unsent unsent) {
    RuleAlert alert = unsent.alert();
    if (alert.cause() == RuleAlert.Cause.NOTIFY
        && unsent.seq() > coveredSeqByLog.getOrDefault(unsent.log(), Long.MAX_VALUE)) {
      return false;
    }
    HybridTime until = coveredUntilBySource.get(source(alert));
    return until != null && alert.time().compareTo(until) <= 0;
  }

  private boolean isRecent(RuleAlert alert, long nowWallMillis) {
    long since = alert.cause() == RuleAlert.Cause.REPAIR ? nowWallMillis : sendsSinceMillis;
    return since - alert.time().wallMillis() < AGE_MILLIS_MAX;
  }

  /** Returns whether entries of a backlog have arrived since the last call. */
  boolean getAndClearBacklogSeen() {
    boolean any = backlogSeen;
    backlogSeen = false;
    return any;
  }

  /** Returns the notes that mark the alerts of one message as sent. */
  static List<Command.AddNote> records(List<RuleAlert> sent) {
    SortedMap<String, Command.AddNote> notes = new TreeMap<>();
    for (RuleAlert alert : sent.stream().sorted(BY_TIME).toList()) {
      String text = notes.containsKey(source(alert)) ? SENT_ALL_NOTE : SENT_NOTE;
      notes.put(source(alert), new Command.AddNote(alert.task(), text));
    }
    return List.copyOf(notes.values());
  }
}
