package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.driver.NodeDriver;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Queries and commands the node with a timeout, so that a hung disk does not hold up the alerts.
 * One thread.
 */
final class TimedNode {
  private static final long ANSWER_SECONDS_MAX = 10;

  private final NodeDriver driver;

  /** Commands without a result yet: a slow disk must not write them twice. */
  private final Map<Command, Future<Reply.Result>> writing = new HashMap<>();

  TimedNode(NodeDriver driver) {
    this.driver = driver;
  }

  <T> T ask(Function<SwarmNode, T> question)
      throws InterruptedException, ExecutionException, TimeoutException {
    return driver.query(question).get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
  }

  /** Repeats a query that reads a part of the ledger each time. */
  <T> T askUntilReady(Function<SwarmNode, Optional<T>> question)
      throws InterruptedException, ExecutionException, TimeoutException {
    Optional<T> answer = Optional.empty();
    while (answer.isEmpty()) {
      answer = ask(question);
    }
    return answer.get();
  }

  /** Writes into the ledger; returns whether that was possible. */
  boolean write(Command command) throws InterruptedException, ExecutionException, TimeoutException {
    Future<Reply.Result> answer = writing.computeIfAbsent(command, driver::command);
    try {
      return answer.get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS) instanceof Reply.Accepted;
    } finally {
      if (answer.isDone()) {
        writing.remove(command);
      }
    }
  }
}
