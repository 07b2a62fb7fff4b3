package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.event.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Finds the reminders and all-clears that are due for reported incidents. */
final class OpenIncidents {
  /** An open incident gets a reminder after this time. */
  static final long REMINDER_MILLIS = 24 * 3_600_000L;

  /** How long a flapping machine must be stable before its all-clear is sent. */
  private static final long FLAPPING_STABLE_MILLIS = 3_600_000;

  /** Number of incidents per day at which a machine is considered to be flapping. */
  static final int FLAPPING_THRESHOLD = 4;

  private final AlertIndex alertIndex;
  private final SendDelay sendDelay;
  private final long silentAfterMillis;

  OpenIncidents(AlertIndex alertIndex, SendDelay sendDelay, long silentAfterMillis) {
    this.alertIndex = alertIndex;
    this.sendDelay = sendDelay;
    this.silentAfterMillis = silentAfterMillis;
  }

  void collectDue(FleetSnapshot fleet, List<DueAlert> alerts, SortedMap<String, Command> records) {
    for (Incident each : List.copyOf(alertIndex.incidents())) {
      if (!each.isResolved()) {
        collectDue(each, fleet, alerts, records);
      }
    }
  }

  private void collectDue(
      Incident each,
      FleetSnapshot fleet,
      List<DueAlert> alerts,
      SortedMap<String, Command> records) {
    if (each.unresolvedMachines().stream().anyMatch(fleet.pausedMachines()::contains)) {
      return;
    }
    long now = fleet.now().wallMillis();
    List<Author> missing = new ArrayList<>();
    List<Author> back = new ArrayList<>();
    List<Author> removed = new ArrayList<>();
    long until = 0;
    for (Author machine : each.unresolvedMachines()) {
      Optional<Long> time =
          fleet.recoveryTimeMillis(
              machine, each.kind(), each.subject(), each.sinceMillis(), alertIndex);
      if (time.isPresent() && fleet.isOutdated(machine, each)) {
        time = Optional.empty();
      }
      if (fleet.node().roster().revoked().containsKey(machine)) {
        removed.add(machine);
      } else if (time.isPresent()) {
        back.add(machine);
        until = Math.max(until, time.get());
      } else if (fleet.isOngoing(machine, each.kind(), each.subject())
          || fleet.awaitsCarrier(machine, each, alertIndex)
          || fleet.appearsRecovered(machine, each.kind(), each.subject())
          || ((fleet.isStillShutDown(machine, each.kind())
                  || fleet.wasLastSeenBefore(machine, each)
                  || fleet.hasRunSinceShutdown(machine, each))
              && !alertIndex.isAbsenceAnnounced(machine))) {
        missing.add(machine);
      }
    }
    Optional<DueAlert.Stage> due = Optional.empty();
    if (!removed.isEmpty()) {
      due = Optional.of(DueAlert.Stage.REMOVED);
      until = now;
    } else if (missing.isEmpty() && !back.isEmpty()) {
      boolean flapping =
          back.stream()
              .anyMatch(machine ->
                  alertIndex.countRecentIncidents(machine, each.kind(), each.subject(), now)
                      >= FLAPPING_THRESHOLD);
      due = stageIfElapsed(until, flapping ? FLAPPING_STABLE_MILLIS : 0, now, DueAlert.Stage.BACK);
    } else if (!back.isEmpty()) {
      // Wait for the other machines: they may be back too, which only a later beacon confirms.
      long millis =
          Math.max(silentAfterMillis, fleet.node().reachability().beaconIntervalMillisMax());
      due = stageIfElapsed(until, millis + ReturnTracker.STABLE_MILLIS, now, DueAlert.Stage.BACK);
    } else if (!missing.isEmpty()) {
      due = stageIfElapsed(each.lastAlertMillis(), REMINDER_MILLIS, now, DueAlert.Stage.LASTS);
      if (due.isPresent() && !needsReminder(each, missing, fleet)) {
        due = Optional.empty();
      }
    } else {
      // The machines were declared away, or this node has forgotten them. Record forgotten ones as
      // shut down, because other nodes still consider them missing.
      List<Author> forgotten =
          each.unresolvedMachines().stream()
              .filter(machine -> !alertIndex.isAbsenceAnnounced(machine))
              .toList();
      records.put(
          "away " + each.task(),
          AlertTasks.allClearNote(each.task(), each.unresolvedMachines(), forgotten, ""));
    }
    for (DueAlert.Stage stage : DueAlert.Stage.values()) {
      if (due.filter(stage::equals).isEmpty()) {
        sendDelay.drop(each.number() + " " + stage);
      }
    }
    if (due.isEmpty()) {
      return;
    }
    boolean ends = due.get() != DueAlert.Stage.LASTS;
    List<Author> ended = removed.isEmpty() ? back : removed;
    if (ends && each.kind() == Kind.STUCK) {
      // A user resolved the stalled task, so no all-clear is needed.
      records.put(
          "done " + each.task(), AlertTasks.allClearNote(each.task(), ended, List.of(), ""));
      return;
    }
    DueAlert alert =
        new DueAlert(
            due.get(),
            Optional.of(each.task()),
            each.number(),
            each.kind(),
            each.subject(),
            fleet.machines(ends ? ended : missing, each.kind(), each.subject()),
            ends ? fleet.machines(missing, each.kind(), each.subject()) : List.of(),
            "",
            each.sinceMillis(),
            ends ? until : 0,
            alertIndex.countRecentIncidents(
                each.unresolvedMachines().getFirst(), each.kind(), each.subject(), now));
    Optional<Incident> own = findOwnDuplicate(each, fleet.node().self());
    AlertedMachine first = fleet.machine(alertIndex.representativeOf(each.unresolvedMachines()));
    if ((own.isPresent() && (!ends || !own.get().isResolved()))
        || !sendDelay.maySend(fleet.node(), alert.key(), first, Optional.of(each.reporter()))
        // A delayed all-clear may be out of date if the machine has gone silent again.
        || ended.stream().anyMatch(machine -> fleet.node().board().isOverdue(machine, now))) {
      return;
    } else if (own.isPresent()) {
      // This node has already sent the all-clear for its own record of the incident.
      records.put(
          "told " + each.task(), AlertTasks.allClearNote(each.task(), ended, List.of(), ""));
    } else {
      alerts.add(alert);
    }
  }

  private boolean needsReminder(Incident incident, List<Author> missing, FleetSnapshot fleet) {
    return !fleet.areAcknowledged(missing, incident.kind(), incident.subject(), alertIndex)
        && !missing.stream()
            .allMatch(machine -> fleet.awaitsCarrier(machine, incident, alertIndex));
  }

  private static Optional<DueAlert.Stage> stageIfElapsed(
      long sinceMillis, long millis, long nowMillis, DueAlert.Stage stage) {
    return nowMillis - sinceMillis >= millis ? Optional.of(stage) : Optional.empty();
  }

  /**
   * Returns this node's record of an incident that another node also reported during a partition.
   * This node's all-clear refers to its own record.
   */
  private Optional<Incident> findOwnDuplicate(Incident each, Author self) {
    return each.reporter().equals(self)
        ? Optional.empty()
        : alertIndex.incidents().stream()
            .filter(own -> own.reporter().equals(self) && own.number().equals(each.number()))
            .findFirst();
  }
}
