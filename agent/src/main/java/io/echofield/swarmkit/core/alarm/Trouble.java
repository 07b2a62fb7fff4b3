package io.echofield.swarmkit.core.alarm;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.List;
import java.util.Optional;

/**
 * Something about a machine that people should know, now or soon.
 *
 * @param sinceMillis since when, by this node's wall clock
 * @param lasts whether it has lasted long enough to tell people
 * @param settled whether it has lasted nearly that long, so that it is no short interruption
 */
record Trouble(
    Machine machine, PeerView view, Kind kind, long sinceMillis, boolean lasts, boolean settled) {
  /** Returns what tells this trouble from others of the same kind and machine; may be empty. */
  String subject() {
    return kind == Kind.STUCK ? machine.stalled().map(StalledTask::subject).orElse("") : "";
  }

  Trouble with(Optional<StalledTask> stalled) {
    return new Trouble(machine.with(stalled), view, kind, sinceMillis, lasts, settled);
  }

  /** Whether somebody said that all of it is {@link Known}, so that nobody is told. */
  boolean isAcknowledged(SwarmNode node, AlarmBook book, long nowWallMillis) {
    List<String> subjects =
        switch (kind) {
          case SILENT, OFF, LATE -> List.of(Known.MISSING);
          case STUCK ->
              machine.stalled().stream().map(stalled -> Known.task(stalled.task())).toList();
          case CRITICAL ->
              machine.report().stream()
                  .flatMap(report -> report.readings().stream())
                  .filter(reading -> reading.state() == HealthState.CRITICAL)
                  .map(Reading::name)
                  .toList();
        };
    HealthState level = kind == Kind.STUCK ? HealthState.DEGRADED : HealthState.CRITICAL;
    return !subjects.isEmpty()
        && subjects.stream()
            .allMatch(
                about -> book.known(node, machine.id(), about, level, nowWallMillis).isPresent());
  }
}
