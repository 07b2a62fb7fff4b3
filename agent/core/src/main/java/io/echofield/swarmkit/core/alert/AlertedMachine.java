package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.node.StalledTask;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A machine in an alert.
 *
 * @param id the machine's key ID, or a hash of its name if the key is unknown
 * @param session the session number of its agent; 0 if unknown
 * @param report its last health report
 * @param criticalReadings the readings that the alert is about, with their last critical values
 * @param flapping whether any of the critical readings is flapping
 * @param stalledTask the task that the alert is about, or the stalled repair of one of these
 *     readings
 * @param carriedMillis the time of the report, if a carrier brought it and the machine is out of
 *     reach
 */
public record AlertedMachine(
    Author id,
    long session,
    String name,
    Optional<HealthReport> report,
    List<Reading> criticalReadings,
    boolean flapping,
    Optional<StalledTask> stalledTask,
    Optional<Long> carriedMillis) {
  public AlertedMachine {
    criticalReadings = List.copyOf(criticalReadings);
  }

  /** Creates a machine without critical readings or a stalled task. */
  public AlertedMachine(Author id, long session, String name, Optional<HealthReport> report) {
    this(id, session, name, report, List.of(), false, Optional.empty(), Optional.empty());
  }

  /** Whether the machine has never been reachable. */
  public boolean isUnknown() {
    return session == 0;
  }

  /** Whether the machine was shut down cleanly. */
  public boolean isShutDown() {
    return report.filter(last -> last.state() == HealthState.OFFLINE).isPresent();
  }

  static AlertedMachine of(PeerView view) {
    return view.peer()
        .map(peer ->
            new AlertedMachine(
                peer.author(),
                peer.session(),
                view.label(),
                peer.report(),
                List.of(),
                false,
                Optional.empty(),
                view.isCarried() ? Optional.of(view.reportedWallMillis()) : Optional.empty()))
        .orElseGet(() -> new AlertedMachine(idOf(view), 0, view.label(), Optional.empty()));
  }

  AlertedMachine withConditions(List<AlertCondition> conditions) {
    // List the reading with the suggested repair first.
    List<CriticalReadings.Failure> all =
        conditions.stream()
            .sorted(Comparator.comparing(each -> each.stalledTask().isEmpty()))
            .flatMap(each -> each.fault().stream())
            .toList();
    return new AlertedMachine(
        id,
        session,
        name,
        report,
        all.stream().map(CriticalReadings.Failure::reading).toList(),
        all.stream().anyMatch(CriticalReadings.Failure::flapping),
        conditions.stream().flatMap(each -> each.stalledTask().stream()).findFirst(),
        carriedMillis);
  }

  /** Returns the {@link #id} of a machine. */
  public static Author idOf(PeerView view) {
    return view.author()
        .orElseGet(() -> {
          byte[] name = view.label().getBytes(StandardCharsets.UTF_8);
          byte[] digest = SwarmHash.sha256().digest(name);
          return new Author(Bytes.copyOf(digest, 0, Author.BYTES));
        });
  }
}
