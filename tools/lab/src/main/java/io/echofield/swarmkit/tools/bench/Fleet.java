package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.tools.field.Wait;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/** A group of local agents that exchange membership information. Not thread-safe. */
interface Fleet extends AutoCloseable {
  /** Timeout for an agent to discover all members. */
  long DISCOVERY_MILLIS_MAX = 120_000;

  /** Starts a stopped agent. */
  void start(String name) throws IOException, InterruptedException;

  /** Kills an agent with SIGKILL, even a silenced one. */
  void kill(String name) throws IOException;

  /** Blocks all traffic from and to an agent, without closing connections. */
  void silence(String name) throws IOException, InterruptedException;

  /** Stops an agent and deletes its knowledge of others. */
  void reset(String name) throws IOException;

  /** Whether an agent shows all these members as alive. */
  boolean showsAlive(String name, Collection<String> members) throws IOException;

  /** Starts the agents in order, and waits until every agent sees all the others. */
  default void startAll(List<String> names) throws IOException, InterruptedException {
    for (String name : names) {
      start(name);
    }
    awaitAll(names);
  }

  /** Waits until each of these agents shows all of them as alive. */
  default void awaitAll(List<String> names) throws IOException, InterruptedException {
    for (String name : names) {
      Wait.until(name + " knows all members", DISCOVERY_MILLIS_MAX, () -> showsAlive(name, names));
    }
  }

  @Override
  void close();
}
