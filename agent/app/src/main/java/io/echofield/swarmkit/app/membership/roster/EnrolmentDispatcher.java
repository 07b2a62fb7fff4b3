package io.echofield.swarmkit.app.membership.roster;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.driver.Enrolment;
import io.echofield.swarmkit.wire.EnrolMessage;
import io.echofield.swarmkit.wire.EnrolWire;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Parses each enrolment message once and passes it to the handler of its kind. Messages without a
 * handler are dropped, such as answers to machines that join. Thread-safe; handlers must not block
 * for long.
 */
public final class EnrolmentDispatcher implements Enrolment {
  private volatile BiConsumer<LinkName, EnrolMessage.JoinRequest> joinHandler =
      (link, request) -> {};
  private volatile BiConsumer<LinkName, EnrolMessage> keyHandler = (link, message) -> {};
  private final List<BooleanSupplier> awaitConditions = new CopyOnWriteArrayList<>();

  /**
   * Adds a condition under which this node expects an enrolment message. It may be evaluated on any
   * thread.
   */
  public void awaitWhile(BooleanSupplier condition) {
    awaitConditions.add(condition);
  }

  @Override
  public boolean isAwaitingMessage() {
    return awaitConditions.stream().anyMatch(BooleanSupplier::getAsBoolean);
  }

  /** Sets the handler for machines that join. */
  public void handleJoins(BiConsumer<LinkName, EnrolMessage.JoinRequest> handler) {
    joinHandler = handler;
  }

  /** Sets the handler for members that missed a change of the key. */
  public void handleKeys(BiConsumer<LinkName, EnrolMessage> handler) {
    keyHandler = handler;
  }

  @Override
  public void onMessage(LinkName link, Bytes message) {
    if (!(EnrolWire.decode(message) instanceof Decoded.Accepted<EnrolMessage> accepted)) {
      // Invalid messages are dropped silently: anyone can send them, and an operator cannot prevent
      // it.
      return;
    }
    EnrolMessage decoded = accepted.value();
    switch (decoded) {
      case EnrolMessage.JoinRequest request -> joinHandler.accept(link, request);
      case EnrolMessage.KeyRequest _, EnrolMessage.KeyAnswer _ -> keyHandler.accept(link, decoded);
      case EnrolMessage.JoinAnswer _ -> {}
    }
  }
}
