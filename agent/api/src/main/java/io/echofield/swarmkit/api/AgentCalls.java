package io.echofield.swarmkit.api;

import java.util.Map;

/**
 * The API of an agent. Each call takes a name and arguments, and returns one JSON document.
 *
 * <p>Implemented by a running agent over loopback HTTP, and by a store opened in this process.
 */
public interface AgentCalls extends AutoCloseable {
  /** Makes a call and returns its answer. Errors of the agent are returned, never thrown. */
  ApiAnswer call(String name, Map<String, Object> arguments);

  @Override
  void close();
}
