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
import java.util.stream.Stream;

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
  private final Qos0Deliveries deliveries;
  private final Devices devices;
  private final Supplier<BrokerInternals> internals;
  private final RetainedMessageStore retained;
  private final BiConsumer<String, MissedMessages> misses;

  /**
   * @param misses receives the ID of a client of the agent, and a message that it has missed
   */
  ToolMessagePacer(
      AgentBacklogs backlogs,
      ExpectedSubscribers expected,
      Qos0Deliveries deliveries,
      Devices devices,
      Supplier<BrokerInternals> internals,
      RetainedMessageStore retained,
      BiConsumer<String, MissedMessages> misses) {
    this.backlogs = backlogs;
    this.expected = expected;
    this.deliveries = deliveries;
    this.devices = devices;
    this.internals = internals;
    this.retained = retained;
    this.misses = misses;
  }

  void pace(String sender, PublishPacket message, PublishAuthorizerOutput output) {
    BooleanSupplier mayPass = () -> tryPass(sender, message);
    if (message.getRetain() && message.getQos() == Qos.AT_MOST_ONCE) {
      // No acknowledgement shows how far the store is, but it answers a read after earlier writes.
      Async<?> held = output.async(TIMEOUT);
      var _ =
          retained
              .getRetainedMessage(message.getTopic())
              .whenComplete((earlier, error) -> resumeWhen(mayPass, held));
    } else if (!mayPass.getAsBoolean()) {
      resumeWhen(mayPass, output.async(TIMEOUT));
    }
  }

  private boolean tryPass(String sender, PublishPacket message) {
    BrokerInternals broker = internals.get();
    long now = LinkThread.monoMillis();
    boolean starting = !devices.isStopping() && expected.areMissing(now);
    List<String> subscribers = broker.agentSubscribers(message.getTopic());
    if (!subscribers.isEmpty()) {
      devices.onMessage(sender, now);
    }

    // No subscriber may begin to leave between the check and the count.
    synchronized (deliveries) {
      return !starting && tryQueue(message, subscribers, now);
    }
  }

  private boolean tryQueue(PublishPacket message, List<String> subscribers, long now) {
    List<String> absent =
        subscribers.stream()
            .filter(id -> deliveries.isLeaving(id) || internals.get().loggedIn(id).isEmpty())
            .toList();
    List<String> present = subscribers.stream().filter(id -> !absent.contains(id)).toList();
    List<String> awaited = absent.stream().filter(id -> expected.isAwaited(id, now)).toList();
    int bytes = AccessAuthorizer.payloadBytes(message);
    if (message.getQos() != Qos.AT_MOST_ONCE) {
      return backlogs.tryAdd(
          Stream.concat(present.stream(), awaited.stream()).toList(), bytes, now);
    }
    // HiveMQ queues nothing at QoS 0 for a session whose client is away, and does not report that.
    if ((!devices.isStopping() && !awaited.isEmpty()) || !backlogs.tryAdd(present, bytes, now)) {
      return false;
    }
    present.forEach(deliveries::onQueued);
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
