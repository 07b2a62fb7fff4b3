package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.BrokerFactory;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.core.id.NodeId;
import java.util.Optional;

/** What calls need of an agent: its settings, the node that runs now, and a way to restart it. */
public interface NodeHost {
  /** A change to the data folder of a node that is stopped for it. */
  interface Change<T> {
    T make() throws AgentException;
  }

  /**
   * Stops the node, changes its folder, and starts the node again from it. The agent keeps
   * answering.
   *
   * @param from the node that the change was prepared for
   * @throws AgentException if another one runs by now, or as the change throws it; the node runs
   *     again then. If it cannot start again, the agent ends.
   */
  <T> T change(AgentNode from, Change<T> change) throws AgentException;

  /** Returns what reads options and files again; empty if a program made the settings. */
  Optional<SettingsSource> settingsSource();

  /**
   * Restarts the node with other settings, as {@link #change} does.
   *
   * @throws AgentException if it cannot start with them; it runs with the old ones then
   */
  void restartWith(AgentNode from, SettingsResult.Loaded next) throws AgentException;

  /** Lets calls wait until some steps are done, so that none of them changes a task in between. */
  <T> T withoutCalls(Change<T> steps) throws AgentException;

  /** The node's name: in a closed swarm the one by which its members know it. */
  NodeId name();

  /** The node that runs now. */
  AgentNode node();

  /** Whether links run; false for a store that was opened by a command. */
  boolean isLive();

  /** Whether this program can run a broker. */
  Optional<BrokerFactory> brokers();

  /** Returns the configuration, without the settings that commands keep in the data folder. */
  Settings configured();

  /** The settings that it was started with, and their origins; empty if a program made them. */
  Optional<SettingsResult.Loaded> loaded();

  /** Whether this user runs other agents too, so that a command must name the one it means. */
  boolean isOneOfSeveral();

  boolean isClosed();
}
