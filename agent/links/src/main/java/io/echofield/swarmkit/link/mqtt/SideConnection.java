package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Traffic;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectException;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Filter;
import io.echofield.swarmkit.link.mqtt.ConnectNegotiator.Admitted;
import io.echofield.swarmkit.link.mqtt.ConnectNegotiator.RefusedException;
import io.echofield.swarmkit.machine.Daemons;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A second connection to a link's broker, for messages outside the swarm. What the broker refuses
 * here does not affect the link.
 *
 * <p>One thread of its own connects, listens, publishes and reconnects until {@link #close}.
 * Refused messages appear in the log.
 */
public final class SideConnection implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SideConnection.class);

  /**
   * Maximum number of received messages that may be queued. An overflow restarts the connection.
   */
  private static final int ARRIVED_MAX = 16_384;

  private static final long LOOK_MILLIS = 1_000;
  private static final long ROOM_MILLIS = 1;

  /** Maximum number of messages per second that are resent after a rate limit refused them. */
  private static final int RETRIES_MAX = 5;

  // Set at construction.
  private final String name;
  private final MqttLinkSettings settings;
  private final Talk talk;
  private final RandomGenerator random;
  private final ConnectNegotiator negotiator;
  private final Thread thread;

  private final CountDownLatch closing = new CountDownLatch(1);

  /** The listener of the latest connection; null before the first. */
  private volatile Inbox inbox;

  // Confined to the connection's thread.

  /** The last logged reason for being disconnected; empty once a connection is stable. */
  private String logged = "";

  private long lastItem;

  /**
   * The application logic of a side connection. All methods are called on the connection's thread.
   */
  public interface Talk {
    /** Returns the topic filters to subscribe to. */
    List<String> filters();

    /** Reports a new connection; the broker sends all retained messages again. */
    void connected();

    /** Receives a message; {@code payload} is empty if a retained message was deleted. */
    void arrived(String topic, Bytes payload);

    /** Returns what to publish now. Called about once a second while the connection is up. */
    List<Retained> look();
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
      MqttLinkSettings settings, String clientId, Talk talk, RandomGenerator random) {
    SideConnection made = new SideConnection(settings, clientId, talk, random);
    made.thread.start();
    return made;
  }

  private SideConnection(
      MqttLinkSettings settings, String clientId, Talk talk, RandomGenerator random) {
    this.name = settings.name().text();
    this.settings = settings;
    this.talk = talk;
    this.random = random;
    this.negotiator =
        new ConnectNegotiator(
            name,
            settings.broker(),
            new ClientIdentity(settings, clientId),
            new Traffic(),
            new LineSpeed());
    String called = "side-" + name;
    this.thread = new Thread(PahoThreads.group(called), this::run, called);
    thread.setDaemon(true);
  }

  /** Closes the connection and waits for its thread to end. */
  @Override
  public void close() {
    closing.countDown();
    negotiator.abort(); // Do not interrupt the thread, because it may be inside Paho.
    Inbox last = inbox;
    if (last != null) {
      last.wake();
    }
    Daemons.awaitEnd(thread, BrokerConnection.GOODBYE_MILLIS_MAX + PahoThreads.END_MILLIS_MAX);
  }

  private void run() {
    int failures = 0;
    try {
      while (!isClosed()) {
        long begin = LinkThread.monoMillis();
        String why = attempt();
        if (!why.equals(logged) && !isClosed()) {
          log.warn("link={} beside=down reason=\"{}\"", name, why);
          logged = why;
        }
        boolean stable = LinkThread.monoMillis() - begin >= MqttLink.STABLE_MILLIS;
        failures = stable ? 1 : failures + 1;
        MqttLinkSettings.Times times = settings.times();
        long pause =
            Backoff.delayMillis(
                failures, times.backoffBaseMillis(), times.backoffCapMillis(), random.nextDouble());
        boolean unused = closing.await(pause, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // only the end of the process interrupts this thread
    }
  }

  private boolean isClosed() {
    return closing.getCount() == 0;
  }

  /** Connects once and returns why the connection ended, for the log. */
  private String attempt() throws InterruptedException {
    try {
      Admitted<Inbox> in = negotiator.enter(connection -> new Inbox());
      inbox = in.listener();
      try {
        return serve(in);
      } catch (ConnectException e) {
        return MqttFault.ofConnect(e, negotiator.parties()).text();
      } finally {
        in.connection().leave();
        negotiator.leave();
      }
    } catch (RefusedException e) {
      return e.fault().text();
    }
  }

  private String serve(Admitted<Inbox> in) throws ConnectException, InterruptedException {
    ConnectionLimits limits = ConnectionLimits.of(in.answer(), negotiator.concessions(), 0);
    List<String> topics = talk.filters();
    List<Integer> codes =
        in.connection()
            .subscribe(topics.stream().map(topic -> new Filter(topic, false, true, 1)).toList());
    for (int i = 0; i < Math.min(codes.size(), topics.size()); i++) {
      if (codes.get(i) >= BrokerConnection.REASON_REFUSED_MIN) {
        return MqttFault.ofDeniedSubscription(topics.get(i), codes.get(i), negotiator.parties())
            .text();
      }
    }
    negotiator.worked();
    talk.connected();
    long upMillis = LinkThread.monoMillis();
    long lookMillis = upMillis + LOOK_MILLIS;
    while (!isClosed()) {
      if (in.listener().ended != null) {
        return in.listener().ended;
      }
      long left = lookMillis - LinkThread.monoMillis();
      Arrived next = in.listener().arrived.poll(Math.max(0, left), TimeUnit.MILLISECONDS);
      if (next != null && !next.equals(WAKE)) {
        talk.arrived(next.topic(), next.payload());
      } else if (next == null) {
        for (int i = 0; i < RETRIES_MAX && !in.listener().limited.isEmpty(); i++) {
          Retained refused = in.listener().unanswered.get(in.listener().limited.remove());
          if (refused != null) {
            publish(in, refused, limits);
          }
        }
        for (Retained said : talk.look()) {
          publish(in, said, limits);
        }
        if (!logged.isEmpty() && LinkThread.monoMillis() - upMillis >= MqttLink.STABLE_MILLIS) {
          log.info("link={} beside=up broker={}", name, negotiator.parties().address());
          logged = "";
        }
        lookMillis = LinkThread.monoMillis() + LOOK_MILLIS;
      }
    }
    return "closed";
  }

  private void publish(Admitted<Inbox> in, Retained said, ConnectionLimits limits)
      throws ConnectException, InterruptedException {
    if (said.payload().size() > limits.frameBytesMax() - said.topic().length()) {
      log.warn(
          "link={} topic={} bytes={} reason=\"the broker accepts only smaller messages\"",
          name,
          said.topic(),
          said.payload().size());
      return;
    }
    while (!in.connection().hasRoom() && in.listener().ended == null) {
      TimeUnit.MILLISECONDS.sleep(ROOM_MILLIS);
    }
    lastItem++;
    in.listener().unanswered.values().removeIf(older -> older.topic().equals(said.topic()));
    in.listener().limited.retainAll(in.listener().unanswered.keySet());
    in.listener().unanswered.put(lastItem, said);
    // Do not mark the message as JSON, because retained JSON gets an expiry time.
    SendQueue.Item item =
        new SendQueue.Item(lastItem, said.topic(), true, false, said.payload(), unheard -> {});
    in.connection().publish(item, limits.retains(), limits.qosMax());
  }

  private record Arrived(String topic, Bytes payload) {}

  /** Sentinel message that wakes the thread. No real topic is empty. */
  private static final Arrived WAKE = new Arrived("", Bytes.EMPTY);

  /** Receives events from Paho's threads. */
  private final class Inbox implements BrokerConnection.Listener {
    final BlockingQueue<Arrived> arrived = new LinkedBlockingQueue<>(ARRIVED_MAX);

    /** The newest publish of each topic until its final answer, by item ID. */
    final Map<Long, Retained> unanswered = new ConcurrentHashMap<>();

    /** The IDs of publishes that a rate limit refused. */
    final Queue<Long> limited = new ConcurrentLinkedQueue<>();

    private boolean denied;

    /** Why the connection ended; null while it is in use. */
    volatile String ended;

    void wake() {
      boolean unused = arrived.offer(WAKE); // a full queue keeps the thread awake anyway
    }

    @Override
    public void arrived(String topic, byte[] payload, boolean retained) {
      if (!arrived.offer(new Arrived(topic, Bytes.copyOf(payload)))) {
        ended = "more than " + ARRIVED_MAX + " messages are waiting";
      }
    }

    @Override
    public void answered(long itemId, int reasonCode) {
      if (ReasonCodes.isLimit(reasonCode)) {
        limited.add(itemId);
        return;
      }
      Retained said = unanswered.remove(itemId);
      if (said != null && reasonCode >= BrokerConnection.REASON_REFUSED_MIN && !denied) {
        denied = true; // Log only the first denial.
        MqttFault fault = MqttFault.ofDeniedPublish(said.topic(), negotiator.parties());
        log.warn("link={} beside=denied reason=\"{}\"", name, fault.text());
      }
    }

    @Override
    public void lost(int reasonCode, String why) {
      ended = MqttFault.ofLoss(reasonCode, why, negotiator.parties()).text();
    }
  }
}
