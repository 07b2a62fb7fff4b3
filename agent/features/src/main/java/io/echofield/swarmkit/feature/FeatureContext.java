package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.node.AgentApi;
import io.echofield.swarmkit.api.record.Records;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.setting.Setting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** What a feature gets of its node. Any thread. */
public interface FeatureContext {
  /** Work on a timer. */
  interface Work {
    void run() throws Exception;
  }

  NodeId name();

  /** Returns the first level of the swarm's topics. */
  String topicRoot();

  /** Returns the swarm's name for people; empty if the swarm is open. */
  Optional<String> swarmTitle();

  SwarmId swarmId();

  /** Returns what signs with the node's key. */
  Signer signer();

  /** Returns the data folder. A feature names its own files in it. */
  Path dataDir();

  /** Returns false if a command has opened the store of a stopped node: nothing runs then. */
  boolean isLive();

  /** Returns the value of a setting that a {@link FeatureModule} declares. */
  <T> T setting(Setting<T> setting);

  /** Returns {@code health.interval}, which shared settings can change. */
  long healthIntervalMillis();

  /** Returns {@code sync.max_age}. */
  long maxAgeMillis();

  /** Returns the way to the core, for queries and commands. Not in a hook's constructor. */
  NodeDriver driver();

  /** Returns a client that asks the node and waits for its answers. */
  default NodeClient client() {
    return new NodeClient(driver());
  }

  /** Returns the replicated records, of the types in {@link Feature#records}. */
  default Records records() {
    return new Records(client());
  }

  /** Returns the core's calls, such as {@code overview}. Not in a hook's constructor. */
  AgentApi api();

  /**
   * Repeats work on a thread with this name until the node stops; does nothing unless the node
   * runs. An exception is logged, and the next run takes place all the same.
   *
   * @param pause from the end of one run to the start of the next
   */
  void every(String name, Duration firstDelay, Duration pause, Work work);
}
