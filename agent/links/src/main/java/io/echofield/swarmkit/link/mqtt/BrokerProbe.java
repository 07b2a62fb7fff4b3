package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.Traffic;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectException;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Filter;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Listener;
import io.echofield.swarmkit.link.mqtt.ConnectNegotiator.AcceptedConnection;
import io.echofield.swarmkit.link.mqtt.ConnectNegotiator.RefusedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Tests what a broker can do for a swarm. Connects as a node would and sends messages to itself on
 * the topics that nodes use, under a name that no node has. Leaves nothing behind.
 */
public final class BrokerProbe {
  /** Timeout for a test message to come back, on a fast link. */
  private static final long ECHO_TIMEOUT_MILLIS = 5_000;

  /** Maximum time within which a closed connection is attributed to an unsupported MQTT version. */
  private static final long CLOSE_MILLIS_MAX = 3_000;

  /** Pause before a message that exceeded a rate limit is sent again. */
  private static final long PAUSE_MILLIS = 1_000;

  /** Maximum total pause for rate limits. After it, the broker's quota is considered exhausted. */
  private static final long PAUSED_MILLIS_MAX = 20_000;

  /** Prefix of test messages. No message of a node begins with it. */
  private static final Bytes TEST_PREFIX = payload(16);

  // Set at construction.
  private final MqttLinkSettings settings;
  private final NodeId self;
  private final Topics topics;

  /** Whether to pause before each message, because the broker disconnects faster clients. */
  private final boolean paced;

  // State of the running test.
  private final List<Finding> findings = new ArrayList<>();
  private final LineSpeed speed = new LineSpeed();
  private AcceptedConnection<Mailbox> session;
  private ConnectionLimits limits = ConnectionLimits.defaults();
  private long lastItem;
  private long pausedMillis;
  private boolean usable;
  private boolean atLimit;

  private BrokerProbe(MqttLinkSettings settings, NodeId self, boolean paced) {
    this.paced = paced;
    this.settings = settings;
    this.self = self;
    this.topics = settings.naming().topics();
  }

  /** The impact of a test result on a swarm. */
  public enum Verdict {
    GOOD,
    /** The swarm works, but more slowly or with fewer features. */
    LIMITED,
    BAD
  }

  /**
   * The result of one test.
   *
   * @param subject a short name for what was tested
   * @param next advice for the operator; empty if none is needed
   */
  public record Finding(String subject, String found, Verdict verdict, String next) {}

  /**
   * Runs the tests in order, skipping tests whose prerequisites failed.
   *
   * @param self an unused node name
   */
  public static List<Finding> run(MqttLinkSettings settings, NodeId self)
      throws InterruptedException {
    BrokerProbe probe = new BrokerProbe(settings, self, false);
    List<Finding> findings = probe.run();
    if (probe.session == null || !probe.session.listener().closedAtLimit) {
      return findings;
    }
    Thread.sleep(PAUSE_MILLIS);
    return new BrokerProbe(settings, self, true).run();
  }

  private List<Finding> run() throws InterruptedException {
    ConnectNegotiator negotiator =
        new ConnectNegotiator(
            "test",
            settings.broker(),
            new ClientIdentity(settings, settings.naming().clientId().orElse(self.text())),
            new Traffic(),
            speed);
    long begin = 0;
    for (int attempt = 1; session == null; attempt++) {
      begin = System.nanoTime();
      try {
        session = negotiator.connect(connection -> new Mailbox());
      } catch (RefusedException e) {
        // A slow link may need a second attempt, which waits longer.
        boolean timedOut = attempt == 1 && speed.hasTimedOut();
        if (!e.shouldRetryNow()
            && !timedOut
            && !shouldTryOtherVersion(negotiator, e.fault(), attempt, millisSince(begin))) {
          add("connection", e.fault().reason(), Verdict.BAD, e.fault().advice());
          return findings;
        }
      }
    }
    try {
      reportConnection(negotiator, millisSince(begin));
      testExchange(negotiator.parties());
      if (pausedMillis > 0) {
        add("rate limit", MqttFault.ofRateLimit("delays messages", negotiator.parties()));
      }
    } catch (ConnectException e) {
      if (!session.connection().isOpen()) {
        // Wait for the disconnect reason, which Paho reports last.
        var _ = session.listener().awaitReasonCode(0);
      }
      if (atLimit || session.listener().closedAtLimit) {
        add("rate limit", MqttFault.ofRateLimit("refuses messages", negotiator.parties()));
      } else {
        MqttFault fault = MqttFault.ofConnect(e, negotiator.parties());
        add("exchange", fault.reason(), Verdict.BAD, fault.advice());
      }
    } finally {
      session.connection().disconnect();
      negotiator.releaseConnection();
    }
    return findings;
  }

  /**
   * Whether to retry with the other MQTT version, as a link would. Some brokers just close the
   * connection on an unsupported version; see {@link ProtocolChoice}.
   */
  private static boolean shouldTryOtherVersion(
      ConnectNegotiator negotiator, MqttFault fault, int attempt, long millis) {
    return negotiator.wasServerReached()
        && !fault.isPersistent()
        && attempt <= ProtocolChoice.SILENT_CLOSES_MAX
        && millis < CLOSE_MILLIS_MAX;
  }

  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }

  private void reportConnection(ConnectNegotiator negotiator, long millis) {
    limits =
        ConnectionLimits.of(session.connack(), negotiator.disabledFeatures(), topics.bytesMax());
    String encryption = settings.broker().tls().isPresent() ? ", encrypted" : "";
    add(
        "connection",
        Texts.format("MQTT %s%s, in %d ms", negotiator.version(), encryption, millis),
        Verdict.GOOD,
        "");
    int frame = limits.frameBytesMax();
    if (frame < LinkLimits.FRAME_BYTES_MIN) {
      MqttFault fault = MqttFault.ofSmallPackets(topics, negotiator.parties());
      add("message size", fault.reason(), Verdict.BAD, fault.advice());
    } else if (frame < LinkLimits.LAN_FRAME_BYTES) {
      add(
          "message size",
          "at most " + frame + " bytes",
          Verdict.LIMITED,
          "works; packets of 65536 bytes would speed up large updates");
    }
    if (limits.qosMax() == 0) {
      add("acknowledgements", "none (QoS 0 only)", Verdict.LIMITED, "");
    }
  }

  /** Checks that published messages are delivered back on every topic that a node uses. */
  private void testExchange(MqttFault.Parties parties)
      throws ConnectException, InterruptedException {
    if (findings.stream().anyMatch(finding -> finding.verdict() == Verdict.BAD)) {
      return;
    }
    Map<String, String> filterByTopic = new LinkedHashMap<>();
    for (Channel channel :
        List.of(Channel.BEACON, Channel.HEAD, Channel.TAIL, Channel.DELTA, Channel.SYNC)) {
      String topic = topics.topic(channel, 0, self);
      filterByTopic.put(topic, channel == Channel.SYNC ? topic : filter(topic));
    }
    List<String> filters = List.copyOf(filterByTopic.values());
    List<Integer> granted = subscribe(filters);
    int limited = granted.indexOf(ReasonCodes.QUOTA_EXCEEDED);
    if (limited >= 0) {
      add(
          "subscriptions",
          MqttFault.ofDeniedSubscription(filters.get(limited), granted.get(limited), parties));
      return;
    }
    if (granted.stream().anyMatch(code -> code >= BrokerConnection.REASON_REFUSED_MIN)) {
      add(
          "rights",
          "does not let this client read " + topics.qualify("#"),
          Verdict.BAD,
          "allow reading there");
      return;
    }
    long begin = System.nanoTime();
    Bytes greeting = payload(64);
    List<String> silentTopics = new ArrayList<>();
    for (String topic : filterByTopic.keySet()) {
      publish(topic, greeting, false);
    }
    for (String topic : filterByTopic.keySet()) {
      if (!session.listener().awaitMessage(topic, greeting, false)) {
        silentTopics.add(topic);
      }
    }
    if (!silentTopics.isEmpty()) {
      add(
          "rights",
          silentTopics.size() == filterByTopic.size()
              ? "nothing that is published below " + topics.qualify("") + " comes back"
              : "what is published on " + String.join(", ", silentTopics) + " does not come back",
          Verdict.BAD,
          "allow "
              + topics.qualify("#")
              + " for writing and reading; if the broker requires a prefix, set topic_prefix");
      return;
    }
    usable = true;
    String speed = (millisSince(begin) - pausedMillis) / filterByTopic.size() + " ms per message";
    int row = findings.size();
    add("exchange", "the topics of tasks work, " + speed, Verdict.GOOD, "");
    testRetained(topics.topic(Channel.TAIL, 0, self));
    int rows = findings.size();
    String feed = topics.topic(Channel.FEED, 0, self);
    testOptional(
        "file transfers",
        topics.packetsFor(self).topic(),
        Optional.of(topics.packets(self, self)),
        parties);
    testOptional("metered links", filter(feed), Optional.of(feed), parties);
    // These bring the number of subscriptions up to what a node needs. Nothing is published to
    // health topics, because other programs read them.
    testOptional("subscriptions", topics.qualify("health/+"), Optional.empty(), parties);
    testOptional("subscriptions", topics.topic(Channel.BEACON, 0, self), Optional.empty(), parties);
    if (findings.size() == rows && session.connection().isOpen()) {
      findings.set(row, new Finding("exchange", "every topic works, " + speed, Verdict.GOOD, ""));
    }
    if (session.connection().isOpen()) {
      // Test this last, because some brokers disconnect after an oversized message.
      testLargeMessage(topics.topic(Channel.DELTA, 0, self));
    }
  }

  /**
   * Tests an optional subscription and its topic, which tasks do not depend on. Reports only
   * failures.
   */
  private void testOptional(
      String subject, String filter, Optional<String> topic, MqttFault.Parties parties)
      throws ConnectException, InterruptedException {
    if (!session.connection().isOpen()) {
      return; // An earlier finding already explains the disconnect.
    }
    String next = "allow " + topics.qualify("#") + " for writing and reading";
    int code;
    try {
      code = subscribe(List.of(filter)).stream().findFirst().orElse(0);
    } catch (ConnectException e) {
      add(
          subject,
          "the broker does not confirm a subscription to " + filter,
          Verdict.LIMITED,
          next);
      return;
    }
    if (code >= BrokerConnection.REASON_REFUSED_MIN) {
      add(subject, MqttFault.ofDeniedSubscription(filter, code, parties));
    } else if (topic.isPresent() && !isEchoed(topic.get(), payload(64), false)) {
      add(
          subject,
          "what is published on " + topic.get() + " does not come back",
          Verdict.LIMITED,
          next);
    }
  }

  private void testLargeMessage(String topic) throws ConnectException, InterruptedException {
    int bytes = limits.frameBytesMax();
    if (!isEchoed(topic, payload(bytes), false)) {
      add(
          "message size",
          "a message of " + bytes + " bytes does not come back",
          Verdict.LIMITED,
          "raise the broker's limit for messages; nodes adapt their message size");
    } else if (bytes == LinkLimits.LAN_FRAME_BYTES) {
      add("message size", bytes + " bytes pass", Verdict.GOOD, "");
    }
  }

  /**
   * Tests that retained messages are delivered to both exact and wildcard subscriptions. Nodes use
   * both, but some brokers do not support the latter.
   */
  private void testRetained(String topic) throws ConnectException, InterruptedException {
    boolean byName = false;
    boolean byWildcard = false;
    if (limits.retainAvailable() && isEchoed(topic, payload(65), true)) {
      byName = deliversRetained(topic, topic);
      byWildcard = byName && deliversRetained(filter(topic), topic);
      // A missing retained message does not mean that live delivery has failed.
      session.listener().failed = false;
      publish(topic, Bytes.EMPTY, true);
    }
    if (byWildcard) {
      add("retained messages", "kept", Verdict.GOOD, "");
    } else {
      add(
          "retained messages",
          byName ? "kept, but not delivered to wildcard subscriptions" : "not kept",
          Verdict.LIMITED,
          "works; a new node sees peers and their entries only while one of them is connected");
    }
  }

  /** Whether a new subscription brings the retained message of this topic. */
  private boolean deliversRetained(String filter, String topic)
      throws ConnectException, InterruptedException {
    session.listener().inbox.clear();
    session.listener().unmatched.clear();
    var _ = subscribe(List.of(filter));
    return session.listener().awaitMessage(topic, payload(65), true);
  }

  private List<Integer> subscribe(List<String> filters)
      throws ConnectException, InterruptedException {
    return session
        .connection()
        .subscribeWithRetries(
            filters.stream().map(filter -> new Filter(filter, false, true, 1)).toList(),
            Thread::sleep);
  }

  private boolean isEchoed(String topic, Bytes payload, boolean retained)
      throws ConnectException, InterruptedException {
    session.listener().failed = false;
    publish(topic, payload, retained);
    return session.listener().awaitMessage(topic, payload, false);
  }

  /** Publishes and waits for the answer; retries while the broker is at a rate limit. */
  private void publish(String topic, Bytes payload, boolean retained)
      throws ConnectException, InterruptedException {
    long pauseMillis = paced ? PAUSE_MILLIS : 0;
    do {
      Thread.sleep(pauseMillis);
      pausedMillis += pauseMillis;
      pauseMillis = PAUSE_MILLIS;
      int code = session.listener().failed ? -1 : send(topic, payload, retained);
      atLimit = ReasonCodes.isLimit(code) || (atLimit && session.listener().failed);
      if (!atLimit) {
        return;
      }
    } while (pausedMillis < PAUSED_MILLIS_MAX && !session.listener().failed);
    throw new ConnectException(ReasonCodes.QUOTA_EXCEEDED, "quota exceeded", null);
  }

  private int send(String topic, Bytes payload, boolean retained)
      throws ConnectException, InterruptedException {
    long begin = System.nanoTime();
    while (!session.connection().canPublish()
        && millisSince(begin) < speed.timeoutMillis(ECHO_TIMEOUT_MILLIS)) {
      Thread.sleep(1);
    }
    lastItem++;
    SendQueue.Item item =
        new SendQueue.Item(lastItem, topic, retained, false, payload, ignored -> {});
    session.connection().publish(item, retained, limits.qosMax());
    return session.listener().awaitReasonCode(lastItem);
  }

  /**
   * Returns the filter with which nodes subscribe: {@code swarm/beacon/+} for {@code
   * swarm/beacon/node}.
   */
  private String filter(String topic) {
    return Arrays.stream(topic.split("/", -1))
        .map(level -> level.equals(self.text()) ? "+" : level)
        .collect(Collectors.joining("/"));
  }

  /** Whether a message belongs to any client's broker test. Nodes ignore such messages. */
  static boolean isTest(Bytes payload) {
    return payload.startsWith(TEST_PREFIX);
  }

  private static Bytes payload(int bytes) {
    byte[] text = new byte[bytes];
    Arrays.fill(text, (byte) 'x');
    return Bytes.copyOf(text);
  }

  private void add(String subject, String found, Verdict verdict, String next) {
    findings.add(new Finding(subject, found, verdict, next));
  }

  private void add(String subject, MqttFault fault) {
    add(subject, fault.reason(), usable ? Verdict.LIMITED : Verdict.BAD, fault.advice());
  }

  /** Collects the test messages and acknowledgements from the broker. */
  private final class Mailbox implements Listener {
    private record Message(String topic, Bytes payload, boolean retained) {}

    /** A PUBACK; an item ID of 0 means that the connection closed. */
    private record Answer(long itemId, int code) {}

    private final BlockingQueue<Message> inbox = new LinkedBlockingQueue<>(4_096);
    private final BlockingQueue<Answer> acks = new LinkedBlockingQueue<>();
    private volatile boolean closedAtLimit;

    // used only by the thread that waits
    private final List<Message> unmatched = new ArrayList<>();
    private boolean failed;

    @Override
    public void onMessage(String topic, byte[] payload, boolean retained) {
      // Keep only test messages, because those of a busy swarm would fill the queue.
      Bytes bytes = Bytes.copyOf(payload);
      var _ = isTest(bytes) && inbox.offer(new Message(topic, bytes, retained));
    }

    @Override
    public void onPublishAck(long itemId, int reasonCode) {
      acks.add(new Answer(itemId, reasonCode));
    }

    @Override
    public void onConnectionLost(int reasonCode, String why) {
      closedAtLimit = ReasonCodes.isLimit(reasonCode);
      acks.add(new Answer(0, reasonCode));
    }

    /**
     * Waits for a message and keeps others for later calls. After one message failed to arrive,
     * does not wait any more.
     */
    boolean awaitMessage(String topic, Bytes payload, boolean retained)
        throws InterruptedException {
      Message wanted = new Message(topic, payload, retained);
      long millis = failed ? 0 : speed.timeoutMillis(ECHO_TIMEOUT_MILLIS);
      long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
      while (!unmatched.remove(wanted)) {
        Message message = inbox.poll(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
        if (message == null) {
          failed = true;
          return false;
        }
        unmatched.add(message);
      }
      return true;
    }

    /** Waits for the reason code of a publish, or of the connection's end; -1 if there is none. */
    int awaitReasonCode(long itemId) throws InterruptedException {
      Answer next;
      do {
        next =
            acks.poll(failed ? 0 : speed.timeoutMillis(ECHO_TIMEOUT_MILLIS), TimeUnit.MILLISECONDS);
      } while (next != null && next.itemId() != itemId && next.itemId() != 0);
      failed |= next == null || next.itemId() == 0;
      return next == null ? -1 : next.code();
    }
  }
}
