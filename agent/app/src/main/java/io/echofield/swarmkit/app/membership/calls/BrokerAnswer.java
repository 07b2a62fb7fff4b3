package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.links.BrokerHost;
import io.echofield.swarmkit.app.links.OwnAddresses;
import io.echofield.swarmkit.app.membership.answers.BrokerStart;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.broker.BrokerException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Describes the embedded broker in API responses. */
public final class BrokerAnswer {
  private static final long START_TIMEOUT_MILLIS = 30_000;

  private BrokerAnswer() {}

  /**
   * Adds the broker's address or error to an answer. Waits until the broker listens, so that the
   * next command can invite a machine.
   */
  static BrokerStart awaitStart(AgentNode node) {
    if (node.broker().isEmpty()) {
      return BrokerStart.NONE;
    }
    try {
      node.broker().get().firstStart().get(START_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
      BrokerStart.Endpoint endpoint =
          new BrokerStart.Endpoint(
              OwnAddresses.all().stream().findFirst().orElse("127.0.0.1"),
              node.settings().broker().tls().map(HostPort::port));
      return new BrokerStart(Optional.of(endpoint), Optional.empty());
    } catch (ExecutionException | CompletionException e) {
      return BrokerStart.failed(describeFailure(e.getCause()));
    } catch (TimeoutException e) {
      return BrokerStart.failed("the broker is still starting; see: echofield status");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return BrokerStart.NONE;
    }
  }

  /** Returns why other machines cannot use the broker now, if there is a reason. Does not wait. */
  public static Optional<String> problem(BrokerHost broker) {
    return broker
        .problem()
        .filter(problem -> problem.code() != ProblemCode.BROKER_MISSING)
        .map(MessageCatalog::of)
        // If the broker package is missing, this message also suggests other kinds of link.
        .or(() -> broker.failure().map(BrokerAnswer::describeFailure));
  }

  private static String describeFailure(Throwable failure) {
    if (!(failure instanceof BrokerException broker)) {
      return String.valueOf(failure);
    }
    return switch (broker.reason()) {
      case NOT_INSTALLED ->
          broker.getMessage()
              + "; install the package echofield-broker and start the agent again, or link"
              + " the machines through a shared folder or another broker";
      case PORT_IN_USE -> broker.getMessage() + "; the agent tries again until it is free";
      case FOLDER_NOT_WRITABLE, FAILED -> broker.getMessage();
    };
  }
}
