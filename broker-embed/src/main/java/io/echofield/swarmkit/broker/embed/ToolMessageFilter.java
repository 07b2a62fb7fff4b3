package io.echofield.swarmkit.broker.embed;

import com.hivemq.extension.sdk.api.interceptor.publish.parameter.PublishInboundInput;
import com.hivemq.extension.sdk.api.interceptor.publish.parameter.PublishInboundOutput;
import com.hivemq.extension.sdk.api.packets.general.MqttVersion;
import com.hivemq.extension.sdk.api.packets.general.Qos;
import com.hivemq.extension.sdk.api.packets.publish.AckReasonCode;
import com.hivemq.extension.sdk.api.packets.publish.ModifiableConnectPacket;
import com.hivemq.extension.sdk.api.packets.publish.PublishPacket;
import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.broker.embed.DroppedTopic.Cause;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Drops the messages and wills that a tool may not send, before {@link AccessAuthorizer} would
 * disconnect it. Firmware repeats them at each connection, and would never deliver anything else.
 * Thread-safe.
 */
final class ToolMessageFilter {

  private final AccessPolicy policy;
  private final Supplier<BrokerInternals> internals;
  private final LargeRetainedMessages retained;
  private final DropLog log;
  private final BiConsumer<String, MissedMessages> misses;

  /**
   * @param misses receives the ID of a client of the agent, and a message that it has missed
   */
  ToolMessageFilter(
      AccessPolicy policy,
      Supplier<BrokerInternals> internals,
      LargeRetainedMessages retained,
      DropLog log,
      BiConsumer<String, MissedMessages> misses) {
    this.policy = policy;
    this.internals = internals;
    this.retained = retained;
    this.log = log;
    this.misses = misses;
  }

  /** Removes a denied will. One on the swarm's topics stays, so that the login is refused. */
  void filterWill(ModifiableConnectPacket connect) {
    Optional<String> will = connect.getWillPublish().map(PublishPacket::getTopic);
    if (will.isEmpty() || policy.isSwarmTopic(will.get())) {
      return;
    }
    Bytes password = connect.getPassword().map(AccessAuthenticator::toBytes).orElse(Bytes.EMPTY);
    Optional<Account> tool =
        connect.getUserName().flatMap(name -> policy.authenticateTool(name, password));
    if (tool.isPresent() && (isTooLong(will.get()) || !policy.mayPublish(tool.get(), will.get()))) {
      connect.setWillPublish(null);
      log.report(tool.get(), Cause.DENIED_WILL, will.get());
    }
  }

  /** Drops a message if necessary. The payload of one that is {@code tooLarge} was skipped. */
  void filter(PublishInboundInput input, PublishInboundOutput output, boolean tooLarge) {
    Optional<Account> tool =
        AccessAuthenticator.accountOf(input.getConnectionInformation()).filter(policy::isValid);
    if (tool.isEmpty()) {
      return; // The authorizer disconnects a removed account.
    }
    PublishPacket packet = output.getPublishPacket();
    String topic = packet.getTopic();
    BiConsumer<Cause, AckReasonCode> drop =
        (cause, code) -> {
          // HiveMQ disconnects older clients for any other code than success.
          boolean hasCodes = input.getConnectionInformation().getMqttVersion() == MqttVersion.V_5;
          output.preventPublishDelivery(hasCodes ? code : AckReasonCode.SUCCESS);
          log.report(tool.get(), cause, topic);
        };
    int bytes = AccessAuthorizer.payloadBytes(packet);
    boolean large = bytes > BrokerLimits.PACKET_BYTES_MAX;
    if (!policy.mayPublish(tool.get(), topic)) {
      drop.accept(Cause.DENIED, AckReasonCode.NOT_AUTHORIZED);
    } else if (tooLarge) {
      drop.accept(Cause.TOO_LARGE, AckReasonCode.QUOTA_EXCEEDED);
      count(new MissedMessages(0, 1, topic));
    } else if (isTooLong(topic)) {
      drop.accept(Cause.LONG_TOPIC, AckReasonCode.TOPIC_NAME_INVALID);
      count(new MissedMessages(1, 0, topic));
    } else if (large && internals.get().queuedLargeBytes() > BrokerLimits.QUEUED_BYTES_MAX) {
      drop.accept(Cause.QUEUES_FULL, AckReasonCode.QUOTA_EXCEEDED);
      count(new MissedMessages(0, 1, topic));
    } else if ((large || packet.getQos() == Qos.AT_MOST_ONCE)
        && !internals.get().heap().makeRoom()) {
      // Other messages need little room, because each tool waits for its acknowledgements.
      drop.accept(Cause.HEAP_FULL, AckReasonCode.QUOTA_EXCEEDED);
      count(new MissedMessages(large ? 0 : 1, large ? 1 : 0, topic));
    } else if (packet.getRetain() && !retained.tryReplace(topic, bytes)) {
      output.getPublishPacket().setRetain(false);
      log.report(tool.get(), Cause.NOT_RETAINED, topic);
    }
  }

  private void count(MissedMessages missed) {
    internals.get().agentSubscribers(missed.topic()).forEach(id -> misses.accept(id, missed));
  }

  private static boolean isTooLong(String topic) {
    return topic.length() > BrokerLimits.TOPIC_CHARACTERS_MAX;
  }
}
