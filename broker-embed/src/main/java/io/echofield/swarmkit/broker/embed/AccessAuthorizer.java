package io.echofield.swarmkit.broker.embed;

import com.hivemq.extension.sdk.api.async.Async;
import com.hivemq.extension.sdk.api.auth.PublishAuthorizer;
import com.hivemq.extension.sdk.api.auth.SubscriptionAuthorizer;
import com.hivemq.extension.sdk.api.auth.parameter.PublishAuthorizerInput;
import com.hivemq.extension.sdk.api.auth.parameter.PublishAuthorizerOutput;
import com.hivemq.extension.sdk.api.auth.parameter.SubscriptionAuthorizerInput;
import com.hivemq.extension.sdk.api.auth.parameter.SubscriptionAuthorizerOutput;
import com.hivemq.extension.sdk.api.packets.disconnect.DisconnectReasonCode;
import com.hivemq.extension.sdk.api.packets.publish.AckReasonCode;
import com.hivemq.extension.sdk.api.packets.publish.PublishPacket;
import com.hivemq.extension.sdk.api.packets.subscribe.SubackReasonCode;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.LinkThread;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Checks each publish, will and subscription of an admitted client with {@link AccessPolicy}. */
final class AccessAuthorizer implements PublishAuthorizer, SubscriptionAuthorizer {
  private final AccessPolicy policy;
  private final LargeRetainedMessages retained;

  AccessAuthorizer(AccessPolicy policy, LargeRetainedMessages retained) {
    this.retained = retained;
    this.policy = policy;
  }

  @Override
  public void authorizePublish(PublishAuthorizerInput input, PublishAuthorizerOutput output) {
    PublishPacket publish = input.getPublishPacket();
    String topic = publish.getTopic();
    boolean allowed =
        AccessAuthenticator.accountOf(input.getConnectionInformation())
            .map(
                account ->
                    policy.mayPublish(account, topic)
                        || policy.mayRelayHealth(account, topic, payload(publish)))
            .orElse(false);
    if (payloadBytes(publish) > BrokerLimits.SMALL_BYTES_MAX
        && !ClientIds.isTool(input.getClientInformation().getClientId())) {
      output.disconnectClient(DisconnectReasonCode.PACKET_TOO_LARGE);
    } else if (allowed) {
      output.authorizeSuccessfully();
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
      long delayMillis = retained.reserveTurn(filter, LinkThread.monoMillis());
      if (delayMillis > 0) {
        Async<?> answer = output.async(Duration.ofMillis(delayMillis).plusMinutes(1));
        CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS, Runnable::run)
            .execute(answer::resume);
      }
    } else {
      output.failAuthorization(
          SubackReasonCode.NOT_AUTHORIZED, "not authorised to subscribe to this topic");
    }
  }
}
