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
 * @param sinceMillis since when, by this node's wall clock
 * @param lasts whether it has lasted long enough for an alert
 * @param settled whether it has lasted nearly that long, so that it is no short interruption
 * @param fault the reading of a {@link Kind#CRITICAL} one
 * @param stalled the task of a {@link Kind#STUCK} one, or the stalled repair of its reading
 */
record AlertCondition(
    PeerView view,
    Kind kind,
    long sinceMillis,
    boolean lasts,
    boolean settled,
    Optional<CriticalReadings.Fault> fault,
    Optional<StalledTask> stalled) {
  Author machine() {
    return AlertedMachine.idOf(view);
  }

  /** Returns what distinguishes it from others of the same kind and machine; may be empty. */
  String subject() {
    return fault
        .map(each -> each.reading().name())
        .or(() -> stalled.map(StalledTask::subject))
        .orElse("");
  }

  /** Whether it is a failed task of a group. */
  boolean isOfGroup() {
    return kind == Kind.STUCK && stalled.flatMap(StalledTask::group).isPresent();
  }

  /** Whether an incident of its machine with this kind and subject is about it. */
  boolean belongsTo(Kind other, String subject) {
    return kind.isLike(other)
        && switch (kind) {
          case CRITICAL -> subject.isEmpty() || Incident.readings(subject).contains(subject());
          // Released senders name the single task of a group.
          case STUCK ->
              subject.equals(subject())
                  || (isOfGroup() && subject.startsWith(stalled.orElseThrow().task() + " "));
          case SILENT, OFF, SHUTDOWN, LATE -> true;
        };
  }

  /** Whether it has an {@link Acknowledgement}, so that no alert is sent. */
  boolean isAcknowledged(SwarmNode node, AlertIndex alertIndex, long nowWallMillis) {
    String about =
        switch (kind) {
          case SILENT, OFF, SHUTDOWN, LATE -> Acknowledgement.MISSING;
          case STUCK -> Acknowledgement.task(stalled.orElseThrow().task());
          case CRITICAL -> subject();
        };
    HealthState level = kind == Kind.STUCK ? HealthState.DEGRADED : HealthState.CRITICAL;
    return alertIndex.known(node, machine(), about, level, nowWallMillis).isPresent();
  }
}
