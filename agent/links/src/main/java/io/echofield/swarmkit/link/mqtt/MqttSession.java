package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.core.sync.TailFilter;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectException;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Filter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uses one connection: subscribes, reports the link as up, and sends until the connection ends or
 * the link stops. One thread runs it.
 */
final class MqttSession implements BrokerConnection.Listener {
  private static final Logger log = LoggerFactory.getLogger(MqttSession.class);

  /** How often the session checks its timeouts. */
  private static final long POLL_MILLIS = 1_000;

  /** How often it checks the connection when it has no timeout to watch. Any event wakes it. */
  private static final long IDLE_POLL_MILLIS = 10_000;

  /**
   * Polling interval while Paho's in-flight window is full. It frees a slot just after reporting an
   * acknowledgement.
   */
  private static final long WINDOW_POLL_MILLIS = 1;

  /**
   * Longest wait for this node's retained beacon before a metered link reports that it is up.
   * Brokers send it immediately after their answer to the subscription.
   */
  private static final long OWN_BEACON_TIMEOUT_MILLIS = 500;

  /** Timeout for Paho to report why a connection closed. */
  private static final long REASON_MILLIS_MAX = 500;

  /** Pseudo reason code for a broker that stopped responding without closing the connection. */
  private static final int NO_RESPONSE_CODE = -2;

  /**
   * How a session ended.
   *
   * @param upMillis how long the link was up; 0 if it never came up
   * @param reconnectNow whether to reconnect immediately, because the cause of the disconnect has
   *     been worked around
   */
  record Outcome(MqttFault fault, long upMillis, boolean reconnectNow) {
    Outcome(MqttFault fault, long upMillis) {
      this(fault, upMillis, false);
    }
  }

  private record Loss(int code, String why) {}

  // Set at construction.
  private final MqttLink link;
  private final BrokerConnection connection;
  private final DeliveryGate gate = new DeliveryGate();
  private final EchoFilter echoes = new EchoFilter();
  private final Receiver receiver;
  private final DeliveryMonitor delivery = new DeliveryMonitor();
  private final RefusedSubscriptions refusedSubscriptions = new RefusedSubscriptions();
  private final CountDownLatch lossReported = new CountDownLatch(1);

  // Set once the broker's CONNACK has arrived.
  private ConnectionLimits limits = ConnectionLimits.defaults();
  private volatile AnswerTimer timer;

  // Used only on metered or slow links.
  private volatile Optional<PingSchedule> pingSchedule = Optional.empty();
  private List<Filter> subscriptions = List.of();

  // The current subscriptions to tails and transfer packets, on any kind of link.
  private List<Filter> onDemandFilters = List.of();

  /**
   * Exact-topic subscriptions that only fetch a retained message. They can be dropped, because
   * wildcards deliver later messages.
   */
  private final List<Filter> disposableFilters = new ArrayList<>();

  // set by Paho's threads
  private volatile Loss loss;
  private volatile Optional<MqttFault> closedAtLimit = Optional.empty();
  private volatile boolean publishDenied;
  private volatile boolean tooLarge;
  private volatile boolean ownBeaconReceived;
  private volatile long progressMillis;
  private volatile boolean isFaultless;

  MqttSession(MqttLink link, BrokerConnection connection) {
    this.link = link;
    this.connection = connection;
    this.receiver = new Receiver(link, gate, echoes);
  }

  /**
   * Runs the session on an accepted connection, and blocks until the connection ends.
   *
   * @param accepted the accepted connection that this session listens to
   */
  Outcome run(ConnectNegotiator.AcceptedConnection<MqttSession> accepted)
      throws InterruptedException {
    long upSinceMillis = Long.MAX_VALUE;
    MqttFault fault;
    try {
      limits =
          ConnectionLimits.of(
              accepted.connack(), link.negotiator.disabledFeatures(), link.topics.bytesMax());
      timer = accepted.timer();
      link.lineMode.begin(accepted.slowLine());
      if (accepted.slowLine()) {
        delivery.setSlowTimeout(link.recorder.speed().timeoutMillis(0));
      }
      pingSchedule = link.pingSchedule(accepted);
      Optional<MqttFault> refused = link.applyLimits(limits);
      refused = refused.isPresent() ? refused : subscribeAll();
      if (refused.isPresent()) {
        return new Outcome(rateLimitFaultOr(refused.get()), 0);
      }
      if (link.readsFeed() && limits.retainAvailable()) {
        awaitOwnBeacon();
      }
      if (link.thread.isStopping()) {
        disconnect();
        return new Outcome(MqttFault.STOPPED, 0);
      }
      upSinceMillis = LinkThread.monoMillis();
      gate.open(this::reportUp);
      fault = rateLimitFaultOr(serve(accepted.liveness()));
      if (loss != null) {
        pingSchedule.ifPresent(ended -> ended.onConnectionLost(LinkThread.monoMillis()));
      }
    } finally {
      connection.abandon();
      reportDown();
    }
    boolean reconnectNow = blameOldestPublish() || tooLarge || link.lineMode.isOutdated();
    return new Outcome(fault, LinkThread.monoMillis() - upSinceMillis, reconnectNow);
  }

  /**
   * Returns a rate-limit failure if the broker closed the connection because of one, otherwise
   * {@code fault}.
   */
  private MqttFault rateLimitFaultOr(MqttFault fault) throws InterruptedException {
    if (!connection.isOpen() && !link.thread.isStopping()) {
      var _ = lossReported.await(REASON_MILLIS_MAX, TimeUnit.MILLISECONDS);
    }
    return closedAtLimit.orElse(fault);
  }

  private Optional<MqttFault> subscribeAll() throws InterruptedException {
    try {
      for (List<Filter> filters : link.filters()) {
        Optional<MqttFault> refused =
            handleSuback(filters, connection.subscribeWithRetries(filters, link.thread::pause));
        if (refused.isPresent()) {
          return refused;
        }
        subscriptions = filters;
      }
      if (!link.readsFeed()) {
        String ownHead = link.topics.topic(Channel.HEAD, 0, link.node().node());
        disposableFilters.add(new Filter(ownHead, false, false));
        // Subscribe to these last, because a provider may limit the number of subscriptions.
        for (List<Filter> filters : link.peerBeacons.exactSubscriptions(link.node().node())) {
          var _ = handleSuback(filters, connection.subscribe(filters));
          disposableFilters.addAll(filters);
        }
      }
      onDemandFilters = link.onDemandFilters();
      if (!onDemandFilters.isEmpty()) {
        dropDisposableFiltersIf(onDemandFilters.size() > TailFilter.FILTERS_MAX);
        var _ = handleSuback(onDemandFilters, connection.subscribe(onDemandFilters));
      }
      return Optional.empty();
    } catch (ConnectException e) {
      link.negotiator.recordFailure(e.code());
      return Optional.of(
          MqttFault.ofConnect(e, link.parties()).withSlowLinkHint(link.recorder.speed()));
    }
  }

  /**
   * Waits for this node's own retained beacon, so that its subscription ends before the node sends
   * the next one. On the first connection to a broker there is none, so the wait times out.
   */
  private void awaitOwnBeacon() throws InterruptedException {
    long endMillis = LinkThread.monoMillis() + OWN_BEACON_TIMEOUT_MILLIS;
    for (long left = OWN_BEACON_TIMEOUT_MILLIS;
        left > 0 && !ownBeaconReceived && loss == null && !link.thread.isStopping();
        left = endMillis - LinkThread.monoMillis()) {
      link.thread.sleep(left);
    }
    if (ownBeaconReceived) {
      updateFeedSubscriptions(Listening.FEED);
    }
  }

  /**
   * Changes the subscriptions of a metered link. Only new ones are requested, because a repeated
   * one would bring all retained messages again.
   */
  private void updateFeedSubscriptions(Listening listening) {
    List<Filter> wanted =
        link.feedSubscriptions(listening, !ownBeaconReceived, link.events().awaitsEnrolment());
    List<Filter> ended = subscriptions.stream().filter(old -> !wanted.contains(old)).toList();
    List<Filter> added = wanted.stream().filter(each -> !subscriptions.contains(each)).toList();
    subscriptions = wanted;
    try {
      if (link.lineMode.isSlow()) {
        // Do not wait for acknowledgements, each of which takes seconds on a slow link.
        connection.resubscribe(ended, added, this::onSubscribeResult);
        return;
      }
      if (!ended.isEmpty()) {
        connection.unsubscribe(ended);
      }
      if (!added.isEmpty()) {
        var _ = handleSuback(added, connection.subscribe(added));
      }
    } catch (ConnectException e) {
      loss = new Loss(NO_RESPONSE_CODE, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Subscribes to the tails and packets that the node needs now, and retries refused subscriptions.
   * It does not wait, because on a slow link the broker's answer may come long after the segments
   * of the previous subscription.
   *
   * @return false if the connection is lost
   */
  private boolean updateOnDemandSubscriptions() {
    List<Filter> wanted = link.onDemandFilters();
    refusedSubscriptions.removeIf(
        filter -> !wanted.contains(filter) && !subscriptions.contains(filter));
    List<Filter> retried =
        refusedSubscriptions.takeDue(link.retryMillisMax(), LinkThread.monoMillis());
    if (wanted.equals(onDemandFilters) && retried.isEmpty()) {
      return true;
    }
    List<Filter> ended = onDemandFilters.stream().filter(old -> !wanted.contains(old)).toList();
    List<Filter> added = wanted.stream().filter(each -> !onDemandFilters.contains(each)).toList();
    onDemandFilters = wanted;
    try {
      dropDisposableFiltersIf(wanted.size() > TailFilter.FILTERS_MAX || !retried.isEmpty());
      connection.resubscribe(ended, added, this::onSubscribeResult);
      connection.resubscribe(List.of(), retried, this::onSubscribeResult);
      return true;
    } catch (ConnectException e) {
      loss = new Loss(NO_RESPONSE_CODE, String.valueOf(e.getMessage()));
      return false;
    }
  }

  /** Drops non-essential subscriptions to stay within {@link Topics#SUBSCRIPTIONS_MAX}. */
  private void dropDisposableFiltersIf(boolean needed) throws ConnectException {
    if (needed) {
      connection.resubscribe(disposableFilters, List.of(), this::onSubscribeResult);
      disposableFilters.clear();
    }
  }

  /**
   * Records the codes of a SUBACK. Returns a fault if the link cannot work without a refused
   * filter.
   */
  private Optional<MqttFault> handleSuback(List<Filter> filters, List<Integer> codes) {
    List<MqttFault> faults = new ArrayList<>();
    for (int i = 0; i < Math.min(filters.size(), codes.size()); i++) {
      Filter filter = filters.get(i);
      onSubscribeResult(filter, codes.get(i));
      if (filter.required() && codes.get(i) >= BrokerConnection.REASON_REFUSED_MIN) {
        faults.add(MqttFault.ofDeniedSubscription(filter.topic(), codes.get(i), link.parties()));
      }
    }
    return faults.stream().findFirst();
  }

  private void onSubscribeResult(Filter filter, int code) {
    if (code < BrokerConnection.REASON_REFUSED_MIN) {
      refusedSubscriptions.removeIf(filter::equals);
      return;
    }
    MqttFault fault = MqttFault.ofDeniedSubscription(filter.topic(), code, link.parties());
    if (refusedSubscriptions.add(filter, fault, LinkThread.monoMillis())) {
      link.recorder.recordRefused(1);
      log.warn("link={} {}", link.name(), fault.reason());
      link.thread.wake();
    }
  }

  private void reportUp() {
    link.setUp(true);
    link.listenToFeed();
    updateStatus();
    link.events().up();
  }

  /** Updates the link's status, including any topics that fail although the link is up. */
  private void updateStatus() {
    long now = LinkThread.monoMillis();
    Optional<MqttFault> denial =
        link.denials
            .lastDeniedTopic()
            .map(topic -> MqttFault.ofDeniedPublish(topic, link.parties()));
    Optional<MqttFault> fault =
        delivery.isSilent(now) ? Optional.of(MqttFault.ofSilence(link.parties())) : denial;
    State state = delivery.state(denial.isPresent(), now);
    fault = fault.or(refusedSubscriptions::latestFault);
    if (link.rateLimit.isExhausted(now)) {
      state = State.DOWN;
      fault = Optional.of(MqttFault.ofRateLimit("accepts no messages", link.parties()));
    } else if (fault.isEmpty() && link.rateLimit.isActive(now)) {
      fault = Optional.of(MqttFault.ofRateLimit("delays messages", link.parties()));
    }
    isFaultless = state == State.UP && fault.isEmpty();
    boolean changed = link.recorder.state() != state && state != State.CONNECTING;
    String reason = state == State.CONNECTING ? "waiting for the broker to accept a message" : "";
    link.recorder.setState(
        state,
        fault.map(MqttFault::reason).orElse(reason),
        fault.map(MqttFault::advice).orElse(""));
    if (changed && state == State.UP) {
      link.recordSuccess();
      log.info("link={} state=up broker={}", link.name(), link.parties().address());
    } else if (changed) {
      log.warn("link={} state=down reason=\"{}\"", link.name(), fault.orElseThrow().reason());
    }
  }

  private void reportDown() {
    link.setUp(false);
    if (gate.close() && !link.thread.isStopping()) {
      Loss known = loss;
      String why = known == null ? "connection closed" : known.why();
      LinkEvents events = link.events();
      events.down(
          MqttFault.ofLoss(known == null ? -1 : known.code(), why, link.parties()).reason());
    }
  }

  private MqttFault serve(BrokerLiveness liveness) throws InterruptedException {
    progressMillis = LinkThread.monoMillis();
    while (true) {
      Loss known = loss;
      if (known != null) {
        return MqttFault.ofLoss(known.code(), known.why(), link.parties());
      }
      if (!connection.isOpen()) {
        return MqttFault.ofLoss(-1, "closed", link.parties());
      }
      if (link.isSuspended()) {
        return MqttFault.SUSPENDED;
      }
      if (tooLarge) {
        return MqttFault.TOO_LARGE;
      }
      if (link.lineMode.isOutdated() && !link.thread.isStopping()) {
        disconnect();
        return MqttFault.temporary(link.lineMode.reconnectReason(), "");
      }
      if (link.readsFeed()) {
        link.lineMode.onQueueSize(link.queue.bytes(), link.events());
      }
      // Subscribe before sending, so that the response to a request is not missed.
      if (pingSchedule.isPresent() && !subscribeAndPing(pingSchedule.get())) {
        continue;
      }
      if (!updateOnDemandSubscriptions() || !sendAll()) {
        return MqttFault.ofLoss(loss.code(), loss.why(), link.parties());
      }
      if (link.thread.isStopping() && (link.queue.isIdle() || link.thread.isGraceOver())) {
        disconnect();
        return MqttFault.STOPPED;
      }
      if (link.queue.isIdle() || isPaced()) {
        progressMillis = LinkThread.monoMillis();
      } else if (delivery.isStalled(progressMillis, LinkThread.monoMillis())) {
        loss =
            new Loss(
                pingSchedule.isPresent() ? NO_RESPONSE_CODE : -1,
                "no answer to a publish for "
                    + (LinkThread.monoMillis() - progressMillis) / 1_000
                    + " s");
        continue;
      }
      if (link.isBrokerUnresponsive(liveness)) {
        loss = new Loss(NO_RESPONSE_CODE, "the broker does not answer");
        continue;
      }
      updateStatus();
      boolean wasEmpty = link.queue.isIdle();
      link.thread.sleep(pauseMillis());
      if (wasEmpty) {
        progressMillis = LinkThread.monoMillis(); // The sleep was no wait for an answer.
      }
    }
  }

  /** Subscribes and sends a ping if necessary. Returns false if the connection is lost. */
  private boolean subscribeAndPing(PingSchedule schedule) {
    if (link.readsFeed()) {
      updateFeedSubscriptions(link.listening());
    }
    long now = LinkThread.monoMillis();
    if (loss == null && schedule.millisUntilPing(now) <= 0) {
      try {
        connection.ping();
        schedule.onPingSent(now);
      } catch (ConnectException e) {
        loss = new Loss(NO_RESPONSE_CODE, String.valueOf(e.getMessage()));
      }
    }
    return loss == null;
  }

  /** Whether payloads wait only because of a rate limit. */
  private boolean isPaced() {
    return link.rateLimit.isActive(LinkThread.monoMillis()) && link.queue.hasNext(1);
  }

  /** Whether the connection works, and nothing can time out or has to be retried. */
  private boolean isIdle() {
    return link.queue.isIdle()
        && pingSchedule.isEmpty()
        && !link.watchesBroker()
        && delivery.hasReceived()
        && isFaultless;
  }

  private long pauseMillis() {
    if (!connection.canPublish() && link.queue.hasNext(limits.window())) {
      return WINDOW_POLL_MILLIS;
    }
    long pollMillis = isIdle() ? IDLE_POLL_MILLIS : POLL_MILLIS;
    if (link.thread.isStopping()) {
      pollMillis = POLL_MILLIS / 50;
    }
    pollMillis = Math.min(pollMillis, link.peerDocuments.waitMillis(LinkThread.monoMillis()));
    if (isPaced()) {
      long gapMillis = link.rateLimit.waitMillis(LinkThread.monoMillis());
      pollMillis = Math.min(pollMillis, gapMillis > 0 ? gapMillis : POLL_MILLIS / 10);
    }
    long ping =
        pingSchedule
            .map(schedule -> schedule.millisUntilPing(LinkThread.monoMillis()))
            .orElse(pollMillis);
    return Math.max(1, Math.min(pollMillis, ping));
  }

  private void disconnect() {
    if (!link.isAbandoned()) {
      connection.disconnect();
    }
  }

  /**
   * Sends waiting payloads while there is room. Returns false if Paho refused one, so that this
   * client must not be used any more (rule 2).
   */
  private boolean sendAll() {
    link.releasePeerDocument();
    while (connection.canPublish()) {
      long now = LinkThread.monoMillis();
      // While rate-limited, send one payload at a time, so that none overtakes a refused one.
      Optional<SendQueue.Item> item =
          link.rateLimit.isActive(now)
              ? link.queue.take(1, topic -> link.rateLimit.allows(topic, now))
              : link.queue.take(limits.window());
      if (item.isEmpty()) {
        return true;
      }
      try {
        link.rateLimit.onSent(now);
        if (!item.get().isPacket()) {
          echoes.add(item.get().payload());
        }
        boolean retained = item.get().retained() && limits.retainAvailable();
        if (limits.qosMax() > 0 && timer.isIdle()) {
          int bytes = item.get().payload().size();
          timer.onRequest(item.get().id(), bytes, link.queue.bytesInFlight() - bytes);
        }
        connection.publish(item.get(), retained, limits.qosMax());
      } catch (ConnectException e) {
        loss = new Loss(-1, String.valueOf(e.getMessage()));
        return false;
      }
    }
    return true;
  }

  @Override
  public void onMessage(String topic, byte[] payload, boolean retained) {
    delivery.onReceive(LinkThread.monoMillis());
    link.peerBeacons.onMessage(topic, retained);
    receiver.onMessage(topic, payload, retained);
    if (link.readsFeed() && !ownBeaconReceived && isOwnBeacon(topic)) {
      ownBeaconReceived = true;
      link.thread.wake();
    }
  }

  @Override
  public void onPublishAck(long itemId, int reasonCode) {
    timer.onResponse(itemId);
    progressMillis = LinkThread.monoMillis();
    if (ReasonCodes.isLimit(reasonCode)) {
      if (!link.rateLimit.isActive(progressMillis)) {
        log.info("link={} reason=\"the broker is at a rate limit; slowing down\"", link.name());
      }
      link.queue.requeue(itemId, topic -> link.rateLimit.onRefused(topic, LinkThread.monoMillis()));
    } else {
      link.queue.complete(itemId).ifPresent(item -> completePublish(item, reasonCode));
    }
    // A successful acknowledgement need not wake the link's thread unless more payloads are queued.
    if (reasonCode >= BrokerConnection.REASON_REFUSED_MIN
        || link.lineMode.isSlow()
        || link.queue.hasNext(Integer.MAX_VALUE)) {
      link.thread.wake();
    }
  }

  private void completePublish(SendQueue.Item item, int reasonCode) {
    if (reasonCode < BrokerConnection.REASON_REFUSED_MIN) {
      link.recorder.recordSent(item.payload().size());
      link.rateLimit.onAccepted(item.topic());
      link.denials.recordSuccess(item.topic());
      link.negotiator.disabledFeatures().onAccepted(item.payload().size());
      delivery.onAccepted(isOwnBeacon(item.topic()), LinkThread.monoMillis());
      item.callback().accept(Optional.empty());
      if (isHealthOfPeer(item.topic())) {
        link.peerHealth.recordSuccess();
        link.peerDocuments.onAccepted(item.topic(), LinkThread.monoMillis());
        link.thread.wake();
      }
    } else if (reasonCode == DisabledFeatures.PACKET_TOO_LARGE) {
      link.negotiator.disabledFeatures().onPacketTooLarge(item.payload().size());
      link.recorder.recordRefused(1);
      item.callback().accept(Optional.of(MqttFault.TOO_LARGE));
      tooLarge = true;
    } else {
      publishDenied = true;
      item.callback().accept(Optional.of(MqttFault.ofDeniedPublish(item.topic(), link.parties())));
      if (item.isDeletion()) {
        link.peerDocuments.onRefused(item.topic(), LinkThread.monoMillis());
        return; // A broker that protects other nodes' topics clears them itself.
      }
      if (isHealthOfPeer(item.topic())) {
        if (link.peerHealth.isAllowed()) {
          log.warn(
              "link={} topic={} reason=\"the broker does not let this node publish the health of others\"",
              link.name(),
              item.topic());
        }
        link.peerHealth.recordDenial();
        link.peerDocuments.onRefused(item.topic(), LinkThread.monoMillis());
        return;
      }
      link.recorder.recordRefused(1);
      link.denials.setAside(item.topic(), item.payload().size());
      if (link.denials.recordDenial(item.topic(), LinkThread.monoMillis())) {
        dropBlockedTopic(item.topic());
      }
    }
    if (link.recorder.state() != State.UP || link.denials.lastDeniedTopic().isPresent()) {
      updateStatus();
    }
  }

  private boolean isOwnBeacon(String topic) {
    return topic.equals(link.topics.topic(Channel.BEACON, 0, link.node().node()));
  }

  private boolean isHealthOfPeer(String topic) {
    return link.topics.isHealthOfPeer(topic, link.node().node());
  }

  private void dropBlockedTopic(String topic) {
    link.recorder.recordRefused(link.queue.dropTopic(topic));
    log.warn("link={} topic={} state=dead reason=denied", link.name(), topic);
  }

  /**
   * Finds out what made the broker close the connection. A broker of MQTT 3.1.1 has no other way to
   * refuse a publish, so the oldest unanswered one is suspected, for its size or its topic.
   *
   * @return whether the broker may accept smaller packets
   */
  private boolean blameOldestPublish() {
    if (link.rateLimit.isActive(LinkThread.monoMillis())) {
      return false; // The rate limit explains the disconnect.
    }
    boolean byBroker =
        loss != null
            && loss.code() != NO_RESPONSE_CODE
            && !publishDenied
            && !link.thread.isStopping();
    Optional<SendQueue.Item> oldest = link.queue.oldestInFlight();
    if (!byBroker) {
      return false;
    }
    oldest.ifPresent(item -> link.peerDocuments.onRefused(item.topic(), LinkThread.monoMillis()));
    oldest.filter(SendQueue.Item::isDeletion).ifPresent(item -> link.queue.complete(item.id()));
    if (oldest.filter(item -> !item.isDeletion() && isHealthOfPeer(item.topic())).isPresent()) {
      link.peerHealth.recordDisconnect();
      link.queue.complete(oldest.get().id());
      return false;
    }
    oldest
        .filter(item -> !item.isDeletion())
        .filter(item -> link.denials.recordDisconnect(item.topic(), LinkThread.monoMillis()))
        .ifPresent(item -> dropBlockedTopic(item.topic()));
    return oldest.isPresent()
        && link.negotiator.disabledFeatures().onClosed(oldest.get().payload().size());
  }

  @Override
  public void onConnectionLost(int reasonCode, String why) {
    if (ReasonCodes.isLimit(reasonCode)) {
      link.rateLimit.onClosed(LinkThread.monoMillis());
      closedAtLimit = Optional.of(MqttFault.ofLoss(reasonCode, why, link.parties()));
    }
    loss = new Loss(reasonCode, why);
    lossReported.countDown();
    link.thread.wake();
  }
}
