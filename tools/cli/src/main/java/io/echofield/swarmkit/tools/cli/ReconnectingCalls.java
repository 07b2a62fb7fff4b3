package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.RunningAgent;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Follows an agent across its restarts, after which it has a new token and perhaps another port.
 * Does not wait for it; {@link RestartWait} does. Thread-safe.
 */
final class ReconnectingCalls implements AgentCalls {
  private final Supplier<Optional<RunningAgent>> finder;
  private final Function<RunningAgent, AgentCalls> connector;
  private volatile Connection connection;

  private record Connection(RunningAgent agent, AgentCalls calls) {}

  /**
   * Connects to an agent.
   *
   * @param finder returns the agent that now runs on the same data folder
   */
  ReconnectingCalls(
      RunningAgent first,
      Supplier<Optional<RunningAgent>> finder,
      Function<RunningAgent, AgentCalls> connector) {
    this.finder = finder;
    this.connector = connector;
    this.connection = new Connection(first, connector.apply(first));
  }

  @Override
  public ApiAnswer call(String name, Map<String, Object> arguments) {
    Connection used = connection;
    ApiAnswer answer = used.calls().call(name, arguments);
    boolean isDenied = answer.exit() == Exit.DENIED;
    if (!answer.isError() || !(isDenied || answer.exit() == Exit.UNAVAILABLE)) {
      return answer;
    }
    Optional<RunningAgent> running = finder.get();
    if (running.isEmpty()) {
      // An agent that starts rejects the former token before it can be found.
      return isDenied
          ? ApiAnswer.error(Exit.UNAVAILABLE, used.agent().node() + " has stopped", "try again")
          : answer;
    } else if (running.get().started().equals(used.agent().started())) {
      return answer;
    }
    connection = new Connection(running.get(), connector.apply(running.get()));
    used.calls().close();
    return answer.isUnanswered() ? answer : call(name, arguments);
  }

  @Override
  public void close() {
    connection.calls().close();
  }
}
