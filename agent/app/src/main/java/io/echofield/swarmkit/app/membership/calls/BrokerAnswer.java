package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.links.BrokerHost;
import io.echofield.swarmkit.app.links.OwnAddresses;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.broker.BrokerException;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Adds the state of the node's own broker to answers. */
final class BrokerAnswer {
  private static final long BROKER_MILLIS_MAX = 30_000;

  private BrokerAnswer() {}

  /** Waits until the broker listens, so that the next command can invite a machine to it. */
  static void add(Map<String, Object> document, AgentNode node) {
    if (node.broker().isEmpty()) {
      return;
    }
    try {
      node.broker().get().firstStart().get(BROKER_MILLIS_MAX, TimeUnit.MILLISECONDS);
      Row broker =
          new Row().with("address", OwnAddresses.all().stream().findFirst().orElse("127.0.0.1"));
      document.put(
          "broker", broker.with("port", node.settings().broker().tls().map(HostPort::port)));
    } catch (ExecutionException | CompletionException e) {
      document.put("broker_problem", reason(e.getCause()));
    } catch (TimeoutException e) {
      document.put("broker_problem", "the broker is still starting; see: echofield status");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Adds why other machines cannot use the broker now, if there is a reason. Does not wait. */
  static void addProblem(Map<String, Object> document, BrokerHost broker) {
    broker
        .problem()
        .filter(problem -> problem.code() != ProblemCode.BROKER_MISSING)
        .map(MessageCatalog::of)
        // For a missing package, this also names the other places where machines can meet.
        .or(() -> broker.failure().map(BrokerAnswer::reason))
        .ifPresent(problem -> document.put("broker_problem", problem));
  }

  private static String reason(Throwable failure) {
    if (!(failure instanceof BrokerException broker)) {
      return String.valueOf(failure);
    }
    return switch (broker.reason()) {
      case NOT_INSTALLED ->
          broker.getMessage()
              + "; install the package echofield-broker and start the agent again, or let the"
              + " machines meet on a folder or another broker";
      case PORT_IN_USE -> broker.getMessage() + "; the agent tries again until it is free";
      case FOLDER_NOT_WRITABLE, FAILED -> broker.getMessage();
    };
  }
}
