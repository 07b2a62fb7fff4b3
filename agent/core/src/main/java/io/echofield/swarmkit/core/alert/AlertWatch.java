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
 * driver thread. Call {@link #look} every few seconds.
 */
public final class AlertWatch {
  /** A failed task is reported for this long. */
  private static final long FAILED_MILLIS = 86_400_000;

  // Set at construction.
  private final long silentAfterMillis;
  private final LastLinks links = new LastLinks();
  private final AlertIndex alertIndex = new AlertIndex();
  private final WatchedTime watched;
  private final CriticalReadings readings;
  private final AlertConditionFinder finder;
  private final SendDelay patience;
  private final PendingIncidents unreported;
  private final OpenIncidents reported;

  // In-memory state, lost on restart.
  private final ReturnTracker returns = new ReturnTracker();
  private final SortedMap<String, Command> records = new TreeMap<>();
  private boolean sendsStops;

  /** Creates a watch that resumes the incidents that an earlier process could not report. */
  public AlertWatch(IncidentSettings settings, Collection<PendingIncident> waiting) {
    this.silentAfterMillis = settings.silentAfterMillis();
    SenderOrder order = new SenderOrder(alertIndex, links);
    this.watched = new WatchedTime(settings.settleMillis());
    this.readings = new CriticalReadings(settings.silentAfterMillis());
    this.finder = new AlertConditionFinder(alertIndex, links, settings, watched, readings);
    this.patience = new SendDelay(order, settings.settleMillis());
    this.unreported = new PendingIncidents(alertIndex, links, patience, waiting);
    this.reported = new OpenIncidents(alertIndex, patience, settings.silentAfterMillis());
  }

  /**
   * Returns the alerts to send and the records to write now.
   *
   * @param broken whether a link has been down for longer than a moment
   * @param waitsForBroker whether this node's own broker is starting, so that no peer is reachable
   *     there
   * @param openSinceMono since when this node can send alerts; empty if it cannot, or if that is
   *     unknown
   */
  public AlertPlan look(
      SwarmNode node,
      Predicate<LinkName> broken,
      boolean waitsForBroker,
      OptionalLong openSinceMono,
      Now now) {
    links.follow(node);
    if (!catchUp(node)) {
      return AlertPlan.NOTHING;
    }
    alertIndex.forget(now.wallMillis());
    if (alertIndex.speaks(node.self()).filter(sends -> sends).isEmpty()) {
      records.put("", AlertTasks.notices(true));
    }
    List<PeerView> views = new ArrayList<>(node.board().views(now.wallMillis()));
    views.removeIf(node::needsNoReport);
    own(node, now).ifPresent(views::add);
    watched.look(now, waitsForBroker);
    readings.follow(views, now, watched.stepMillis());
    List<Author> paused = finder.paused(views, node.roster().paused(), now);
    List<AlertCondition> troubles =
        finder.find(views, paused, repairing(node, views, now), stalledTasks(node, now), now);
    returns.follow(views, now.wallMillis());
    FleetSnapshot fleet = FleetSnapshot.of(node, now, views, troubles, paused, returns, readings);
    patience.at(node, now, openSinceMono);
    List<DueAlert> alerts = new ArrayList<>();
    unreported.look(fleet, new Absences(links, broken), alerts, records);
    reported.look(fleet, alerts, records);
    alerts.removeIf(each -> records.containsKey(each.key()));
    if (watched.isRecovering()) {
      // During this node's stall, peers may have come back, or another node may have sent the
      // alert.
      alerts.removeIf(each -> !isOwnMatter(each, node));
    }
    return new AlertPlan(alerts, records, patience.asked());
  }

  private boolean isOwnMatter(DueAlert alert, SwarmNode node) {
    return alertIndex.senders().size() <= 1
        && alert.machines().stream().allMatch(each -> each.id().equals(node.self()));
  }

  /**
   * Reads a batch of new ledger entries. Returns whether the index is up to date for {@link #look}.
   */
  public boolean catchUp(SwarmNode node) {
    return node.ledger().index().recentNext() && alertIndex.follow(node);
  }

  /**
   * Returns which machines are still trying to repair themselves. Reads no tasks if no machine is
   * critical.
   */
  private static AlertConditionFinder.Repairing repairing(
      SwarmNode node, List<PeerView> views, Now now) {
    SortedMap<Author, List<RepairInProgress>> repairs =
        views.stream().anyMatch(view -> view.state() == PeerState.CRITICAL)
            ? RepairInProgress.all(node)
            : new TreeMap<>();
    return (machine, reading) ->
        repairs.getOrDefault(machine, List.of()).stream()
            .filter(repair -> repair.reading().equals(reading))
            .anyMatch(repair -> repair.isFresh(now.wallMillis()));
  }

  /**
   * Returns the tasks that need manual intervention. Reads no tasks if all are done or cancelled.
   */
  private List<StalledTask> stalledTasks(SwarmNode node, Now now) {
    boolean any =
        node.ledger().index().statuses().entrySet().stream()
            .anyMatch(
                each ->
                    each.getKey() != TaskStatus.DONE
                        && each.getKey() != TaskStatus.CANCELLED
                        && each.getValue() > 0);
    List<StalledTask> all =
        any ? StalledTask.all(node, now.wallMillis() - FAILED_MILLIS) : List.of();
    List<TaskKey> told =
        all.stream()
            .flatMap(task -> task.group().stream())
            .distinct()
            .filter(
                head ->
                    sendsStops
                        && node.ledger().task(head).filter(RollStop::isByFailure).isPresent())
            .toList();
    List<StalledTask> blocking =
        any ? new BlockingJobs(node, now.wallMillis()).stalled(silentAfterMillis) : List.of();
    return Stream.concat(
            all.stream().filter(task -> task.group().filter(told::contains).isEmpty()),
            blocking.stream())
        .toList();
  }

  /**
   * Sets whether this node sends alerts for stopped rollouts. These replace the alerts for their
   * failed tasks.
   */
  public void sendsStops(boolean sends) {
    sendsStops = sends;
  }

  /** Returns this node as the others see it; empty before its first health report. */
  private static Optional<PeerView> own(SwarmNode node, Now now) {
    return node.report().map(report -> own(node, report, now.wallMillis()));
  }

  private static PeerView own(SwarmNode node, HealthReport report, long nowMillis) {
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
   *     It stays in {@link AlertPlan#records} until {@link #recorded} is called
   */
  public Command sent(DueAlert alert, String text) {
    List<Author> machines = alert.machines().stream().map(AlertedMachine::id).toList();
    Command record =
        switch (alert.stage()) {
          case BEGUN -> {
            unreported.sent(alert.number());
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
          case LASTS -> AlertTasks.lasts(alert.incidentTask().orElseThrow(), text);
          case BACK, REMOVED ->
              AlertTasks.back(
                  alert.incidentTask().orElseThrow(),
                  machines,
                  alert.machines().stream()
                      .filter(AlertedMachine::hasLeft)
                      .map(AlertedMachine::id)
                      .toList(),
                  text);
        };
    records.put(alert.key(), record);
    return record;
  }

  /** Call when a command of {@link AlertPlan#records} was carried out. */
  public void recorded(String record) {
    records.remove(record);
  }

  /** Returns the unreported incidents, to be saved across a restart. */
  public List<PendingIncident> waiting() {
    return unreported.waiting();
  }

  /** Restores each machine's last link, as saved by an earlier process. Call before polling. */
  public void recall(Map<Author, LinkName> lastLinks) {
    links.recall(lastLinks);
  }

  /** Returns the index of the ledger's alert records. */
  public AlertIndex alertIndex() {
    return alertIndex;
  }

  /** Returns the stalled repair that an alert about a critical reading offers; or empty. */
  private static String offeredRepair(DueAlert alert) {
    if (alert.kind() != Kind.CRITICAL || alert.machines().isEmpty()) {
      return "";
    }
    return alert.machines().get(0).stalled().map(StalledTask::subject).orElse("");
  }
}
