package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which rule alerts this node sends.
 *
 * <p>Each alert is sent once, by any one node: the senders take turns, the rule's own machine
 * first, and a note in the ledger records the delivery. The ledger is also the queue, so nothing
 * else is stored. Not thread-safe; methods that take a node must run on the driver thread. Call
 * {@link #dueAlerts} every few seconds.
 */
public final class RuleWatch {
  /** A backlog is considered complete when none of its entries has arrived for this long. */
  private static final long QUIET_MILLIS = 60_000;

  /** Maximum time for which a late alert waits for the rest of a backlog. */
  private static final long BACKLOG_MILLIS_MAX = 30 * 60_000;

  /**
   * Maximum number of late alerts that are sent individually. More are combined into one summary,
   * as are two or more if one is a week old.
   */
  private static final int INDIVIDUAL_ALERTS_MAX = 5;

  private static final long WEEK_MILLIS = 7 * 86_400_000L;

  // Set at construction.
  private final LastLinks links = new LastLinks();
  private final UnsentAlerts unsentAlerts;
  private final SendDelay sendDelay;

  // In-memory state, lost on restart.
  private final SortedMap<TaskKey, FirstSeen> firstSeenByTask = new TreeMap<>();

  /** Alerts that this node has sent but that the ledger does not yet show as sent. */
  private final NavigableSet<TaskKey> sentTasks = new TreeSet<>();

  private final List<Command> records = new ArrayList<>();
  private Optional<Now> lastPoll = Optional.empty();
  private long resumedMono = Long.MIN_VALUE / 2;
  private long lastBacklogMono = Long.MIN_VALUE / 2;

  /** When this node first saw an alert, and whether the alert had arrived late. */
  private record FirstSeen(long mono, boolean late) {}

  /**
   * Creates a watch.
   *
   * @param causes the causes for which this node sends alerts
   * @param alertIndex names the other senders; the caller keeps it up to date
   * @param settleMillis see {@link IncidentSettings}
   */
  public RuleWatch(Set<RuleAlert.Cause> causes, AlertIndex alertIndex, long settleMillis) {
    this.unsentAlerts = new UnsentAlerts(causes);
    this.sendDelay = new SendDelay(new SenderOrder(alertIndex, links), settleMillis);
  }

  /**
   * Reads a batch of new ledger entries. Returns whether the state is up to date for {@link
   * #dueAlerts}.
   */
  public boolean catchUp(SwarmNode node) {
    return unsentAlerts.catchUp(node);
  }

  /**
   * Returns the alerts to send now, the oldest first.
   *
   * @param canSendSinceMono as for {@link AlertWatch#poll}
   */
  public List<RuleAlert> dueAlerts(SwarmNode node, OptionalLong canSendSinceMono, Now now) {
    links.update(node);
    sendDelay.beginPoll(node, now, canSendSinceMono);
    resumedMono = wasSuspended(now) && !node.roster().isOpen() ? now.monoMillis() : resumedMono;
    lastPoll = Optional.of(now);
    // After a suspend, wait: another sender may have taken over, and its record may be in transit.
    if (!catchUp(node) || now.monoMillis() - resumedMono < QUIET_MILLIS) {
      return List.of();
    }
    lastBacklogMono = unsentAlerts.getAndClearBacklogSeen() ? now.monoMillis() : lastBacklogMono;
    List<RuleAlert> all = unsentAlerts.all(now.wallMillis());
    retainOnly(all);
    List<RuleAlert> due = new ArrayList<>();
    // Keep each machine's alerts in order, because the record of a summary also covers all earlier
    // alerts.
    Set<Author> held = new TreeSet<>();
    for (RuleAlert alert : all) {
      if (sentTasks.contains(alert.task())) {
        continue;
      }
      if (awaitsBacklog(alert, now) || !isOwnTurn(node, alert)) {
        held.add(alert.machine());
      } else if (!held.contains(alert.machine())) {
        due.add(alert);
      }
    }
    return List.copyOf(due);
  }

  /**
   * Whether the process was suspended or frozen since the last poll. During a suspend only the wall
   * clock advances.
   */
  private boolean wasSuspended(Now now) {
    return lastPoll
        .filter(before ->
            now.wallMillis() - before.wallMillis() > QUIET_MILLIS
                || now.monoMillis() - before.monoMillis() > QUIET_MILLIS)
        .isPresent();
  }

  /** Groups the result of {@link #dueAlerts} into messages. */
  public static List<List<RuleAlert>> groupIntoMessages(List<RuleAlert> due, long nowWallMillis) {
    List<RuleAlert> late = due.stream().takeWhile(alert -> isLate(alert, nowWallMillis)).toList();
    boolean old =
        late.size() > 1 && nowWallMillis - late.getFirst().time().wallMillis() > WEEK_MILLIS;
    List<List<RuleAlert>> messages = new ArrayList<>();
    if (old || late.size() > INDIVIDUAL_ALERTS_MAX) {
      messages.add(late);
    }
    due.subList(messages.isEmpty() ? 0 : late.size(), due.size())
        .forEach(alert -> messages.add(List.of(alert)));
    return messages;
  }

  private static boolean isLate(RuleAlert alert, long nowWallMillis) {
    return nowWallMillis - alert.time().wallMillis() > UnsentAlerts.LATE_MILLIS;
  }

  private void retainOnly(List<RuleAlert> all) {
    NavigableSet<TaskKey> keys = new TreeSet<>();
    all.forEach(alert -> keys.add(alert.task()));
    firstSeenByTask.keySet().stream()
        .filter(key -> !keys.contains(key))
        .forEach(key -> sendDelay.drop(key.toString()));
    firstSeenByTask.keySet().retainAll(keys);
    sentTasks.retainAll(keys);
  }

  /**
   * Whether a late alert waits for the rest of a backlog, which may show that it was sent, or bring
   * more alerts for one summary.
   */
  private boolean awaitsBacklog(RuleAlert alert, Now now) {
    boolean late = isLate(alert, now.wallMillis());
    FirstSeen first =
        firstSeenByTask.computeIfAbsent(alert.task(), key -> new FirstSeen(now.monoMillis(), late));
    return first.late()
        && now.monoMillis() - lastBacklogMono < QUIET_MILLIS
        && now.monoMillis() - first.mono() < BACKLOG_MILLIS_MAX;
  }

  private boolean isOwnTurn(SwarmNode node, RuleAlert alert) {
    // In an open swarm, each node sends only its own rule alerts.
    return node.roster().isOpen()
        || sendDelay.maySend(
            node,
            alert.task().toString(),
            new AlertedMachine(alert.machine(), 0, "", Optional.empty()),
            Optional.of(alert.machine()));
  }

  /** Whether an alert waits for its turn, so that the caller should probe the destinations. */
  public boolean hasWaitingAlerts() {
    return sendDelay.hasDeferredAlert();
  }

  /** Returns the tasks of the unsent alerts, after {@link #catchUp}. */
  public List<TaskKey> queuedTasks(long nowWallMillis) {
    return unsentAlerts.all(nowWallMillis).stream().map(RuleAlert::task).toList();
  }

  /**
   * Returns the number of alerts that were unsent at the last poll and that this node has not sent
   * since.
   */
  public int unsentCount() {
    return (int) firstSeenByTask.keySet().stream().filter(key -> !sentTasks.contains(key)).count();
  }

  /** Call when a message with these alerts was accepted, then write the {@link #records}. */
  public void markSent(List<RuleAlert> alerts) {
    alerts.forEach(alert -> sentTasks.add(alert.task()));
    records.addAll(UnsentAlerts.records(alerts));
  }

  /**
   * Returns the records to write to the ledger. Other nodes resend an alert if they do not see its
   * record.
   */
  public List<Command> records() {
    return List.copyOf(records);
  }

  /** Call when a command of {@link #records} was carried out. */
  public void markRecorded(Command record) {
    records.remove(record);
  }
}
