package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectException;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Filter;
import io.echofield.swarmkit.link.mqtt.ConnectNegotiator.AcceptedConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A second connection to a link's broker, for messages outside the swarm. What the broker refuses
 * here does not affect the link.
 *
 * <p>A dedicated thread connects, listens, publishes and reconnects until {@link #close}. Refused
 * messages appear in the log.
 */
public final class SideConnection implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SideConnection.class);

  /**
   * Maximum number of received messages that may be queued. An overflow restarts the connection.
   */
  private static final int INBOX_MESSAGES_MAX = 16_384;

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

  /**
   * The application logic of a side connection. All methods are called on the connection's thread.
   */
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
    handler.onConnected();
    long nextPollMillis = LinkThread.monoMillis() + POLL_MILLIS;
    while (!loop.isClosed()) {
      if (accepted.listener().endReason != null) {
        return accepted.listener().endReason;
      }
      long left = nextPollMillis - LinkThread.monoMillis();
      ReceivedMessage next =
          accepted.listener().messages.poll(Math.max(0, left), TimeUnit.MILLISECONDS);
      if (next != null && next.retained()) {
        handler.onRetainedMessage(next.topic(), next.payload());
      } else if (next != null && !next.equals(WAKE)) {
        handler.onMessage(next.topic(), next.payload());
      } else if (next == null) {
        for (int i = 0; i < RETRIES_MAX && !accepted.listener().rateLimitedIds.isEmpty(); i++) {
          Retained refused =
              accepted.listener().publishById.get(accepted.listener().rateLimitedIds.remove());
          if (refused != null) {
            publish(accepted, refused, limits);
          }
        }
        for (Retained message : handler.pollOutgoing()) {
          publish(accepted, message, limits);
        }
        loop.logIfStable();
        nextPollMillis = LinkThread.monoMillis() + POLL_MILLIS;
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

  private record ReceivedMessage(String topic, Bytes payload, boolean retained) {}

  /** Sentinel message that wakes the thread. No real topic is empty. */
  private static final ReceivedMessage WAKE = new ReceivedMessage("", Bytes.EMPTY, false);

  /** Receives events from Paho's threads. */
  private final class Inbox implements BrokerConnection.Listener {
    final BlockingQueue<ReceivedMessage> messages = new LinkedBlockingQueue<>(INBOX_MESSAGES_MAX);

    /** The latest unacknowledged publish of each topic, by item ID. */
    final Map<Long, Retained> publishById = new ConcurrentHashMap<>();

    /** The IDs of publishes that a rate limit refused. */
    final Queue<Long> rateLimitedIds = new ConcurrentLinkedQueue<>();

    private boolean denialLogged;

    /** Why the connection ended; null while it is in use. */
    volatile String endReason;

    void wake() {
      boolean unused = messages.offer(WAKE); // a full queue keeps the thread awake anyway
    }

    @Override
    public void onMessage(String topic, byte[] payload, boolean retained) {
      if (!messages.offer(new ReceivedMessage(topic, Bytes.copyOf(payload), retained))) {
        endReason = "more than " + INBOX_MESSAGES_MAX + " messages are waiting";
      }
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
