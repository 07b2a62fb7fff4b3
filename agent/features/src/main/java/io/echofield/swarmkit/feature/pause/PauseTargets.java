package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.check.host.NamedCheck;
import java.io.IOException;
import java.util.List;

/** Port: what can be paused besides the node itself. Any thread but the node's. */
public interface PauseTargets {
  /** Returns the checks that the configuration and shared settings name now. */
  List<NamedCheck> checks();

  /**
   * Pauses or resumes all members by an entry in the roster.
   *
   * @throws CallRefusal if this node does not hold the authority key
   */
  void pauseSwarm(boolean paused) throws IOException;
}
