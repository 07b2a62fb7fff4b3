package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.Optional;

/**
 * One problem of a machine that needs an alert, now or soon.
 *
 * @param sinceMillis when the problem began, by this node's wall clock
 * @param due whether the problem has lasted long enough for an alert
 * @param almostDue whether it has lasted long enough to be part of another condition's alert
 * @param fault the critical reading, if the kind is {@link Kind#CRITICAL}
 * @param stalledTask the task of a {@link Kind#STUCK} condition, or the stalled repair of the
 *     critical reading
 */
record AlertCondition(
    PeerView view,
    Kind kind,
    long sinceMillis,
    boolean due,
    boolean almostDue,
    Optional<CriticalReadings.Failure> fault,
    Optional<StalledTask> stalledTask) {
  Author machine() {
    return AlertedMachine.idOf(view);
  }

  /**
   * Returns the reading or task that distinguishes conditions of the same kind and machine; may be
   * empty.
   */
  String subject() {
    return fault
        .map(each -> each.reading().name())
        .or(() -> stalledTask.map(StalledTask::subject))
        .orElse("");
  }

  /** Whether this condition is a failed task that belongs to a task group. */
  boolean isGroupTask() {
    return kind == Kind.STUCK && stalledTask.flatMap(StalledTask::group).isPresent();
  }

  /** Whether this condition is part of its machine's incident with the given kind and subject. */
  boolean belongsTo(Kind other, String subject) {
    return kind.isSameProblem(other)
        && switch (kind) {
          case CRITICAL -> subject.isEmpty() || Incident.readings(subject).contains(subject());
          // Old incidents in the ledger have the individual task as the subject, not its group.
          case STUCK ->
              subject.equals(subject())
                  || (isGroupTask() && subject.startsWith(stalledTask.orElseThrow().task() + " "));
          case SILENT, OFF, SHUTDOWN, LATE -> true;
        };
  }

  /** Whether this problem has an {@link Acknowledgement}, so that no alert is sent. */
  boolean isAcknowledged(SwarmNode node, AlertIndex alertIndex, long nowWallMillis) {
    String about =
        switch (kind) {
          case SILENT, OFF, SHUTDOWN, LATE -> Acknowledgement.MISSING;
          case STUCK -> Acknowledgement.taskSubject(stalledTask.orElseThrow().task());
          case CRITICAL -> subject();
        };
    HealthState level = kind == Kind.STUCK ? HealthState.DEGRADED : HealthState.CRITICAL;
    return alertIndex.findAcknowledged(node, machine(), about, level, nowWallMillis).isPresent();
  }

  /** Whether nothing new is known about this problem since an alert at the given time. */
  boolean isUnchangedSince(long alertMillis) {
    return (kind == Kind.STUCK || (kind == Kind.CRITICAL && view.isCarried()))
        && alertMillis >= sinceMillis;
  }
}
