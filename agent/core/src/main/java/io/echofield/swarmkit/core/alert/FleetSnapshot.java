package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The state of all machines during one poll for alerts. */
final class FleetSnapshot {
  /**
   * How much later another node may date the absence that a shutdown has caused, if it missed the
   * notice or its clock is ahead.
   */
  private static final long SAME_SHUTDOWN_MILLIS = 10 * 60_000;

  private final SwarmNode node;
  private final Now now;
  private final SortedMap<Author, PeerView> views;
  private final SortedMap<Author, List<AlertCondition>> conditions;
  private final List<Author> pausedMachines;
  private final ReturnTracker returnTracker;
  private final CriticalReadings readings;

  /**
   * Creates an instance.
   *
   * @param views all machines, by ID
   * @param conditions the alert conditions of each machine
   * @param pausedMachines machines in maintenance; they raise no alerts meanwhile
   */
  FleetSnapshot(
      SwarmNode node,
      Now now,
      SortedMap<Author, PeerView> views,
      SortedMap<Author, List<AlertCondition>> conditions,
      List<Author> pausedMachines,
      ReturnTracker returnTracker,
      CriticalReadings readings) {
    this.node = node;
    this.now = now;
    this.views = views;
    this.conditions = conditions;
    this.pausedMachines = pausedMachines;
    this.returnTracker = returnTracker;
    this.readings = readings;
  }

  SwarmNode node() {
    return node;
  }

  Now now() {
    return now;
  }

  SortedMap<Author, PeerView> views() {
    return views;
  }

  SortedMap<Author, List<AlertCondition>> conditions() {
    return conditions;
  }

  List<Author> pausedMachines() {
    return pausedMachines;
  }

  static FleetSnapshot of(
      SwarmNode node,
      Now now,
      List<PeerView> views,
      List<AlertCondition> conditions,
      List<Author> pausedMachines,
      ReturnTracker returnTracker,
      CriticalReadings readings) {
    SortedMap<Author, PeerView> byId = new TreeMap<>();
    views.forEach(view -> byId.put(AlertedMachine.idOf(view), view));
    SortedMap<Author, List<AlertCondition>> conditionsByMachine = new TreeMap<>();
    conditions.forEach(each ->
        conditionsByMachine.computeIfAbsent(each.machine(), any -> new ArrayList<>()).add(each));
    return new FleetSnapshot(
        node, now, byId, conditionsByMachine, pausedMachines, returnTracker, readings);
  }

  /** Returns the problems of a machine that keep an incident open. */
  private List<AlertCondition> matchingConditions(Author machine, Kind kind, String subject) {
    // An unreachable machine may still have the problem, unless a carried report shows otherwise.
    boolean absenceMatches = !isDecidedByCarrier(machine, kind);
    return conditions.getOrDefault(machine, List.of()).stream()
        .filter(condition ->
            (absenceMatches && condition.kind().isAbsence()) || condition.belongsTo(kind, subject))
        .toList();
  }

  private boolean isDecidedByCarrier(Author machine, Kind kind) {
    return kind == Kind.CRITICAL && views.containsKey(machine) && views.get(machine).isCarried();
  }

  /**
   * Whether a machine's critical incident stays open without reminders, because no carrier has
   * brought a report since the last alert. A node that lacks the carried report leaves the incident
   * to its reporter.
   */
  boolean awaitsCarrier(Author machine, Incident incident, AlertIndex alertIndex) {
    PeerView view = views.get(machine);
    if (incident.kind() != Kind.CRITICAL || view == null || view.state().isReachable()) {
      return false;
    }
    return view.isCarried()
        ? view.reportedWallMillis() <= incident.lastAlertMillis()
        : alertIndex.isIntermittent(machine) && !incident.reporter().equals(node.self());
  }

  /** Whether a machine still has a problem that keeps the incident open. */
  boolean isOngoing(Author machine, Kind kind, String subject) {
    return !matchingConditions(machine, kind, subject).isEmpty();
  }

  /**
   * Returns when a machine came back or recovered, by this node's wall clock; empty if it did not.
   * A planned shutdown after the incident began shows that the machine was back.
   */
  Optional<Long> recoveryTimeMillis(
      Author machine, Kind kind, String subject, long sinceMillis, AlertIndex alertIndex) {
    PeerView view = views.get(machine);
    if (view == null
        || isOngoing(machine, kind, subject)
        || (kind == Kind.CRITICAL && Maintenance.hasPausedService(view))) {
      return Optional.empty();
    }
    boolean isAway = !view.state().isReachable();
    if (isDecidedByCarrier(machine, kind) || (kind == Kind.LATE && view.isCarried())) {
      return Optional.of(view.reportedWallMillis()).filter(reported -> reported > sinceMillis);
    } else if (isAway && kind == Kind.LATE && alertIndex.hasLongestAbsence(machine)) {
      // Even the shortest stop begins the longest absence again.
      return Optional.of(view.lastSeenWallMillis()).filter(lastSeen -> lastSeen > sinceMillis);
    } else if (isAway) {
      return isStillShutDown(machine, kind)
          ? Optional.empty()
          : shutdownTimeAfter(view, sinceMillis);
    }
    return returnTracker
        .reachableSince(view)
        .map(there ->
            kind == Kind.CRITICAL
                ? readings.recoveredMillis(machine, Incident.readings(subject), sinceMillis, now)
                : there)
        .map(back -> back > sinceMillis ? back : now.wallMillis());
  }

  /** Whether a machine seems reachable again, but this is not certain yet. */
  boolean appearsRecovered(Author machine, Kind kind, String subject) {
    return !isOngoing(machine, kind, subject)
        && Optional.ofNullable(views.get(machine))
            .filter(view -> view.state().isReachable())
            .isPresent();
  }

  /**
   * Whether a machine that was reported as shut down is still down, even if this node would not
   * have reported it.
   */
  boolean isStillShutDown(Author machine, Kind kind) {
    return kind == Kind.SHUTDOWN
        && machine(machine).report().filter(HealthReport::isUnplannedStop).isPresent();
  }

  /**
   * Whether a machine that was reported missing appears reachable only because of a report from
   * before the alert. A metered node keeps an old report for 25 minutes.
   */
  boolean isOutdated(Author machine, Incident incident) {
    return incident.kind().isAbsence()
        && incident.reportedMillis() <= now.wallMillis()
        && Optional.ofNullable(views.get(machine))
            .filter(view -> view.state().isReachable())
            .flatMap(PeerView::peer)
            .filter(peer -> peer.lastSeenWallMillis() < incident.reportedMillis())
            .isPresent();
  }

  /** Whether this node last saw a machine before its critical incident began. */
  boolean wasLastSeenBefore(Author machine, Incident incident) {
    long lastSeen = node.board().peer(machine).map(Peer::lastSeenWallMillis).orElse(Long.MAX_VALUE);
    // This time is from the reporter's clock, which may be ahead.
    long since = incident.sinceMillis();
    return incident.kind() == Kind.CRITICAL && lastSeen < since && since <= now.wallMillis();
  }

  /**
   * Whether this node's shutdown notice from a machine is outdated, because the reporter of its
   * absence has heard it long afterwards.
   */
  boolean hasRunSinceShutdown(Author machine, Incident incident) {
    long since = incident.sinceMillis();
    return incident.kind().isAbsence()
        && !incident.reporter().equals(node.self())
        && since <= now.wallMillis()
        && node.board()
            .peer(machine)
            .filter(peer ->
                peer.isShutDown() && peer.lastSeenWallMillis() < since - SAME_SHUTDOWN_MILLIS)
            .isPresent();
  }

  private static Optional<Long> shutdownTimeAfter(PeerView view, long sinceMillis) {
    return view.peer()
        .filter(Peer::isShutDown)
        .map(Peer::lastSeenWallMillis)
        .filter(lastSeen -> lastSeen > sinceMillis);
  }

  /**
   * Whether all these machines still have the incident's problems, and every problem is
   * acknowledged.
   */
  boolean areAcknowledged(
      Collection<Author> machines, Kind kind, String subject, AlertIndex alertIndex) {
    return !machines.isEmpty()
        && machines.stream()
            .map(machine -> matchingConditions(machine, kind, subject))
            .allMatch(all ->
                !all.isEmpty()
                    && all.stream()
                        .allMatch(each -> each.isAcknowledged(node, alertIndex, now.wallMillis())));
  }

  AlertedMachine machine(Author id) {
    return Optional.ofNullable(views.get(id))
        .map(AlertedMachine::of)
        .orElseGet(() -> new AlertedMachine(id, 0, node.nameOf(id), Optional.empty()));
  }

  /** Returns the given machines with their readings and tasks that belong to the incident. */
  List<AlertedMachine> machines(Collection<Author> ids, Kind kind, String subject) {
    return ids.stream()
        .map(id -> machine(id).withConditions(matchingConditions(id, kind, subject)))
        .toList();
  }
}
