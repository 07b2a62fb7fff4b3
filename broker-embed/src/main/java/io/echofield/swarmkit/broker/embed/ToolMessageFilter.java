package io.echofield.swarmkit.broker.embed;

import com.hivemq.extension.sdk.api.interceptor.publish.PublishInboundInterceptor;
import com.hivemq.extension.sdk.api.interceptor.publish.parameter.PublishInboundInput;
import com.hivemq.extension.sdk.api.interceptor.publish.parameter.PublishInboundOutput;
import com.hivemq.extension.sdk.api.packets.general.MqttVersion;
import com.hivemq.extension.sdk.api.packets.publish.AckReasonCode;
import com.hivemq.extension.sdk.api.packets.publish.ModifiableConnectPacket;
import com.hivemq.extension.sdk.api.packets.publish.PublishPacket;
import io.echofield.swarmkit.broker.embed.DroppedTopic.Cause;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Drops the messages and wills that a tool may not send, before {@link AccessAuthorizer} would
 * disconnect it. Firmware repeats them at each connection, and would never deliver anything else.
 * Thread-safe.
 */
final class ToolMessageFilter implements PublishInboundInterceptor {
  private final AccessPolicy policy;
  private final DeliveryWindow window;
  private final LargeRetainedMessages retained;
  private final DropLog log;

  ToolMessageFilter(
      AccessPolicy policy, DeliveryWindow window, LargeRetainedMessages retained, DropLog log) {
    this.policy = policy;
    this.window = window;
    this.retained = retained;
    this.log = log;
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

  @Override
  public void onInboundPublish(PublishInboundInput input, PublishInboundOutput output) {
    Optional<Account> tool =
        AccessAuthenticator.accountOf(input.getConnectionInformation()).filter(policy::isValid);
    if (tool.isEmpty()) {
      return; // The authorizer disconnects a removed account.
    }
    PublishPacket packet = input.getPublishPacket();
    String topic = packet.getTopic();
    BiConsumer<Cause, AckReasonCode> drop =
        (cause, code) -> {
          // HiveMQ disconnects older clients for any other code than success.
          boolean hasCodes = input.getConnectionInformation().getMqttVersion() == MqttVersion.V_5;
          output.preventPublishDelivery(hasCodes ? code : AckReasonCode.SUCCESS);
          log.report(tool.get(), cause, topic);
        };
    int bytes = AccessAuthorizer.payloadBytes(packet);
    if (!policy.mayPublish(tool.get(), topic)) {
      drop.accept(Cause.DENIED, AckReasonCode.NOT_AUTHORIZED);
    } else if (isTooLong(topic)) {
      drop.accept(Cause.LONG_TOPIC, AckReasonCode.TOPIC_NAME_INVALID);
    } else if (bytes > BrokerLimits.SMALL_BYTES_MAX
        && window.queuedBytes() > BrokerLimits.QUEUED_BYTES_MAX) {
      drop.accept(Cause.QUEUES_FULL, AckReasonCode.QUOTA_EXCEEDED);
    } else if (packet.getRetain() && !retained.tryReplace(topic, bytes)) {
      output.getPublishPacket().setRetain(false);
      log.report(tool.get(), Cause.NOT_RETAINED, topic);
    }
  }

  private static boolean isTooLong(String topic) {
    return topic.length() > BrokerLimits.TOPIC_CHARACTERS_MAX;
  }
}
