package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.BrokerFactory;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.core.id.NodeId;
import java.util.Optional;

/**
 * The agent as seen by API call handlers: its settings, its current node, and methods to restart
 * that node.
 */
public interface NodeHost {
  /** A change to the data folder that is applied while the node is stopped. */
  interface Change<T> {
    T apply() throws AgentException;
  }

  /**
   * Stops the node, changes its folder, and starts the node again from it. The agent's API stays
   * up.
   *
   * @param from the node that the change was prepared for
   * @throws AgentException if the node has been replaced in the meantime, or if the change fails.
   *     After a failed change the node is restarted; if that fails too, the agent stops.
   */
  <T> T change(AgentNode from, Change<T> change) throws AgentException;

  /** Returns the source for reloading the settings; empty if an embedding program built them. */
  Optional<SettingsSource> settingsSource();

  /**
   * Restarts the node with other settings, as {@link #change} does.
   *
   * @throws AgentException if the node cannot start with the new settings; it then runs with the
   *     old ones
   */
  void restartWith(AgentNode from, SettingsResult.Loaded next) throws AgentException;

  /** Runs steps while API calls are blocked, so that no call changes a task in between. */
  <T> T withoutCalls(Change<T> steps) throws AgentException;

  /** Returns the node's name; in a closed swarm, its member name. */
  NodeId name();

  /** Returns the current node. */
  AgentNode node();

  /** Whether the node is running with its links; false if a command has only opened its store. */
  boolean isLive();

  /** Returns the broker factory; empty if this program cannot run a broker. */
  Optional<BrokerFactory> brokers();

  /** Returns the configuration, without the settings that commands keep in the data folder. */
  Settings configured();

  /** Returns the loaded settings with their origins; empty if an embedding program built them. */
  Optional<SettingsResult.Loaded> loaded();

  /** Whether this user runs several agents, so that commands must select one. */
  boolean isOneOfSeveral();

  boolean isClosed();
}
