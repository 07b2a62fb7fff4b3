package io.echofield.swarmkit.tools.cli;

import java.time.Duration;

/**
 * A command's timeout, and the state in which it needs its node.
 *
 * @param timeout longest wait for an answer if the user gives no {@code --timeout}
 * @param mayCreateNode whether the command may create a node, with its data folder
 * @param mustBeRunning whether the agent must be running; otherwise the command may open the files
 *     of a stopped node
 */
public record AgentRequirement(Duration timeout, boolean mayCreateNode, boolean mustBeRunning) {
  public static final AgentRequirement DEFAULT =
      new AgentRequirement(Duration.ofSeconds(10), false);

  /**
   * Requires a running agent. Polling commands use this, because opening the store would keep a
   * stopped agent from starting.
   */
  public static final AgentRequirement RUNNING =
      new AgentRequirement(Duration.ofSeconds(10), false, true);

  /** Allows a longer timeout, for calls that sign one entry per machine in a swarm of thousands. */
  public static final AgentRequirement MANY_MACHINES =
      new AgentRequirement(Duration.ofSeconds(60), false);

  /** Allows a longer timeout, for calls that stop or restart the node and its broker. */
  public static final AgentRequirement RESTART =
      new AgentRequirement(Duration.ofSeconds(45), false);

  /** Creates a requirement that accepts a running or a stopped node. */
  public AgentRequirement(Duration timeout, boolean mayCreateNode) {
    this(timeout, mayCreateNode, false);
  }
}
