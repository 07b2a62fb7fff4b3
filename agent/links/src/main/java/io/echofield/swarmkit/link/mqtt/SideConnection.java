package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectException;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Filter;
import io.echofield.swarmkit.link.mqtt.ConnectNegotiator.AcceptedConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A second connection to a link's broker, for messages outside the swarm. What the broker refuses
 * here does not affect the link.
 *
 * <p>A dedicated thread connects, listens, publishes and reconnects until {@link #close}. Refused
 * messages appear in the log. Received messages are not queued: while the handler is busy, they
 * wait at the broker.
 */
public final class SideConnection implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SideConnection.class);

  private static final long POLL_MILLIS = 1_000;
  private static final long WINDOW_POLL_MILLIS = 1;

  /** Maximum number of messages per second that are resent after a rate limit refused them. */
  private static final int RETRIES_MAX = 5;

  // Set at construction.
  private final String name;
  private final Handler handler;
  private final ConnectionLoop<Inbox> loop;
  private final ConnectNegotiator negotiator;

  /** The listener of the latest connection; null before the first. */
  private volatile Inbox inbox;

  // Confined to the connection's thread.
  private long lastItem;

  /** The application logic of a side connection. Its methods are called one at a time. */
  public interface Handler {
    /** Returns the topic filters to subscribe to. */
    List<String> filters();

    /** Reports a new connection; the broker sends all retained messages again. */
    void onConnected();

    /** Receives a message; {@code payload} is empty if a retained message was deleted. */
    void onMessage(String topic, Bytes payload);

    /** Receives a message that the broker had retained before the subscription. */
    default void onRetainedMessage(String topic, Bytes payload) {
      onMessage(topic, payload);
    }

    /** Reports why a connection failed or ended. The next attempt follows automatically. */
    default void onDisconnected(String reason) {}

    /**
     * Returns the messages to publish now. Called about once a second while the connection is up.
     */
    List<Retained> pollOutgoing();
  }

  /** A payload for the broker to retain; an empty one deletes the retained message. */
  public record Retained(String topic, Bytes payload) {}

  /**
   * Starts to connect in the background.
   *
   * @param settings the link's settings, of which the account and broker are used, but not the
   *     topics
   * @param clientId a client ID that no other client uses
   */
  public static SideConnection start(
      MqttLinkSettings settings, String clientId, Handler handler, RandomGenerator random) {
    SideConnection side = new SideConnection(settings, clientId, handler, random);
    side.loop.start();
    return side;
  }

  private SideConnection(
      MqttLinkSettings settings, String clientId, Handler handler, RandomGenerator random) {
    this.name = settings.name().text();
    this.handler = handler;
    this.loop =
        new ConnectionLoop<>(
            settings,
            new ClientIdentity(settings, clientId),
            random,
            connection -> new Inbox(),
            this::serve,
            handler::onDisconnected);
    this.negotiator = loop.negotiator();
  }

  /** Closes the connection and waits for its thread to end. */
  @Override
  public void close() {
    loop.close(() -> Optional.ofNullable(inbox).ifPresent(Inbox::wake));
  }

  private String serve(AcceptedConnection<Inbox> accepted)
      throws ConnectException, InterruptedException {
    inbox = accepted.listener();
    try {
      return subscribeAndPublish(accepted);
    } finally {
      var _ = accepted.listener().gate.close();
    }
  }

  private String subscribeAndPublish(AcceptedConnection<Inbox> accepted)
      throws ConnectException, InterruptedException {
    ConnectionLimits limits =
        ConnectionLimits.of(accepted.connack(), negotiator.disabledFeatures(), 0);
    List<String> topics = handler.filters();
    List<Integer> codes =
        accepted
            .connection()
            .subscribe(topics.stream().map(topic -> new Filter(topic, false, true, 1)).toList());
    for (int i = 0; i < Math.min(codes.size(), topics.size()); i++) {
      if (codes.get(i) >= BrokerConnection.REASON_REFUSED_MIN) {
        return MqttFault.ofDeniedSubscription(topics.get(i), codes.get(i), negotiator.parties())
            .text();
      }
    }
    negotiator.recordSuccess();
    accepted.listener().gate.open(handler::onConnected);
    while (!loop.isClosed()) {
      if (accepted.listener().endReason != null) {
        return accepted.listener().endReason;
      }
      if (!accepted.listener().closing.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        for (int i = 0; i < RETRIES_MAX && !accepted.listener().rateLimitedIds.isEmpty(); i++) {
          Retained refused =
              accepted.listener().publishById.get(accepted.listener().rateLimitedIds.remove());
          if (refused != null) {
            publish(accepted, refused, limits);
          }
        }
        List<Retained> outgoing = new ArrayList<>();
        accepted.listener().deliver(() -> outgoing.addAll(handler.pollOutgoing()), 0);
        for (Retained message : outgoing) {
          publish(accepted, message, limits);
        }
        loop.logIfStable();
      }
    }
    return "closed";
  }

  private void publish(
      AcceptedConnection<Inbox> accepted, Retained message, ConnectionLimits limits)
      throws ConnectException, InterruptedException {
    if (message.payload().size() > limits.frameBytesMax() - message.topic().length()) {
      log.warn(
          "link={} topic={} bytes={} reason=\"the broker accepts only smaller messages\"",
          name,
          message.topic(),
          message.payload().size());
      return;
    }
    while (!accepted.connection().canPublish() && accepted.listener().endReason == null) {
      TimeUnit.MILLISECONDS.sleep(WINDOW_POLL_MILLIS);
    }
    lastItem++;
    accepted
        .listener()
        .publishById
        .values()
        .removeIf(older -> older.topic().equals(message.topic()));
    accepted.listener().rateLimitedIds.retainAll(accepted.listener().publishById.keySet());
    accepted.listener().publishById.put(lastItem, message);
    // Do not mark the message as JSON, because retained JSON gets an expiry time.
    SendQueue.Item item =
        new SendQueue.Item(
            lastItem, message.topic(), true, false, message.payload(), ignored -> {});
    accepted.connection().publish(item, limits.retainAvailable(), limits.qosMax());
  }

  /** Receives events from Paho's threads. */
  private final class Inbox implements BrokerConnection.Listener {
    final DeliveryGate gate = new DeliveryGate();
    final CountDownLatch closing = new CountDownLatch(1);

    /** The latest unacknowledged publish of each topic, by item ID. */
    final Map<Long, Retained> publishById = new ConcurrentHashMap<>();

    /** The IDs of publishes that a rate limit refused. */
    final Queue<Long> rateLimitedIds = new ConcurrentLinkedQueue<>();

    private boolean denialLogged;

    /** Why the connection ended; null while it is in use. */
    volatile String endReason;

    void wake() {
      closing.countDown();
    }

    void deliver(Runnable call, int bytes) {
      if (!gate.deliver(call, bytes)) {
        endReason = "too many messages arrived before the subscription was confirmed";
      }
    }

    @Override
    public void onMessage(String topic, byte[] payload, boolean retained) {
      Bytes content = Bytes.copyOf(payload);
      deliver(
          retained
              ? () -> handler.onRetainedMessage(topic, content)
              : () -> handler.onMessage(topic, content),
          topic.length() + payload.length);
    }

    @Override
    public void onPublishAck(long itemId, int reasonCode) {
      if (ReasonCodes.isLimit(reasonCode)) {
        rateLimitedIds.add(itemId);
        return;
      }
      Retained message = publishById.remove(itemId);
      if (message != null && reasonCode >= BrokerConnection.REASON_REFUSED_MIN && !denialLogged) {
        denialLogged = true; // Log only the first denial.
        MqttFault fault = MqttFault.ofDeniedPublish(message.topic(), negotiator.parties());
        log.warn("link={} beside=denied reason=\"{}\"", name, fault.text());
      }
    }

    @Override
    public void onConnectionLost(int reasonCode, String why) {
      endReason = MqttFault.ofLoss(reasonCode, why, negotiator.parties()).text();
    }
  }
}
