package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.BlockingJobs;
import io.echofield.swarmkit.core.node.RepairInProgress;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.order.RollStop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which alerts this node sends about the machines of its swarm.
 *
 * <p>Each incident causes one alert, whichever node sends it: alerts are recorded in the ledger,
 * and the senders take turns (see {@link SenderOrder}). Unsent alerts stay pending. Confined to the
 * driver thread. Call {@link #poll} every few seconds.
 */
public final class AlertWatch {
  /** Maximum age of a task failure that is still reported. */
  private static final long FAILURE_AGE_MILLIS_MAX = 86_400_000;

  // Set at construction.
  private final long silentAfterMillis;
  private final LastLinks links = new LastLinks();
  private final AlertIndex alertIndex = new AlertIndex();
  private final WatchedTime watchedTime;
  private final CriticalReadings readings;
  private final AlertConditionFinder finder;
  private final SendDelay sendDelay;
  private final PendingIncidents pendingIncidents;
  private final OpenIncidents openIncidents;

  // In-memory state, lost on restart.
  private final ReturnTracker returnTracker = new ReturnTracker();
  private final SortedMap<String, Command> records = new TreeMap<>();
  private boolean reportsRollStops;

  /** Creates a watch that resumes the incidents that an earlier process could not report. */
  public AlertWatch(IncidentSettings settings, Collection<PendingIncident> waiting) {
    this.silentAfterMillis = settings.silentAfterMillis();
    SenderOrder order = new SenderOrder(alertIndex, links);
    this.watchedTime = new WatchedTime(settings.settleMillis());
    this.readings = new CriticalReadings(settings.silentAfterMillis());
    this.finder = new AlertConditionFinder(alertIndex, links, settings, watchedTime, readings);
    this.sendDelay = new SendDelay(order, settings.settleMillis());
    this.pendingIncidents = new PendingIncidents(alertIndex, links, sendDelay, waiting);
    this.openIncidents = new OpenIncidents(alertIndex, sendDelay, settings.silentAfterMillis());
  }

  /**
   * Returns the alerts to send and the records to write now.
   *
   * @param isLinkDown whether a link has been down for longer than a moment
   * @param waitsForBroker whether this node's own broker is starting, so that no peer is reachable
   *     there
   * @param canSendSinceMono since when this node can send alerts; empty if it cannot, or if that is
   *     unknown
   */
  public AlertPlan poll(
      SwarmNode node,
      Predicate<LinkName> isLinkDown,
      boolean waitsForBroker,
      OptionalLong canSendSinceMono,
      Now now) {
    links.update(node);
    if (!catchUp(node)) {
      return AlertPlan.EMPTY;
    }
    alertIndex.removeExpired(now.wallMillis());
    if (alertIndex.canSend(node.self()).filter(sends -> sends).isEmpty()) {
      records.put("", AlertTasks.senderDeclaration(true));
    }
    List<PeerView> views = new ArrayList<>(node.board().views(now.wallMillis()));
    views.removeIf(node::needsNoReport);
    selfView(node, now).ifPresent(views::add);
    watchedTime.update(now, waitsForBroker);
    readings.update(views, now, watchedTime.stepMillis());
    List<Author> paused = finder.pausedMachines(views, node.roster().isPaused(), now);
    List<AlertCondition> conditions =
        finder.find(
            views,
            paused,
            repairStatus(node, views, now),
            stalledTasks(node, now),
            alertIndex.judgesVisits(node),
            now);
    returnTracker.update(
        views, machine -> node.board().isOverdue(machine, now.wallMillis()), now.wallMillis());
    FleetSnapshot fleet =
        FleetSnapshot.of(node, now, views, conditions, paused, returnTracker, readings);
    sendDelay.beginPoll(node, now, canSendSinceMono);
    List<DueAlert> alerts = new ArrayList<>();
    pendingIncidents.collectDue(fleet, new Absences(links, isLinkDown), alerts, records);
    openIncidents.collectDue(fleet, alerts, records);
    alerts.removeIf(each -> records.containsKey(each.key()));
    if (watchedTime.isRecovering()) {
      // During this node's stall, peers may have come back, or another node may have sent the
      // alert.
      alerts.removeIf(each -> !concernsOnlyThisNode(each, node));
    }
    return new AlertPlan(alerts, records, sendDelay.hasDeferredAlert());
  }

  private boolean concernsOnlyThisNode(DueAlert alert, SwarmNode node) {
    return alertIndex.senders().size() <= 1
        && alert.machines().stream().allMatch(each -> each.id().equals(node.self()));
  }

  /**
   * Reads a batch of new ledger entries. Returns whether the index is up to date for {@link #poll}.
   */
  public boolean catchUp(SwarmNode node) {
    return node.ledger().index().advanceRecent() && alertIndex.catchUp(node);
  }

  /**
   * Returns which machines are still trying to repair themselves. Reads no tasks if no machine is
   * critical.
   */
  private static AlertConditionFinder.RepairStatus repairStatus(
      SwarmNode node, List<PeerView> views, Now now) {
    SortedMap<Author, List<RepairInProgress>> repairs =
        views.stream().anyMatch(view -> view.state() == PeerState.CRITICAL)
            ? RepairInProgress.all(node)
            : new TreeMap<>();
    return (machine, reading) ->
        repairs.getOrDefault(machine, List.of()).stream()
            .filter(repair -> repair.reading().equals(reading))
            .anyMatch(repair -> repair.maySelfHeal(now.wallMillis()));
  }

  /**
   * Returns the tasks that need manual intervention. Reads no tasks if all are done or cancelled.
   */
  private List<StalledTask> stalledTasks(SwarmNode node, Now now) {
    boolean hasUnfinished =
        node.ledger().index().statuses().entrySet().stream()
            .anyMatch(each ->
                each.getKey() != TaskStatus.DONE
                    && each.getKey() != TaskStatus.CANCELLED
                    && each.getValue() > 0);
    List<StalledTask> all =
        hasUnfinished
            ? StalledTask.all(node, now.wallMillis() - FAILURE_AGE_MILLIS_MAX)
            : List.of();
    List<TaskKey> stoppedRolls =
        all.stream()
            .flatMap(task -> task.group().stream())
            .distinct()
            .filter(head ->
                reportsRollStops
                    && node.ledger().task(head).filter(RollStop::isStoppedByFailure).isPresent())
            .toList();
    List<StalledTask> blocking =
        hasUnfinished
            ? new BlockingJobs(node, now.wallMillis()).stalled(silentAfterMillis)
            : List.of();
    return Stream.concat(
            all.stream()
                .filter(task -> task.group().filter(stoppedRolls::contains).isEmpty())
                .filter(task -> !wasReportedBeforeArrival(node, task)),
            blocking.stream())
        .toList();
  }

  /** Whether a failure had its alert, now resolved, before {@link FailureDates} dated it here. */
  private boolean wasReportedBeforeArrival(SwarmNode node, StalledTask task) {
    return task.kind() == StalledTask.Kind.FAILED
        && alertIndex.incidents().stream()
            .filter(each -> each.isResolved() && each.machines().containsKey(task.machine()))
            .filter(each ->
                each.reportedMillis() < task.sinceMillis() && each.subject().equals(task.subject()))
            .anyMatch(each ->
                node.ledger()
                    .task(task.task())
                    .filter(view -> view.updated().wallMillis() <= each.reportedMillis())
                    .isPresent());
  }

  /**
   * Sets whether this node sends alerts for stopped rollouts. These replace the alerts for their
   * failed tasks.
   */
  public void setReportsRollStops(boolean sends) {
    reportsRollStops = sends;
  }

  /** Returns a view of this node as its peers see it; empty before its first health report. */
  private static Optional<PeerView> selfView(SwarmNode node, Now now) {
    return node.report().map(report -> selfView(node, report, now.wallMillis()));
  }

  private static PeerView selfView(SwarmNode node, HealthReport report, long nowMillis) {
    boolean critical = report.state() == HealthState.CRITICAL;
    String name = node.nameOf(node.self());
    Peer self =
        new Peer(
            node.self(),
            name,
            Bytes.EMPTY,
            node.session(),
            0,
            Optional.of(report),
            nowMillis,
            false);
    return new PeerView(
        name,
        critical ? PeerState.CRITICAL : PeerState.OK,
        "",
        nowMillis,
        Optional.of(self),
        Optional.empty());
  }

  /**
   * Marks an alert as sent. Call when a destination has accepted the message.
   *
   * @param text the text of the sent message
   * @return the alert's record, which must be written immediately, or other nodes resend the alert.
   *     It stays in {@link AlertPlan#records} until {@link #markRecorded} is called
   */
  public Command markSent(DueAlert alert, String text) {
    List<Author> machines = alert.machines().stream().map(AlertedMachine::id).toList();
    Command record =
        switch (alert.stage()) {
          case BEGUN -> {
            pendingIncidents.markSent(alert.number());
            yield AlertTasks.incident(
                alert.number(),
                alert.kind(),
                alert.subject(),
                offeredRepair(alert),
                alert.sinceMillis(),
                machines,
                alert.untilMillis() > 0,
                text);
          }
          case LASTS -> AlertTasks.reminderNote(alert.incidentTask().orElseThrow(), text);
          case BACK, REMOVED ->
              AlertTasks.allClearNote(
                  alert.incidentTask().orElseThrow(),
                  machines,
                  alert.machines().stream()
                      .filter(AlertedMachine::isShutDown)
                      .map(AlertedMachine::id)
                      .toList(),
                  text);
        };
    records.put(alert.key(), record);
    return record;
  }

  /** Call when a command of {@link AlertPlan#records} was carried out. */
  public void markRecorded(String record) {
    records.remove(record);
  }

  /** Returns the unreported incidents, to be saved across a restart. */
  public List<PendingIncident> pendingIncidents() {
    return pendingIncidents.snapshot();
  }

  /** Restores each machine's last link, as saved by an earlier process. Call before polling. */
  public void restoreLinks(Map<Author, LinkName> lastLinks) {
    links.restore(lastLinks);
  }

  /** Returns the index of the ledger's alert records. */
  public AlertIndex alertIndex() {
    return alertIndex;
  }

  /**
   * Returns the stalled repair to suggest in an alert about a critical reading; an empty string if
   * there is none.
   */
  private static String offeredRepair(DueAlert alert) {
    if (alert.kind() != Kind.CRITICAL || alert.machines().isEmpty()) {
      return "";
    }
    return alert.machines().getFirst().stalledTask().map(StalledTask::subject).orElse("");
  }
}
