package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectException;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Filter;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.RetainMode;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.SessionMode;
import io.echofield.swarmkit.link.mqtt.ConnectNegotiator.AcceptedConnection;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Subscribes at QoS 1 with a persistent session, so that the broker keeps each message until the
 * caller has acknowledged it. Thread-safe.
 */
public final class DurableSubscriber implements AutoCloseable {

  /** Maximum size of the packets that wait for {@link #poll}. Further ones wait at the broker. */
  private static final int QUEUE_BYTES_MAX = 256 * 1_024;

  private static final long POLL_MILLIS = 1_000;

  /** Time for which a stop waits until the broker has read the last acknowledgements. */
  private static final long CLOSE_MILLIS_MAX = 1_000;

  /** Pause after which a resumed session is taken to have delivered its queue. */
  private static final long QUIET_MILLIS = 500;

  /** Maximum number of such periods for which a new filter waits. */
  private static final int QUIET_WAITS_MAX = 10;

  private final List<String> filters;
  private final String swarmPrefix;
  private final LongSupplier leave;
  private final Runnable onChange;
  private final ConnectionLoop<Inbox> loop;
  private final Queue<Received> queue = new ConcurrentLinkedQueue<>();
  private final Semaphore freeBytes = new Semaphore(QUEUE_BYTES_MAX);
  private final Semaphore wakeUps = new Semaphore(0);

  private final AtomicLong qos0Count = new AtomicLong();
  private final AtomicLong qos0Lost = new AtomicLong();

  /** Whether there has been a connection whose total the broker has not been asked for. */
  private final AtomicBoolean totalPending = new AtomicBoolean();

  /** For how many connections the missing messages have been counted as lost. */
  private final AtomicLong writeOffs = new AtomicLong();

  private volatile boolean connected;
  private volatile List<String> subscribed;
  private volatile Optional<String> failure = Optional.of("not connected yet");

  /** A message, and the action that lets the broker forget it. */
  public record Received(BrokerMessage message, boolean isQos0, Runnable acknowledge) {}

  /**
   * Starts to connect in the background.
   *
   * @param earlierFilters those that this client ID had before. Only the others get the broker's
   *     retained messages, once
   * @param leave tells the broker that a connection ends, and returns how many messages at QoS 0
   *     were meant for it; 0 if that is unknown
   * @param onChange called when a message has arrived or {@link #failure} has changed; must not
   *     block
   */
  public static DurableSubscriber start(
      MqttLinkSettings settings,
      String clientId,
      List<String> filters,
      List<String> earlierFilters,
      LongSupplier leave,
      Runnable onChange) {
    DurableSubscriber subscriber =
        new DurableSubscriber(settings, clientId, filters, earlierFilters, leave, onChange);
    subscriber.loop.start();
    return subscriber;
  }

  private DurableSubscriber(
      MqttLinkSettings settings,
      String clientId,
      List<String> filters,
      List<String> earlierFilters,
      LongSupplier leave,
      Runnable onChange) {
    this.swarmPrefix = settings.naming().topicRoot() + "/";
    this.leave = leave;
    this.filters = List.copyOf(filters);
    this.subscribed = List.copyOf(earlierFilters);
    this.onChange = onChange;
    this.loop =
        new ConnectionLoop<>(
            settings,
            new ClientIdentity(settings, clientId, SessionMode.PERSISTENT),
            new SecureRandom(),
            Inbox::new,
            this::serve,
            this::onDisconnected);
  }

  /** Returns the next message, if one has arrived. */
  public Optional<Received> poll() {
    Optional<Received> next = Optional.ofNullable(queue.poll());
    next.ifPresent(received -> freeBytes.release(received.message().packetBytes()));
    return next;
  }

  /**
   * Returns how many messages at QoS 0 have arrived for {@link #poll} on the latest connection,
   * apart from the swarm's own.
   */
  public long qos0Count() {
    return qos0Count.get();
  }

  /**
   * Announces the end of the connection, and returns what {@link #qos0Count} should reach; 0 if
   * that is unknown. May block briefly.
   */
  public long beginLeave() {
    return totalPending.getAndSet(false) ? leave.getAsLong() : 0;
  }

  /** Returns how many messages at QoS 0 broken connections have lost since the last call. */
  public long takeQos0Lost() {
    return qos0Lost.getAndSet(0);
  }

  private void onDisconnected(String reason) {
    long total = beginLeave();
    synchronized (this) {
      if (total > qos0Count.get()) {
        qos0Lost.addAndGet(total - qos0Count.get());
        writeOffs.incrementAndGet();
      }
    }
    setFailure(Optional.of(reason));
  }

  /** Returns how many messages wait for {@link #poll}. */
  public int waitingCount() {
    return queue.size();
  }

  /** Returns why the subscription is not active; empty if it is. */
  public Optional<String> failure() {
    return failure;
  }

  private void setFailure(Optional<String> reason) {
    failure = reason;
    onChange.run();
  }

  private String serve(AcceptedConnection<Inbox> accepted)
      throws ConnectException, InterruptedException {
    connected = true;
    totalPending.set(true);
    try {
      String reason = receive(accepted);
      if (loop.isClosed()) {
        // Acknowledgements wait in Paho's queue. The broker answers after it has read them.
        accepted.connection().pingAndWait();
      }
      return reason;
    } finally {
      connected = false;
    }
  }

  private String receive(AcceptedConnection<Inbox> accepted)
      throws ConnectException, InterruptedException {
    if (accepted.connack().filter(Connack::sessionPresent).isPresent()
        && !subscribed.containsAll(filters)) {
      awaitQueued(accepted.listener());
    }
    if (loop.isClosed()) {
      return "closed";
    }
    accepted.listener().repeats.onSubscribe();
    Optional<String> refusal = subscribe(accepted.connection());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    subscribed = filters;
    loop.negotiator().recordSuccess();
    setFailure(Optional.empty());
    while (!loop.isClosed() && accepted.listener().endReason.isEmpty()) {
      var _ = wakeUps.tryAcquire(MqttLink.STABLE_MILLIS, TimeUnit.MILLISECONDS);
      loop.logIfStable();
    }
    return accepted.listener().endReason.orElse("closed");
  }

  /** Waits for the session's queue, so that {@link RetainedRepeats} knows what it contains. */
  private void awaitQueued(Inbox inbox) throws InterruptedException {
    for (int i = 0; i < QUIET_WAITS_MAX && !loop.isClosed(); i++) {
      var _ = wakeUps.tryAcquire(QUIET_MILLIS, TimeUnit.MILLISECONDS);
      if (!inbox.active.getAndSet(false)) {
        return;
      }
    }
  }

  /** Brings the session's filters up to date, and returns the broker's refusal, if any. */
  private Optional<String> subscribe(BrokerConnection connection) throws ConnectException {
    List<Integer> codes =
        filters.isEmpty()
            ? List.of()
            : connection.subscribe(filters.stream().map(this::filter).toList());
    for (int i = 0; i < Math.min(codes.size(), filters.size()); i++) {
      if (codes.get(i) >= BrokerConnection.REASON_REFUSED_MIN) {
        return Optional.of(
            MqttFault.ofDeniedSubscription(
                    filters.get(i), codes.get(i), loop.negotiator().parties())
                .text());
      }
    }
    List<Filter> removed =
        subscribed.stream().filter(topic -> !filters.contains(topic)).map(this::filter).toList();
    if (!removed.isEmpty()) {
      connection.unsubscribe(removed);
    }
    return Optional.empty();
  }

  private Filter filter(String topic) {
    return new Filter(
        topic,
        false,
        true,
        1,
        subscribed.contains(topic) ? RetainMode.ONLY_NEW : RetainMode.STORED_AND_NEW);
  }

  @Override
  public void close() {
    loop.close(
        () -> {
          queue.clear();
          freeBytes.release(QUEUE_BYTES_MAX);
          wakeUps.release();
        },
        connected ? CLOSE_MILLIS_MAX : 0);
  }

  /** Receives the events of one connection from Paho's threads. */
  private final class Inbox implements BrokerConnection.Listener {

    /** MQTT 3.1.1 sends the retained messages at each subscription. */
    private final boolean skipsRetained;

    private final RetainedRepeats repeats =
        new RetainedRepeats(filters.stream().filter(one -> !subscribed.contains(one)).toList());
    private final long earlierWriteOffs = writeOffs.get();
    private final AtomicBoolean active = new AtomicBoolean();

    private volatile Optional<String> endReason = Optional.empty();

    Inbox(BrokerConnection connection) {
      qos0Count.set(0);
      skipsRetained = connection instanceof Mqtt3Connection && subscribed.containsAll(filters);
    }

    @Override
    public void onMessage(String topic, byte[] payload, boolean retained) {
      take(topic, payload, retained, true, () -> {});
    }

    @Override
    public void onMessage(String topic, byte[] payload, boolean retained, Runnable acknowledge) {
      take(topic, payload, retained, false, acknowledge);
    }

    private void take(
        String topic, byte[] payload, boolean retained, boolean isQos0, Runnable acknowledge) {
      active.set(true);
      Received received =
          new Received(
              new BrokerMessage(topic, Bytes.copyOf(payload), retained, List.of()),
              isQos0,
              acknowledge);
      if (retained && (skipsRetained || repeats.isRepeat(topic, payload))) {
        acknowledge.run();
        count(received);
        return;
      }
      try {
        boolean hasRoom = false;
        while (!hasRoom && !loop.isClosed()) {
          hasRoom =
              freeBytes.tryAcquire(
                  received.message().packetBytes(), POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
        if (hasRoom) {
          enqueue(received);
          onChange.run();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    private void enqueue(Received received) {
      synchronized (DurableSubscriber.this) {
        // Paho may report the end of a connection while its last message still waits for room.
        if (received.isQos0() && writeOffs.get() != earlierWriteOffs) {
          freeBytes.release(received.message().packetBytes());
        } else {
          queue.add(received);
          count(received);
        }
      }
    }

    private void count(Received received) {
      if (received.isQos0() && !received.message().topic().startsWith(swarmPrefix)) {
        qos0Count.incrementAndGet();
      }
    }

    @Override
    public void onPublishAck(long itemId, int reasonCode) {}

    @Override
    public void onConnectionLost(int reasonCode, String why) {
      endReason =
          Optional.of(MqttFault.ofLoss(reasonCode, why, loop.negotiator().parties()).text());
      wakeUps.release();
    }
  }
}
