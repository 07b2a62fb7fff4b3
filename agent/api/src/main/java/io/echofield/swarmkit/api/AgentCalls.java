package io.echofield.swarmkit.api;

import java.util.Map;

/**
 * The calls of an agent: a name and some arguments in, one JSON document out.
 *
 * <p>Implemented by a running agent over loopback HTTP, and by a store opened in this process.
 */
public interface AgentCalls extends AutoCloseable {
  /** Returns the answer. An error of the agent is an answer too, never an exception. */
  ApiAnswer call(String name, Map<String, Object> arguments);

  @Override
  void close();
}
