package io.echofield.swarmkit.broker.embed;

import com.hivemq.extension.sdk.api.async.Async;
import com.hivemq.extension.sdk.api.auth.parameter.PublishAuthorizerOutput;
import com.hivemq.extension.sdk.api.packets.general.Qos;
import com.hivemq.extension.sdk.api.packets.publish.PublishPacket;
import com.hivemq.extension.sdk.api.services.publish.RetainedMessageStore;
import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.link.LinkThread;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Holds back a tool's authorised message while the agent or the store is behind. Its later messages
 * wait behind it, until {@link PublishBackpressure} stops reading. Thread-safe.
 *
 * <p>An interceptor cannot do this: it would also hold back the authorisation of earlier messages.
 */
final class ToolMessagePacer {
  /** HiveMQ demands a timeout. No wait comes near it. */
  private static final Duration TIMEOUT = Duration.ofHours(1);

  private static final Executor RETRY =
      CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS, Runnable::run);

  private final AgentBacklogs backlogs;
  private final ExpectedSubscribers expected;
  private final Supplier<BrokerInternals> internals;
  private final RetainedMessageStore retained;
  private final BiConsumer<String, MissedMessages> misses;

  /**
   * @param misses receives the ID of a client of the agent, and a message that it has missed
   */
  ToolMessagePacer(
      AgentBacklogs backlogs,
      ExpectedSubscribers expected,
      Supplier<BrokerInternals> internals,
      RetainedMessageStore retained,
      BiConsumer<String, MissedMessages> misses) {
    this.backlogs = backlogs;
    this.expected = expected;
    this.internals = internals;
    this.retained = retained;
    this.misses = misses;
  }

  void pace(PublishPacket message, PublishAuthorizerOutput output) {
    BooleanSupplier mayPass = () -> tryPass(message);
    if (message.getRetain() && message.getQos() == Qos.AT_MOST_ONCE) {
      // No acknowledgement shows how far the store is, but it answers a read after earlier writes.
      Async<?> held = output.async(TIMEOUT);
      var unused =
          retained
              .getRetainedMessage(message.getTopic())
              .whenComplete((earlier, error) -> resumeWhen(mayPass, held));
    } else if (!mayPass.getAsBoolean()) {
      resumeWhen(mayPass, output.async(TIMEOUT));
    }
  }

  private boolean tryPass(PublishPacket message) {
    BrokerInternals broker = internals.get();
    long now = LinkThread.monoMillis();
    if (expected.areMissing(now)) {
      return false;
    }
    List<String> subscribers = broker.agentSubscribers(message.getTopic());
    // HiveMQ queues nothing at QoS 0 for a session whose client is away, and does not report that.
    List<String> absent =
        message.getQos() == Qos.AT_MOST_ONCE
            ? subscribers.stream().filter(id -> broker.loggedIn(id).isEmpty()).toList()
            : List.of();
    if (absent.stream().anyMatch(id -> expected.isAwaited(id, now))
        || !backlogs.tryAdd(subscribers, AccessAuthorizer.payloadBytes(message), now)) {
      return false;
    }
    absent.forEach(id -> misses.accept(id, new MissedMessages(1, 0, message.getTopic())));
    return true;
  }

  private static void resumeWhen(BooleanSupplier condition, Async<?> held) {
    if (condition.getAsBoolean()) {
      held.resume();
    } else {
      RETRY.execute(() -> resumeWhen(condition, held));
    }
  }
}
