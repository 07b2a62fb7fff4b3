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

  /** For commands that poll: an open store would keep a stopped agent from starting. */
  public static final AgentRequirement RUNNING =
      new AgentRequirement(Duration.ofSeconds(10), false, true);

  /** For calls that sign an entry for each of up to thousands of machines. */
  public static final AgentRequirement MANY_MACHINES =
      new AgentRequirement(Duration.ofSeconds(60), false);

  /** For calls after which the agent closes its node and broker, and may open them again. */
  public static final AgentRequirement RESTART =
      new AgentRequirement(Duration.ofSeconds(45), false);

  /** Creates a requirement that accepts a running or a stopped node. */
  public AgentRequirement(Duration timeout, boolean mayCreateNode) {
    this(timeout, mayCreateNode, false);
  }
}
