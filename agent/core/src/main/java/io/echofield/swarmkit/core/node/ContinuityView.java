package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import java.util.Optional;

/**
 * The continuity status of this node's log, for display to operators.
 *
 * @param shown the break to show at present; empty if there is none
 * @param epoch the current log epoch, as an unsigned 32-bit number
 * @param fault why the continuity record could not be written; empty if it could
 */
public record ContinuityView(Optional<ContinuityBreak> shown, long epoch, String fault) {
  /** Whether another process uses this node's key now. */
  public boolean elsewhere() {
    return shown.filter(b -> b.kind() == ContinuityBreak.Kind.ELSEWHERE).isPresent();
  }
}
