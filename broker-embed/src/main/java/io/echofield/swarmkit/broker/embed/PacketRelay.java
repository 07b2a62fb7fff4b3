package io.echofield.swarmkit.broker.embed;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.common.util.concurrent.SettableFuture;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.hivemq.bootstrap.ClientConnection;
import com.hivemq.extension.sdk.api.interceptor.publish.PublishInboundInterceptor;
import com.hivemq.extension.sdk.api.interceptor.publish.parameter.PublishInboundInput;
import com.hivemq.extension.sdk.api.interceptor.publish.parameter.PublishInboundOutput;
import com.hivemq.extension.sdk.api.packets.publish.PublishPacket;
import com.hivemq.mqtt.handler.publish.PublishStatus;
import com.hivemq.mqtt.message.QoS;
import com.hivemq.mqtt.message.publish.PUBLISH;
import com.hivemq.mqtt.message.publish.PUBLISHFactory;
import com.hivemq.mqtt.message.publish.PublishWithFuture;
import com.hivemq.mqtt.topic.SubscriberWithIdentifiers;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Forwards file transfer packets directly between connections, at QoS 0. The broker would first
 * write each to its store, which wears the disk and occupies as much space as the file for minutes.
 * Thread-safe.
 */
final class PacketRelay implements PublishInboundInterceptor {
  /**
   * Maximum bytes queued per client: more than a receiver requests at a time. Further packets are
   * dropped and requested again.
   */
  private static final int CLIENT_BYTES_MAX = 2 << 20;

  private static final int TOTAL_BYTES_MAX = 8 << 20;

  /** Estimated memory overhead of the broker's objects for one message. */
  private static final int ENVELOPE_BYTES = 512;

  private final AccessPolicy policy;
  private volatile BrokerInternals broker;

  // Guarded by this object's monitor.
  @GuardedBy("this")
  private final Map<String, Integer> queuedBytesByClient = new HashMap<>();

  @GuardedBy("this")
  private int totalQueuedBytes;

  PacketRelay(AccessPolicy policy) {
    this.policy = policy;
  }

  void attach(BrokerInternals started) {
    broker = started;
  }

  @Override
  public void onInboundPublish(PublishInboundInput input, PublishInboundOutput output) {
    PublishPacket packet = input.getPublishPacket();
    String topic = packet.getTopic();
    // This interceptor runs before the authorizer, so it skips unauthorised packets and lets the
    // authorizer reject them.
    if (!policy.isTransferPacket(topic)
        || AccessAuthenticator.accountOf(input.getConnectionInformation())
            .filter(account -> policy.mayPublish(account, topic))
            .isEmpty()) {
      return;
    }
    output.preventPublishDelivery();
    BrokerInternals parts = broker;
    if (parts == null) {
      return;
    }
    byte[] payload =
        packet.getPayload().map(AccessAuthenticator::toBytes).orElse(Bytes.EMPTY).lend();
    for (SubscriberWithIdentifiers subscriber :
        parts.subscriptions().findTopicSubscribers(topic).getSubscribers()) {
      String client = subscriber.getSubscriber();
      parts.loggedIn(client).ifPresent(connection -> send(connection, client, topic, payload));
    }
  }

  private void send(ClientConnection connection, String client, String topic, byte[] payload) {
    int bytes = payload.length + ENVELOPE_BYTES;
    if (!reserve(client, bytes)) {
      return;
    }
    PUBLISH publish =
        new PUBLISHFactory.Mqtt5Builder()
            .withHivemqId("relay")
            .withTopic(topic)
            .withPayload(payload)
            .withQoS(QoS.AT_MOST_ONCE)
            .withOnwardQos(QoS.AT_MOST_ONCE)
            .withMessageExpiryInterval(PUBLISH.MESSAGE_EXPIRY_INTERVAL_NOT_SET)
            .build();
    // This future completes when the connection accepts the message or closes.
    SettableFuture<PublishStatus> completion = SettableFuture.create();
    completion.addListener(() -> release(client, bytes), MoreExecutors.directExecutor());
    connection
        .getPublishFlushHandler()
        .sendPublishes(List.of(new PublishWithFuture(publish, completion, false)));
  }

  private synchronized boolean reserve(String client, int bytes) {
    int clientBytes = queuedBytesByClient.getOrDefault(client, 0) + bytes;
    if (clientBytes > CLIENT_BYTES_MAX || totalQueuedBytes + bytes > TOTAL_BYTES_MAX) {
      return false;
    }
    queuedBytesByClient.put(client, clientBytes);
    totalQueuedBytes += bytes;
    return true;
  }

  private synchronized void release(String client, int bytes) {
    queuedBytesByClient.computeIfPresent(
        client, (key, clientBytes) -> clientBytes == bytes ? null : clientBytes - bytes);
    totalQueuedBytes -= bytes;
  }
}
