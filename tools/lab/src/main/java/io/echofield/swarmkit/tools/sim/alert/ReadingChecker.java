package io.echofield.swarmkit.tools.sim.alert;

import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.ALERT_DELAY_MILLIS_MAX;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.DETECTION_MILLIS;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.METERED_DELAY_MILLIS;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.SILENT_AFTER_MILLIS;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.SLICE_MILLIS;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.meteredDelayMillis;

import io.echofield.swarmkit.core.alert.DueAlert;
import io.echofield.swarmkit.core.alert.Incident;
import io.echofield.swarmkit.core.alert.Kind;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Checks that alerts about critical readings are true, timely and not duplicated. */
final class ReadingChecker {
  /** Identifies one health reading of one machine. */
  private record Check(Station station, String reading) {}

  private final BridgedFleet fleet;
  private final AlertViolations violations;

  /** When each sender last sent an alert about each reading that has had no all-clear since. */
  private final Map<Check, Map<Station, Long>> alertMillisByCheck = new HashMap<>();

  ReadingChecker(BridgedFleet fleet, AlertViolations violations) {
    this.fleet = fleet;
    this.violations = violations;
  }

  void checkAlert(Station sender, Station subject, DueAlert alert) {
    Incident.readings(alert.subject())
        .forEach(reading -> checkReading(sender, new Check(subject, reading), alert));
  }

  private void checkReading(Station sender, Check check, DueAlert alert) {
    long now = fleet.nowMillis();
    Station subject = check.station();
    String name = check.reading() + " of " + subject.node.id();
    Optional<FaultyChecks.Fault> fault = subject.checks.fault(check.reading());
    // Without steady, unmetered contact, the sender may have only an old report.
    boolean informed =
        meteredDelayMillis(sender, subject) == 0
            && sender.hasReachedSince(subject, now - DETECTION_MILLIS);
    if (alert.stage() == DueAlert.Stage.BACK) {
      if (informed
          && fault
              .filter(each ->
                  each.isActive() && !each.flaps() && now - each.sinceMillis() > DETECTION_MILLIS)
              .isPresent()) {
        violations.report(sender, "wrongly reported that " + name + " recovered");
      }
      alertMillisByCheck.remove(check);
      return;
    }
    long began = alert.sinceMillis() - VirtualSwarm.WALL_START_MILLIS;
    if (alert.stage() == DueAlert.Stage.LASTS) {
      violations.report(sender, "repeated an alert within a day");
    } else if (fault.isEmpty()
        && meteredDelayMillis(sender, subject) == 0
        && sender.hasReachedSince(subject, began - 60_000)) {
      violations.report(sender, "reported " + name + ", which was not critical for long");
    } else if (now - began < SILENT_AFTER_MILLIS / 4 * 3 - SLICE_MILLIS) {
      violations.report(sender, "reported " + name + " too early");
    }
    // A metered node reports rarely, so it may report a flapping reading only while the reading is
    // ok.
    boolean mayLookRecovered =
        meteredDelayMillis(sender, subject) > 0
            && fault.filter(FaultyChecks.Fault::flaps).isPresent();
    Map<Station, Long> alertMillis =
        alertMillisByCheck.computeIfAbsent(check, key -> new HashMap<>());
    for (Station other : fleet.stations) {
      long before = alertMillis.getOrDefault(other, -1L);
      // A sender that does not know a machine closes its incidents without an all-clear.
      if (before >= fault.map(FaultyChecks.Fault::sinceMillis).orElse(0L)
          && !mayLookRecovered
          && subject.plannedStopMillis < before - METERED_DELAY_MILLIS
          && sender.hasReachedSince(other, before - 60_000)
          && Math.max(sender.crashedMillis, other.crashedMillis) < before - SLICE_MILLIS
          && (before < now || other == sender)) {
        violations.report(
            sender, "duplicated the alert from " + other.node.id() + " about " + name);
      }
    }
    if (alert.untilMillis() == 0) {
      alertMillis.put(sender, now);
    }
  }

  /**
   * Checks for an overdue alert about a reading. The sender has been able to send since {@code
   * ableMillis}.
   */
  void checkOverdue(Station sender, Station subject, String reading, long ableMillis) {
    Optional<FaultyChecks.Fault> fault =
        subject.checks.fault(reading).filter(FaultyChecks.Fault::isActive);
    if (fault.isEmpty()) {
      return;
    }
    long since = fault.get().sinceMillis();
    long from =
        fleet.nowMillis()
            - (fault.get().flaps() ? 2 : 1) * SILENT_AFTER_MILLIS
            - ALERT_DELAY_MILLIS_MAX
            - meteredDelayMillis(sender, subject);
    if (Math.max(since, ableMillis) <= from
        && sender.hasReachedSince(subject, from)
        && sender.watch.alertIndex().incidents().stream()
            .filter(each -> each.kind() == Kind.CRITICAL)
            .filter(each -> Incident.readings(each.subject()).contains(reading))
            .noneMatch(each ->
                each.coversMachine(
                    subject.node.author(), VirtualSwarm.WALL_START_MILLIS + since))) {
      violations.report(sender, "did not report " + reading + " of " + subject.node.id());
    }
  }
}
