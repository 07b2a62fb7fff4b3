package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.task.EntryRow;
import io.echofield.swarmkit.link.SetAside;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code outbox.show}.
 *
 * @param complete false if more entries may be pending than were counted
 * @param entries the oldest pending entries
 */
public record OutboxDetails(
    String link,
    long pending,
    long bytes,
    boolean complete,
    Optional<String> reason,
    List<LaggingPeer> peers,
    List<Pending> entries,
    List<SetAside> setAside) {
  /** A peer, and how many entries it has not confirmed. */
  public record LaggingPeer(String node, long notShown) {}

  /** A pending entry. */
  public record Pending(EntryRow entry, int bytes, Optional<String> task) {}
}
