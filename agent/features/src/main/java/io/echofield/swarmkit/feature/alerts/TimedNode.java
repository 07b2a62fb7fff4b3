package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.api.NodeAnswers;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.driver.NodeDriver;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * Queries and commands the node with a timeout, so that a hung disk does not hold up the alerts.
 * Fails as {@link NodeAnswers#await} does. Not thread-safe.
 */
final class TimedNode {
  private static final long ANSWER_MILLIS_MAX = 10_000;

  private final NodeDriver driver;

  /**
   * Commands that have no result yet. They are tracked so that a retry on a slow disk does not
   * write them twice.
   */
  private final Map<Command, Future<Reply.Result>> pendingWrites = new HashMap<>();

  TimedNode(NodeDriver driver) {
    this.driver = driver;
  }

  <T> T query(Function<SwarmNode, T> question) {
    return NodeAnswers.await(driver.query(question), ANSWER_MILLIS_MAX);
  }

  /** Repeats a query until it returns a result. Each run reads a part of the ledger. */
  <T> T queryUntilReady(Function<SwarmNode, Optional<T>> question) {
    Optional<T> answer = Optional.empty();
    while (answer.isEmpty()) {
      answer = query(question);
    }
    return answer.get();
  }

  /** Writes to the ledger and returns whether the write succeeded. */
  boolean write(Command command) {
    Future<Reply.Result> answer = pendingWrites.computeIfAbsent(command, driver::command);
    try {
      return NodeAnswers.await(answer, ANSWER_MILLIS_MAX) instanceof Reply.Accepted;
    } finally {
      if (answer.isDone()) {
        pendingWrites.remove(command);
      }
    }
  }
}
