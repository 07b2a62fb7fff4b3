package io.echofield.swarmkit.core.alarm;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.node.StalledTask;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A machine in a message to people.
 *
 * @param id its key ID; if only its name is known, a number that all nodes compute from that
 * @param session the run of its agent; 0 if unknown
 * @param report its last health report
 * @param stalled what it waits for from people
 */
public record Machine(
    Author id,
    long session,
    String name,
    Optional<HealthReport> report,
    Optional<StalledTask> stalled) {
  /** A machine that waits for nobody. */
  public Machine(Author id, long session, String name, Optional<HealthReport> report) {
    this(id, session, name, report, Optional.empty());
  }

  /** Whether it was never reachable. */
  public boolean isUnknown() {
    return session == 0;
  }

  /** Whether it was shut down properly. */
  public boolean hasLeft() {
    return report.filter(last -> last.state() == HealthState.OFFLINE).isPresent();
  }

  static Machine of(PeerView view) {
    return view.peer()
        .map(peer -> new Machine(peer.author(), peer.session(), view.label(), peer.report()))
        .orElseGet(() -> new Machine(idOf(view), 0, view.label(), Optional.empty()));
  }

  Machine with(Optional<StalledTask> newest) {
    return new Machine(id, session, name, report, newest);
  }

  /** Returns the {@link #id} of a machine. */
  public static Author idOf(PeerView view) {
    return view.author()
        .orElseGet(
            () -> {
              byte[] name = view.label().getBytes(StandardCharsets.UTF_8);
              byte[] digest = SwarmHash.sha256().digest(name);
              return new Author(Bytes.copyOf(digest, 0, Author.BYTES));
            });
  }
}
