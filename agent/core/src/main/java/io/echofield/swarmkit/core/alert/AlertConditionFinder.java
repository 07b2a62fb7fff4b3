package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.DueRepairs;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.node.event.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the machines that need an alert. Confined to the driver thread. */
final class AlertConditionFinder {
  /** A machine that restarts is expected back within this time. */
  static final long RESTART_MILLIS = 15 * 60_000;

  /** Grace period before a stalled task raises an alert, in which a user may still resolve it. */
  private static final long STALLED_GRACE_MILLIS = 5 * 60_000;

  /**
   * Maximum report interval of a machine that is reachable only through other nodes, possibly by
   * radio.
   */
  private static final long RELAYED_INTERVAL_MILLIS_MAX = 60 * 60_000;

  /** Number of report intervals for which a machine may be silent. */
  private static final long SILENT_INTERVALS_MAX = 4;

  /** Maximum time by which a machine's all-clear may follow its next shutdown. */
  private static final long ALL_CLEAR_LAG_MILLIS = 2 * 60_000;

  /** Maximum time until a machine with a broken connection is shown as offline. */
  private static final long DISCONNECT_DETECTION_MILLIS = 45_000;

  /** The longest pause between beacons while nothing changes, with default settings. */
  private static final long IDLE_BEACON_MILLIS_MAX = 170_000;

  private final AlertIndex alertIndex;
  private final LastLinks links;
  private final IncidentSettings settings;
  private final long silentAfterMillis;
  private final WatchedTime watchedTime;
  private final CriticalReadings readings;

  /** Report intervals of the machines that are reachable only through other nodes. */
  private final SortedMap<Author, ReportIntervals> intervalsByMachine = new TreeMap<>();

  /**
   * The time of a machine's last report and its last two reporting intervals; each 0 if unknown.
   */
  private record ReportIntervals(
      long lastReportMillis, long intervalMillis, long previousIntervalMillis) {
    ReportIntervals next(ReportIntervals latest) {
      long pause = latest.lastReportMillis - lastReportMillis;
      return pause <= 0 || pause > RELAYED_INTERVAL_MILLIS_MAX
          ? new ReportIntervals(latest.lastReportMillis, intervalMillis, previousIntervalMillis)
          : new ReportIntervals(latest.lastReportMillis, pause, intervalMillis);
    }

    long silenceTimeoutMillis() {
      long longest = Math.max(intervalMillis, previousIntervalMillis);
      return longest == 0
          ? RELAYED_INTERVAL_MILLIS_MAX
          : Math.min(SILENT_INTERVALS_MAX * longest, RELAYED_INTERVAL_MILLIS_MAX);
    }
  }

  AlertConditionFinder(
      AlertIndex alertIndex,
      LastLinks links,
      IncidentSettings settings,
      WatchedTime watchedTime,
      CriticalReadings readings) {
    this.alertIndex = alertIndex;
    this.links = links;
    this.settings = settings;
    this.silentAfterMillis = settings.silentAfterMillis();
    this.watchedTime = watchedTime;
    this.readings = readings;
  }

  /**
   * Returns the missing machines, and the critical readings and stalled tasks of the others.
   *
   * @param paused machines to leave out
   * @param repairs whether a machine is still trying to repair itself
   * @param stalledTasks the tasks that need manual intervention
   * @param judgesVisits whether this node reports machines that exceed their longest absence
   */
  List<AlertCondition> find(
      List<PeerView> views,
      List<Author> paused,
      RepairStatus repairs,
      List<StalledTask> stalledTasks,
      boolean judgesVisits,
      Now now) {
    List<AlertCondition> found = new ArrayList<>();
    for (PeerView view : views) {
      recordReportInterval(view);
      Author machine = AlertedMachine.idOf(view);
      if (paused.contains(machine)) {
        continue;
      } else if (!view.state().isReachable()) {
        absenceCondition(view, judgesVisits, now).ifPresent(found::add);
        if (view.isCarried()) {
          found.addAll(carriedConditions(view, now));
        }
        continue;
      }
      List<StalledTask> stalled =
          stalledTasks.stream().filter(task -> task.machine().equals(machine)).toList();
      for (CriticalReadings.Failure fault : readings.activeFailures(machine)) {
        found.add(criticalCondition(view, fault, repairs, stalled, now));
      }
      stalled.forEach(task -> found.add(stuckCondition(view, task, now)));
    }
    return found;
  }

  private AlertCondition criticalCondition(
      PeerView view,
      CriticalReadings.Failure fault,
      RepairStatus repairs,
      List<StalledTask> stalled,
      Now now) {
    boolean due =
        fault.healthySinceMono().isEmpty()
            && view.report()
                .filter(report ->
                    DueRepairs.covers(
                        report, fault.reading(), now.wallMillis() - view.reportedWallMillis()))
                .isPresent();
    boolean noRepairPending =
        !due && !repairs.isRepairing(AlertedMachine.idOf(view), fault.reading().name());
    return new AlertCondition(
        view,
        Kind.CRITICAL,
        now.wallMillis() - (now.monoMillis() - fault.sinceMono()),
        noRepairPending && fault.bucketLevelMillis() >= silentAfterMillis,
        noRepairPending && fault.bucketLevelMillis() >= silentAfterMillis / 4 * 3,
        Optional.of(fault),
        stalled.stream().filter(task -> isRepairOf(task, fault)).findFirst());
  }

  /**
   * Returns the critical readings of a carried report. They are due once the report is as old as a
   * live reading must last, because its machine may only have been cut off briefly.
   */
  private List<AlertCondition> carriedConditions(PeerView view, Now now) {
    long reported = view.reportedWallMillis();
    long ageMillis = now.wallMillis() - reported;
    boolean due = ageMillis >= silentAfterMillis;
    return CriticalReadings.carriedFailures(view, now.monoMillis() - ageMillis).stream()
        .map(fault ->
            new AlertCondition(
                view, Kind.CRITICAL, reported, due, due, Optional.of(fault), Optional.empty()))
        .toList();
  }

  private static boolean isRepairOf(StalledTask task, CriticalReadings.Failure fault) {
    return task.repair().filter(note -> note.reading().equals(fault.reading().name())).isPresent();
  }

  /**
   * Returns the condition for a stalled task. The repair of a critical reading is covered by the
   * alert about that reading, unless it later waits for an approval which that alert did not offer.
   */
  private AlertCondition stuckCondition(PeerView view, StalledTask task, Now now) {
    boolean needsOwnAlert =
        readings.activeFailures(task.machine()).stream()
            .filter(fault -> isRepairOf(task, fault))
            .allMatch(fault ->
                task.kind() == StalledTask.Kind.APPROVAL
                    && alertIndex.isReported(task.machine(), fault.reading().name()));
    long lasted = watchedTime.observedWithin(now.wallMillis() - task.sinceMillis());
    boolean lasts = needsOwnAlert && lasted >= Math.min(STALLED_GRACE_MILLIS, silentAfterMillis);
    return new AlertCondition(
        view, Kind.STUCK, task.sinceMillis(), lasts, lasts, Optional.empty(), Optional.of(task));
  }

  /**
   * Returns the machines in a maintenance pause that has an end time.
   *
   * @param swarmPaused whether the whole swarm is paused
   */
  List<Author> pausedMachines(List<PeerView> views, boolean swarmPaused, Now now) {
    boolean ends =
        swarmPaused
            && alertIndex
                .swarmPause()
                .filter(pause -> pause.getValue().untilMillis() > now.wallMillis())
                .isPresent();
    return views.stream()
        .filter(view -> ends || Maintenance.endMillis(view) > now.wallMillis())
        .map(AlertedMachine::idOf)
        .toList();
  }

  /** Tests whether a machine is still trying to repair a critical reading. */
  @FunctionalInterface
  interface RepairStatus {
    boolean isRepairing(Author machine, String reading);
  }

  private Optional<AlertCondition> absenceCondition(PeerView view, boolean judgesVisits, Now now) {
    Author id = AlertedMachine.idOf(view);
    long lastSeenLocally = view.lastSeenWallMillis();
    // An all-clear shows that another node saw the machine later. Ignore it if its time is in the
    // future.
    long back = alertIndex.lastAllClearMillis(id);
    long lastSeen = back > now.wallMillis() ? lastSeenLocally : Math.max(lastSeenLocally, back);
    if (alertIndex.hasLongestAbsence(id)) {
      long timeoutMillis = judgesVisits ? silentAfterMillis : Long.MAX_VALUE;
      return alertIndex.overdueSince(id, lastSeen, now.wallMillis()).stream()
          .mapToObj(since -> newAbsence(view, Kind.LATE, since, timeoutMillis, now))
          .findFirst();
    }
    // An announced absence no longer applies once the machine has been seen at or after its end
    // time.
    Optional<Announcement> away =
        alertIndex
            .announcedAbsence(id)
            .filter(each ->
                now.wallMillis() < each.untilMillis() || lastSeenLocally < each.untilMillis());
    if (away.isPresent()) {
      long until = away.get().untilMillis();
      return now.wallMillis() < until
          ? Optional.empty()
          : Optional.of(
              newAbsence(view, Kind.LATE, Math.max(until, lastSeen), silentAfterMillis, now));
    }
    boolean expectedBack = settings.expectsBack(view);
    if (alertIndex.isIntermittent(id) || alertIndex.isShutDown(id, lastSeenLocally, expectedBack)) {
      return Optional.empty();
    }
    Optional<Peer> left = view.peer().filter(Peer::isShutDown);
    Optional<Announcement> power = left.flatMap(alertIndex::powerAnnouncement);
    if (power.isPresent()) {
      return Optional.of(
          power.get().state() == Announcement.State.OFF
              ? newAbsence(view, Kind.OFF, lastSeen, 0, now)
              : newAbsence(view, Kind.LATE, lastSeen + RESTART_MILLIS, 0, now));
    } else if (left.isPresent() && !expectedBack) {
      return Optional.empty();
    }
    return Optional.of(
        left.isPresent() && lastSeen - lastSeenLocally <= ALL_CLEAR_LAG_MILLIS
            ? newAbsence(view, Kind.SHUTDOWN, lastSeenLocally, silenceTimeoutMillis(view), now)
            : newAbsence(view, Kind.SILENT, lastSeen, silenceTimeoutMillis(view), now));
  }

  private AlertCondition newAbsence(
      PeerView view, Kind kind, long since, long timeoutMillis, Now now) {
    long lasted = kind == Kind.OFF ? 0 : watchedTime.observedWithin(now.wallMillis() - since);
    boolean sure = kind == Kind.OFF || !watchedTime.isRecovering();
    // Machines with one cause must be named together, because a later one joins without an alert.
    long earlyMillis = Math.max(timeoutMillis / 4, Absences.SAME_CAUSE_MILLIS);
    return new AlertCondition(
        view,
        kind,
        since,
        sure && lasted >= timeoutMillis,
        sure && lasted >= timeoutMillis - earlyMillis,
        Optional.empty(),
        Optional.empty());
  }

  /** Records the report interval of a machine that is reachable only through other nodes. */
  private void recordReportInterval(PeerView view) {
    view.peer()
        .filter(peer -> view.via().isPresent())
        .ifPresent(peer ->
            intervalsByMachine.merge(
                peer.author(),
                new ReportIntervals(peer.lastSeenWallMillis(), 0, 0),
                ReportIntervals::next));
  }

  private long silenceTimeoutMillis(PeerView view) {
    boolean maybeRadio = links.isOnRadio(view) || (links.hasRadio() && links.of(view).isEmpty());
    // An offline machine with a known direct link gets no extra time, even if a gateway reported it
    // last.
    boolean isLost = view.state() == PeerState.OFFLINE && links.of(view).isPresent();
    long minimumMillis = 0;
    if (view.via().isPresent() && !view.viaFeed() && !isLost) {
      minimumMillis =
          view.peer()
              .map(peer -> intervalsByMachine.get(peer.author()).silenceTimeoutMillis())
              .orElse(0L);
    } else if (maybeRadio) {
      minimumMillis = RELAYED_INTERVAL_MILLIS_MAX;
    }
    // An idle machine was reachable until its connection broke, which may be minutes after its last
    // beacon.
    long lastSeen = view.lastSeenWallMillis();
    long idleMillis =
        view.via().isEmpty() ? view.sinceWallMillis() - lastSeen - DISCONNECT_DETECTION_MILLIS : 0;
    return Math.max(silentAfterMillis, minimumMillis)
        + Math.clamp(idleMillis, 0, IDLE_BEACON_MILLIS_MAX);
  }
}
