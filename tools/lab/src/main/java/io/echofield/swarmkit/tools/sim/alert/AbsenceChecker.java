package io.echofield.swarmkit.tools.sim.alert;

import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.ALERT_DELAY_MILLIS_MAX;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.BEACON_MILLIS;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.DETECTION_MILLIS;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.SILENT_AFTER_MILLIS;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.SLICE_MILLIS;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.TURN_MILLIS;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.meteredDelayMillis;

import io.echofield.swarmkit.core.alert.DueAlert;
import io.echofield.swarmkit.core.alert.PendingIncident;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks that alerts about absent machines are true, timely and not duplicated. */
final class AbsenceChecker {
  /** Identifies one sender's alerts about one machine. */
  private record Key(Station sender, Station subject) {}

  private final BridgedFleet fleet;
  private final AlertViolations violations;

  /** When the last alert was sent, if no all-clear has followed. */
  private final Map<Key, Long> alertMillis = new HashMap<>();

  /** The keys whose last alert was sent only after waiting at least one turn. */
  private final Set<Key> alertedAfterWaiting = new HashSet<>();

  /**
   * Keys (sender, incident, machine) of incidents whose first alert already reported them as
   * resolved.
   */
  private final Set<String> reportedAsResolved = new HashSet<>();

  /** When two senders sent the same alert simultaneously; -1 if that has not happened. */
  private long simultaneousAlertMillis = -1;

  AbsenceChecker(BridgedFleet fleet, AlertViolations violations) {
    this.fleet = fleet;
    this.violations = violations;
  }

  void checkAlert(Station sender, Station subject, DueAlert alert) {
    switch (alert.stage()) {
      case BEGUN -> checkAbsenceAlert(sender, subject, alert);
      case BACK -> {
        checkRecoveryAlert(sender, subject);
        if (reportedAsResolved.contains(sender.node.id() + alert.number() + subject.node.id())) {
          violations.report(sender, "reported twice that " + subject.node.id() + " is back");
        }
      }
      case REMOVED -> violations.report(sender, "reported a removal that did not happen");
      case LASTS -> violations.report(sender, "repeated an alert within a day");
    }
  }

  private void checkAbsenceAlert(Station sender, Station subject, DueAlert alert) {
    long now = fleet.nowMillis();
    long missing = sender.contact(subject).unreachableSinceMillis;
    long began = alert.sinceMillis() - VirtualSwarm.WALL_START_MILLIS;
    if (sender.contact(subject).lastUnreachableMillis
        < began - DETECTION_MILLIS - meteredDelayMillis(sender, subject)) {
      violations.report(sender, "reported " + subject.node.id() + ", which was never absent");
    }
    boolean lasts = alert.untilMillis() == 0;
    // The machine may have been reachable briefly since the incident began.
    boolean since = began > missing - 60_000;
    boolean early =
        missing < 0
            ? now - sender.contact(subject).reachableSinceMillis
                > 2 * BEACON_MILLIS + meteredDelayMillis(sender, subject)
            : now - missing < SILENT_AFTER_MILLIS / 4 * 3 - 2 * BEACON_MILLIS;
    if (lasts && since && early) {
      violations.report(sender, "reported " + subject.node.id() + " too early");
    }
    // Readers of the feed may miss a shutdown notice while another node takes over sending the
    // feed.
    if (lasts
        && subject.stoppedAsPlanned
        && sender.contact(subject).hasShutdownNotice
        && !sender.node.metered) {
      violations.report(sender, "reported " + subject.node.id() + ", which had shut down");
    }
    if (alert.untilMillis() > 0) {
      reportedAsResolved.add(sender.node.id() + alert.number() + subject.node.id());
    } else {
      reportedAsResolved.remove(sender.node.id() + alert.number() + subject.node.id());
    }
    if (waitedMillis(sender, alert) >= TURN_MILLIS) {
      alertedAfterWaiting.add(new Key(sender, subject));
    } else {
      alertedAfterWaiting.remove(new Key(sender, subject));
    }
    checkDuplicate(sender, subject);
    alertMillis.put(new Key(sender, subject), now);
  }

  private static long waitedMillis(Station sender, DueAlert alert) {
    PendingIncident incident =
        sender.pendingIncidents.stream()
            .filter(each -> each.number().equals(alert.number()))
            .findFirst()
            .orElseThrow();
    return sender.node.clock.now().wallMillis() - incident.noticedMillis();
  }

  private void checkRecoveryAlert(Station sender, Station subject) {
    long missing = sender.contact(subject).unreachableSinceMillis;
    if (subject != sender
        && missing >= 0
        && fleet.nowMillis() - missing > DETECTION_MILLIS + meteredDelayMillis(sender, subject)
        // No broker reports a broken bridge, so only a missing beacon can show it.
        && fleet.nowMillis() > sender.contact(subject).beaconDueMillis
        && subject.plannedStopMillis <= sender.contact(subject).lastReachableMillis) {
      violations.report(sender, "wrongly reported that " + subject.node.id() + " is back");
    }
    fleet.stations.forEach(each -> alertMillis.remove(new Key(each, subject)));
  }

  /**
   * Checks for a duplicate alert, which only a crash, a partition between the senders or
   * simultaneous sending may cause.
   */
  private void checkDuplicate(Station sender, Station subject) {
    long missing = sender.contact(subject).unreachableSinceMillis;
    long back =
        sender.watch.alertIndex().lastAllClearMillis(subject.node.author())
            - VirtualSwarm.WALL_START_MILLIS;
    for (Station other : fleet.stations) {
      long before = alertMillis.getOrDefault(new Key(other, subject), -1L);
      // The ledger stores times in whole seconds.
      boolean same =
          before >= 0 && missing >= 0 && missing <= before && back < before / 1_000 * 1_000;
      boolean apart = !other.equals(sender) && !sender.hasReachedSince(other, before - 60_000);
      boolean crashed =
          Math.max(sender.crashedMillis, other.crashedMillis) >= before - SLICE_MILLIS;
      if (same && !apart && !crashed && !sentSimultaneously(sender, other, subject)) {
        violations.report(
            sender, "duplicated the alert from " + other.node.id() + " about " + subject.node.id());
      }
    }
  }

  /**
   * Whether a late sender acted at the exact moment when another finished waiting for it, so that
   * neither had the other's record. No timeout can prevent this, but it is so rare that only one
   * occurrence per schedule is allowed.
   */
  private boolean sentSimultaneously(Station sender, Station other, Station subject) {
    long now = fleet.nowMillis();
    boolean crossed =
        !other.equals(sender)
            && alertMillis.get(new Key(other, subject)) == now
            && (alertedAfterWaiting.contains(new Key(sender, subject))
                || alertedAfterWaiting.contains(new Key(other, subject)))
            && (simultaneousAlertMillis < 0 || simultaneousAlertMillis == now);
    simultaneousAlertMillis = crossed ? now : simultaneousAlertMillis;
    return crossed;
  }

  /** Checks for an overdue alert. The sender has been able to send since {@code ableMillis}. */
  void checkOverdue(Station sender, Station subject, long ableMillis) {
    long now = fleet.nowMillis();
    long missing = sender.contact(subject).unreachableSinceMillis;
    long from =
        Math.max(Math.max(missing, knownShutdownMillis(sender, subject)), ableMillis)
            + SILENT_AFTER_MILLIS
            + ALERT_DELAY_MILLIS_MAX
            + meteredDelayMillis(sender, subject);
    if (subject != sender
        && missing >= 0
        && !subject.stoppedAsPlanned
        && subject.plannedStopMillis <= sender.contact(subject).lastReachableMillis
        && now > from
        && !isAbsenceReported(sender, subject, missing)) {
      violations.report(sender, "did not report " + subject.node.id());
    }
  }

  /**
   * Returns when a machine shut down, if the sender has its notice; otherwise -1. A sender that was
   * cut off learns from the retained notice that the machine ran until then.
   */
  private static long knownShutdownMillis(Station sender, Station subject) {
    return sender.node.core().board().peer(subject.node.author()).filter(Peer::isShutDown).isEmpty()
        ? -1
        : subject.shutdownNoticeMillis;
  }

  /** Whether the sender's ledger records an alert about this absence of the machine. */
  private static boolean isAbsenceReported(Station sender, Station subject, long missingMillis) {
    return sender.watch.alertIndex().incidents().stream()
        .filter(incident -> incident.kind().isAbsence())
        .anyMatch(incident ->
            incident.coversMachine(
                subject.node.author(), VirtualSwarm.WALL_START_MILLIS + missingMillis));
  }
}
