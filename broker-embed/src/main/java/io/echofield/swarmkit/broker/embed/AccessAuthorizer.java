package io.echofield.swarmkit.broker.embed;

import com.hivemq.extension.sdk.api.auth.PublishAuthorizer;
import com.hivemq.extension.sdk.api.auth.SubscriptionAuthorizer;
import com.hivemq.extension.sdk.api.auth.parameter.PublishAuthorizerInput;
import com.hivemq.extension.sdk.api.auth.parameter.PublishAuthorizerOutput;
import com.hivemq.extension.sdk.api.auth.parameter.SubscriptionAuthorizerInput;
import com.hivemq.extension.sdk.api.auth.parameter.SubscriptionAuthorizerOutput;
import com.hivemq.extension.sdk.api.packets.connect.WillPublishPacket;
import com.hivemq.extension.sdk.api.packets.publish.AckReasonCode;
import com.hivemq.extension.sdk.api.packets.publish.PublishPacket;
import com.hivemq.extension.sdk.api.packets.subscribe.SubackReasonCode;
import io.echofield.swarmkit.core.id.Bytes;
import java.nio.ByteBuffer;

/** Checks each publish, will and subscription of an admitted client with {@link AccessPolicy}. */
final class AccessAuthorizer implements PublishAuthorizer, SubscriptionAuthorizer {
  private final AccessPolicy policy;
  private final ToolMessagePacer pacer;

  AccessAuthorizer(AccessPolicy policy, ToolMessagePacer pacer) {
    this.pacer = pacer;
    this.policy = policy;
  }

  @Override
  public void authorizePublish(PublishAuthorizerInput input, PublishAuthorizerOutput output) {
    PublishPacket publish = input.getPublishPacket();
    String topic = publish.getTopic();
    boolean allowed =
        AccessAuthenticator.accountOf(input.getConnectionInformation())
            .map(account ->
                policy.mayPublish(account, topic)
                    || policy.mayRelayHealth(account, topic, payload(publish)))
            .orElse(false);
    if (allowed) {
      output.authorizeSuccessfully();
      String clientId = input.getClientInformation().getClientId();
      // A will is authorised at the login, and may never be sent.
      if (ClientIds.isTool(clientId) && !(publish instanceof WillPublishPacket)) {
        pacer.pace(clientId, publish, output);
      }
    } else {
      output.failAuthorization(AckReasonCode.NOT_AUTHORIZED, "not your topic");
    }
  }

  static int payloadBytes(PublishPacket publish) {
    return publish.getPayload().map(ByteBuffer::remaining).orElse(0);
  }

  private static Bytes payload(PublishPacket publish) {
    return publish.getPayload().map(AccessAuthenticator::toBytes).orElse(Bytes.EMPTY);
  }

  @Override
  public void authorizeSubscribe(
      SubscriptionAuthorizerInput input, SubscriptionAuthorizerOutput output) {
    String filter = input.getSubscription().getTopicFilter();
    boolean allowed =
        AccessAuthenticator.accountOf(input.getConnectionInformation())
            .map(account -> policy.maySubscribe(account, filter))
            .orElse(false);
    if (allowed) {
      output.authorizeSuccessfully();
    } else {
      output.failAuthorization(
          SubackReasonCode.NOT_AUTHORIZED, "not authorised to subscribe to this topic");
    }
  }
}
