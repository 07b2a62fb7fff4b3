package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.check.host.NamedCheck;
import java.io.IOException;
import java.util.List;

/**
 * Gives the pause feature access to the node's checks and to the swarm-wide pause. Must not be
 * called on the driver thread.
 */
public interface PauseTargets {
  /** Returns the checks currently defined by the configuration and shared settings. */
  List<NamedCheck> checks();

  /**
   * Pauses or resumes all members by an entry in the roster.
   *
   * @throws CallRefusal if this node does not hold the authority key
   */
  void pauseSwarm(boolean paused) throws IOException;
}
