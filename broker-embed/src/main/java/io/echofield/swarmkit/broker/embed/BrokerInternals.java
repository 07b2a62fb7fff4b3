package io.echofield.swarmkit.broker.embed;

import com.google.inject.Injector;
import com.hivemq.bootstrap.ClientConnection;
import com.hivemq.bootstrap.ClientState;
import com.hivemq.bootstrap.netty.NettyConfiguration;
import com.hivemq.embedded.EmbeddedHiveMQ;
import com.hivemq.mqtt.handler.connect.MessageBarrier;
import com.hivemq.mqtt.topic.SubscriberWithIdentifiers;
import com.hivemq.mqtt.topic.tree.LocalTopicTree;
import com.hivemq.persistence.clientqueue.ClientQueueLocalPersistence;
import com.hivemq.persistence.clientqueue.ClientQueueXodusLocalPersistence;
import com.hivemq.persistence.connection.ConnectionPersistence;
import com.hivemq.persistence.payload.PublishPayloadPersistence;
import com.hivemq.persistence.retained.RetainedMessagePersistence;
import io.echofield.swarmkit.broker.BrokerException;
import io.netty.channel.group.ChannelGroup;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;

/**
 * Internal components of a running broker that its extension API does not expose. They may change
 * between HiveMQ versions.
 */
final class BrokerInternals {
  private final LocalTopicTree subscriptions;
  private final ConnectionPersistence connections;
  private final RetainedMessagePersistence retainedMessages;
  private final ChannelGroup channels;
  private final HeapLimit heap;
  private final Optional<QueuedPayloads> payloads;

  BrokerInternals(
      LocalTopicTree subscriptions,
      ConnectionPersistence connections,
      RetainedMessagePersistence retainedMessages,
      ChannelGroup channels,
      HeapLimit heap,
      Optional<QueuedPayloads> payloads) {
    this.heap = heap;
    this.payloads = payloads;
    this.subscriptions = subscriptions;
    this.connections = connections;
    this.retainedMessages = retainedMessages;
    this.channels = channels;
  }

  LocalTopicTree subscriptions() {
    return subscriptions;
  }

  ConnectionPersistence connections() {
    return connections;
  }

  RetainedMessagePersistence retainedMessages() {
    return retainedMessages;
  }

  ChannelGroup channels() {
    return channels;
  }

  HeapLimit heap() {
    return heap;
  }

  /**
   * Returns a client's connection from its CONNACK until its DISCONNECT. HiveMQ registers it
   * earlier, but drops messages at QoS 0 until it has stored the session. The CONNACK follows that,
   * and removes the barrier.
   */
  Optional<ClientConnection> loggedIn(String clientId) {
    return Optional.ofNullable(connections.get(clientId))
        .filter(connection -> connection.getClientState() == ClientState.AUTHENTICATED)
        .filter(connection -> connection.getChannel().pipeline().get(MessageBarrier.class) == null);
  }

  /** Returns the total size of the large payloads that this process has queued on disk. */
  long queuedLargeBytes() {
    return payloads.map(QueuedPayloads::largeBytes).orElse(0L);
  }

  /** Returns the IDs of the agent's own clients that have subscribed to a topic. */
  List<String> agentSubscribers(String topic) {
    return subscriptions.findTopicSubscribers(topic).getSubscribers().stream()
        .map(SubscriberWithIdentifiers::getSubscriber)
        .filter(ClientIds::isAgent)
        .toList();
  }

  /**
   * Looks up HiveMQ's internal components, and installs {@link LoginBarrier}. Also installs {@link
   * QueuedPayloads} in the client queues if the JVM permits.
   */
  static BrokerInternals of(EmbeddedHiveMQ broker, StoreSyncPeriod syncPeriod)
      throws BrokerException {
    try {
      Injector parts = injector(broker);
      LoginBarrier.installForListeners(
          parts.getInstance(NettyConfiguration.class).getParentEventLoopGroup());
      Object queues = parts.getInstance(ClientQueueLocalPersistence.class);
      ChannelGroup channels = parts.getInstance(ChannelGroup.class);
      HeapLimit heap = new HeapLimit(channels);
      QueuedPayloads payloads = null;
      if (queues instanceof ClientQueueXodusLocalPersistence) {
        StoreBuckets.requireReadable(parts);
        syncPeriod.whenCollecting(() -> StoreSyncPeriod.lengthen(parts));
        Field store = ClientQueueXodusLocalPersistence.class.getDeclaredField("payloadPersistence");
        store.setAccessible(true);
        payloads = new QueuedPayloads((PublishPayloadPersistence) store.get(queues), heap);
        FinalFields.trySet(store, queues, payloads, "messages at QoS 0 are written to disk");
      }
      return new BrokerInternals(
          parts.getInstance(LocalTopicTree.class),
          parts.getInstance(ConnectionPersistence.class),
          parts.getInstance(RetainedMessagePersistence.class),
          channels,
          heap,
          Optional.ofNullable(payloads));
    } catch (ReflectiveOperationException e) {
      throw new BrokerException(
          BrokerException.Reason.FAILED, "this version of HiveMQ is not supported", e);
    }
  }

  static Injector injector(EmbeddedHiveMQ broker) throws ReflectiveOperationException {
    Method getter = broker.getClass().getDeclaredMethod("getInjector");
    getter.setAccessible(true);
    return (Injector) getter.invoke(broker);
  }
}
