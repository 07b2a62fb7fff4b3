package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import java.util.Optional;

/**
 * The continuity status of this node's log, for display to operators.
 *
 * @param currentBreak the break to show at present; empty if there is none
 * @param hadBreak whether there ever was a break, even one that is no longer shown
 * @param epoch the current log epoch, as an unsigned 32-bit number
 * @param writeError why the continuity record could not be written; empty if it could
 */
public record ContinuityView(
    Optional<ContinuityBreak> currentBreak, boolean hadBreak, long epoch, String writeError) {
  /** Whether another process uses this node's key now. */
  public boolean hasDuplicate() {
    return currentBreak.filter(b -> b.kind() == ContinuityBreak.Kind.ELSEWHERE).isPresent();
  }
}
