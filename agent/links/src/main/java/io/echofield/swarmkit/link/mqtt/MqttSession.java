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

  /** How often the session checks the connection when nothing happens. */
  private static final long LOOK_MILLIS = 1_000;

  /**
   * Polling interval while Paho's in-flight window is full. It frees a slot just after reporting an
   * acknowledgement.
   */
  private static final long ROOM_MILLIS = 1;

  /**
   * Longest wait for this node's retained beacon before a metered link reports that it is up.
   * Brokers send it immediately after their answer to the subscription.
   */
  private static final long OWN_MILLIS_MAX = 500;

  /** Longest wait for the reason of a closed connection, which Paho reports last. */
  private static final long REASON_MILLIS_MAX = 500;

  /** Pseudo reason code for a broker that stopped responding without closing the connection. */
  private static final int SILENT = -2;

  /**
   * How a session ended.
   *
   * @param upMillis how long it was up; 0 if it never was
   * @param again whether to reconnect immediately, because the next session avoids what ended this
   *     one
   */
  record Ending(MqttFault fault, long upMillis, boolean again) {
    Ending(MqttFault fault, long upMillis) {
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
  private final RefusedSubscriptions missing = new RefusedSubscriptions();
  private final CountDownLatch reported = new CountDownLatch(1);

  // Set once the broker's CONNACK has arrived.
  private ConnectionLimits limits = ConnectionLimits.defaults();
  private volatile AnswerTimer timer;

  // Used only on metered or slow links.
  private volatile Optional<PingSchedule> pingSchedule = Optional.empty();
  private List<Filter> subscribed = List.of();

  // The current subscriptions to tails and transfer packets, on any kind of link.
  private List<Filter> onDemand = List.of();

  /**
   * Exact-topic subscriptions that only fetch a retained message. They can be dropped, because
   * wildcards deliver later messages.
   */
  private final List<Filter> spare = new ArrayList<>();

  // set by Paho's threads
  private volatile Loss loss;
  private volatile Optional<MqttFault> closedAtLimit = Optional.empty();
  private volatile boolean denied;
  private volatile boolean tooLarge;
  private volatile boolean ownReturned;
  private volatile long progressMillis;

  MqttSession(MqttLink link, BrokerConnection connection) {
    this.link = link;
    this.connection = connection;
    this.receiver = new Receiver(link, gate, echoes);
  }

  /**
   * Uses the connection, which the broker has accepted, and returns when it has ended.
   *
   * @param in the accepted connection that this session listens to
   */
  Ending run(ConnectNegotiator.Admitted<MqttSession> in) throws InterruptedException {
    long upSinceMillis = Long.MAX_VALUE;
    MqttFault fault;
    try {
      limits =
          ConnectionLimits.of(in.answer(), link.negotiator.concessions(), link.topics.bytesMax());
      timer = in.timer();
      link.line.begin(in.slowLine());
      if (in.slowLine()) {
        delivery.allow(link.recorder.speed().timeoutMillis(0));
      }
      pingSchedule = link.pingSchedule(in);
      Optional<MqttFault> refused = link.agreed(limits);
      refused = refused.isPresent() ? refused : subscribeAll();
      if (refused.isPresent()) {
        return new Ending(limitOr(refused.get()), 0);
      }
      if (link.readsFeed() && limits.retains()) {
        awaitOwn();
      }
      if (link.thread.isStopping()) {
        leave();
        return new Ending(MqttFault.STOPPED, 0);
      }
      upSinceMillis = LinkThread.monoMillis();
      gate.open(this::announce);
      fault = limitOr(serve(in.liveness()));
      if (loss != null) {
        pingSchedule.ifPresent(ended -> ended.lost(LinkThread.monoMillis()));
      }
    } finally {
      connection.abandon();
      reportDown();
    }
    boolean again = suspectOldest() || tooLarge || link.line.isOutdated();
    return new Ending(fault, LinkThread.monoMillis() - upSinceMillis, again);
  }

  /**
   * Returns a rate-limit failure if the broker closed the connection because of one, otherwise
   * {@code fault}.
   */
  private MqttFault limitOr(MqttFault fault) throws InterruptedException {
    if (!connection.isOpen() && !link.thread.isStopping()) {
      boolean unused = reported.await(REASON_MILLIS_MAX, TimeUnit.MILLISECONDS);
    }
    return closedAtLimit.orElse(fault);
  }

  private Optional<MqttFault> subscribeAll() throws InterruptedException {
    try {
      for (List<Filter> filters : link.filters()) {
        Optional<MqttFault> refused =
            answers(filters, connection.subscribeWithRetries(filters, link.thread::pause));
        if (refused.isPresent()) {
          return refused;
        }
        subscribed = filters;
      }
      if (!link.readsFeed()) {
        String ownHead = link.topics.topic(Channel.HEAD, 0, link.node().node());
        spare.add(new Filter(ownHead, false, false));
        // Subscribe to these last, because a provider may limit the number of subscriptions.
        for (List<Filter> filters : link.peerBeacons.byName(link.node().node())) {
          Optional<MqttFault> unused = answers(filters, connection.subscribe(filters));
          spare.addAll(filters);
        }
      }
      onDemand = link.onDemand();
      if (!onDemand.isEmpty()) {
        makeRoomIf(onDemand.size() > TailFilter.FILTERS_MAX);
        Optional<MqttFault> unused = answers(onDemand, connection.subscribe(onDemand));
      }
      return Optional.empty();
    } catch (ConnectException e) {
      link.negotiator.failed(e.code());
      return Optional.of(MqttFault.ofConnect(e, link.parties()).on(link.recorder.speed()));
    }
  }

  /**
   * Waits for this node's own retained beacon, so that its subscription ends before the node sends
   * the next one. On the first connection to a broker there is none, so the wait times out.
   */
  private void awaitOwn() throws InterruptedException {
    long endMillis = LinkThread.monoMillis() + OWN_MILLIS_MAX;
    for (long left = OWN_MILLIS_MAX;
        left > 0 && !ownReturned && loss == null && !link.thread.isStopping();
        left = endMillis - LinkThread.monoMillis()) {
      link.thread.sleep(left);
    }
    if (ownReturned) {
      adjust(Listening.FEED);
    }
  }

  /**
   * Changes the subscriptions of a metered link. Only new ones are requested, because a repeated
   * one would bring all retained messages again.
   */
  private void adjust(Listening listening) {
    List<Filter> wanted =
        link.feedSubscriptions(listening, !ownReturned, link.events().awaitsEnrolment());
    List<Filter> ended = subscribed.stream().filter(old -> !wanted.contains(old)).toList();
    List<Filter> added = wanted.stream().filter(any -> !subscribed.contains(any)).toList();
    subscribed = wanted;
    try {
      if (link.line.isSlow()) {
        // Do not wait for acknowledgements, each of which takes seconds on a slow link.
        connection.resubscribe(ended, added, this::subscribed);
        return;
      }
      if (!ended.isEmpty()) {
        connection.unsubscribe(ended);
      }
      if (!added.isEmpty()) {
        Optional<MqttFault> unused = answers(added, connection.subscribe(added));
      }
    } catch (ConnectException e) {
      loss = new Loss(SILENT, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Subscribes to the tails and packets that the node needs now, and retries refused subscriptions.
   * It does not wait, because on a slow link the broker's answer may come long after the segments
   * of the previous subscription.
   *
   * @return false if the connection is lost
   */
  private boolean adjustOnDemand() {
    List<Filter> wanted = link.onDemand();
    missing.removeIf(filter -> !wanted.contains(filter) && !subscribed.contains(filter));
    List<Filter> retried = missing.takeDue(link.retryMillisMax(), LinkThread.monoMillis());
    if (wanted.equals(onDemand) && retried.isEmpty()) {
      return true;
    }
    List<Filter> ended = onDemand.stream().filter(old -> !wanted.contains(old)).toList();
    List<Filter> added = wanted.stream().filter(any -> !onDemand.contains(any)).toList();
    onDemand = wanted;
    try {
      makeRoomIf(wanted.size() > TailFilter.FILTERS_MAX || !retried.isEmpty());
      connection.resubscribe(ended, added, this::subscribed);
      connection.resubscribe(List.of(), retried, this::subscribed);
      return true;
    } catch (ConnectException e) {
      loss = new Loss(SILENT, String.valueOf(e.getMessage()));
      return false;
    }
  }

  /** Ends the spare subscriptions, to stay within {@link Topics#SUBSCRIPTIONS_MAX}. */
  private void makeRoomIf(boolean needed) throws ConnectException {
    if (needed) {
      connection.resubscribe(spare, List.of(), this::subscribed);
      spare.clear();
    }
  }

  /**
   * Records the codes of a SUBACK. Returns a fault if the link cannot work without a refused
   * filter.
   */
  private Optional<MqttFault> answers(List<Filter> filters, List<Integer> codes) {
    List<MqttFault> faults = new ArrayList<>();
    for (int i = 0; i < Math.min(filters.size(), codes.size()); i++) {
      Filter filter = filters.get(i);
      subscribed(filter, codes.get(i));
      if (filter.needed() && codes.get(i) >= BrokerConnection.REASON_REFUSED_MIN) {
        faults.add(MqttFault.ofDeniedSubscription(filter.topic(), codes.get(i), link.parties()));
      }
    }
    return faults.stream().findFirst();
  }

  private void subscribed(Filter filter, int code) {
    if (code < BrokerConnection.REASON_REFUSED_MIN) {
      missing.removeIf(filter::equals);
      return;
    }
    MqttFault fault = MqttFault.ofDeniedSubscription(filter.topic(), code, link.parties());
    if (missing.add(filter, fault, LinkThread.monoMillis())) {
      link.recorder.refused(1);
      log.warn("link={} {}", link.name(), fault.reason());
      link.thread.wake();
    }
  }

  private void announce() {
    link.up(true);
    link.listenToFeed();
    show();
    link.events().up();
  }

  /** Updates the link's status, including any topics that fail although the link is up. */
  private void show() {
    long now = LinkThread.monoMillis();
    Optional<MqttFault> denial =
        link.denials.shown().map(topic -> MqttFault.ofDeniedPublish(topic, link.parties()));
    Optional<MqttFault> fault =
        delivery.isSilent(now) ? Optional.of(MqttFault.ofSilence(link.parties())) : denial;
    State state = delivery.state(denial.isPresent(), now);
    fault = fault.or(missing::shown);
    if (link.rate.isExhausted(now)) {
      state = State.DOWN;
      fault = Optional.of(MqttFault.ofRateLimit("accepts no messages", link.parties()));
    } else if (fault.isEmpty() && link.rate.isActive(now)) {
      fault = Optional.of(MqttFault.ofRateLimit("delays messages", link.parties()));
    }
    boolean news = link.recorder.state() != state && state != State.CONNECTING;
    String reason = state == State.CONNECTING ? "waiting for the broker to accept a message" : "";
    link.recorder.enter(
        state, fault.map(MqttFault::reason).orElse(reason), fault.map(MqttFault::next).orElse(""));
    if (news && state == State.UP) {
      link.worked();
      log.info("link={} state=up broker={}", link.name(), link.parties().address());
    } else if (news) {
      log.warn("link={} state=down reason=\"{}\"", link.name(), fault.orElseThrow().reason());
    }
  }

  private void reportDown() {
    link.up(false);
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
      if (link.line.isOutdated() && !link.thread.isStopping()) {
        leave();
        return MqttFault.passing(link.line.change(), "");
      }
      if (link.readsFeed()) {
        link.line.queued(link.queue.bytes(), link.events());
      }
      // Subscribe before sending, so that the response to a request is not missed.
      if (pingSchedule.isPresent() && !subscribeAndPing(pingSchedule.get())) {
        continue;
      }
      if (!adjustOnDemand() || !sendAll()) {
        return MqttFault.ofLoss(loss.code(), loss.why(), link.parties());
      }
      if (link.thread.isStopping() && (link.queue.isIdle() || link.thread.isGraceOver())) {
        leave();
        return MqttFault.STOPPED;
      }
      if (link.queue.isIdle() || isPaced()) {
        progressMillis = LinkThread.monoMillis();
      } else if (delivery.isStalled(progressMillis, LinkThread.monoMillis())) {
        loss =
            new Loss(
                pingSchedule.isPresent() ? SILENT : -1,
                "no answer to a publish for "
                    + (LinkThread.monoMillis() - progressMillis) / 1_000
                    + " s");
        continue;
      }
      if (link.isGone(liveness)) {
        loss = new Loss(SILENT, "the broker does not answer");
        continue;
      }
      show();
      link.thread.sleep(pauseMillis());
    }
  }

  /** Subscribes and sends a ping if necessary. Returns false if the connection is lost. */
  private boolean subscribeAndPing(PingSchedule schedule) {
    if (link.readsFeed()) {
      adjust(link.listening());
    }
    long now = LinkThread.monoMillis();
    if (loss == null && schedule.pingInMillis(now) <= 0) {
      try {
        connection.ping();
        schedule.pinged(now);
      } catch (ConnectException e) {
        loss = new Loss(SILENT, String.valueOf(e.getMessage()));
      }
    }
    return loss == null;
  }

  /** Whether payloads wait only because of a rate limit. */
  private boolean isPaced() {
    return link.rate.isActive(LinkThread.monoMillis()) && link.queue.hasNext(1);
  }

  private long pauseMillis() {
    if (!connection.hasRoom() && link.queue.hasNext(limits.window())) {
      return ROOM_MILLIS;
    }
    long look = link.thread.isStopping() ? LOOK_MILLIS / 50 : LOOK_MILLIS;
    look = Math.min(look, link.peerDocuments.waitMillis(LinkThread.monoMillis()));
    if (isPaced()) {
      long gapMillis = link.rate.waitMillis(LinkThread.monoMillis());
      look = Math.min(look, gapMillis > 0 ? gapMillis : LOOK_MILLIS / 10);
    }
    long ping =
        pingSchedule
            .map(schedule -> schedule.pingInMillis(LinkThread.monoMillis()))
            .orElse(LOOK_MILLIS);
    return Math.max(1, Math.min(look, ping));
  }

  private void leave() {
    if (!link.isAbandoned()) {
      connection.leave();
    }
  }

  /**
   * Sends waiting payloads while there is room. Returns false if Paho refused one, so that this
   * client must not be used any more (rule 2).
   */
  private boolean sendAll() {
    link.releasePeerDocument();
    while (connection.hasRoom()) {
      long now = LinkThread.monoMillis();
      // While rate-limited, send one payload at a time, so that none overtakes a refused one.
      Optional<SendQueue.Item> item =
          link.rate.isActive(now)
              ? link.queue.take(1, topic -> link.rate.allows(topic, now))
              : link.queue.take(limits.window());
      if (item.isEmpty()) {
        return true;
      }
      try {
        link.rate.sent(now);
        echoes.sent(item.get().payload());
        boolean retained = item.get().retained() && limits.retains();
        if (limits.qosMax() > 0 && timer.isIdle()) {
          int bytes = item.get().payload().size();
          timer.sent(item.get().id(), bytes, link.queue.bytesInFlight() - bytes);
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
  public void arrived(String topic, byte[] payload, boolean retained) {
    delivery.heard(LinkThread.monoMillis());
    link.peerBeacons.arrived(topic, retained);
    receiver.arrived(topic, payload, retained);
    if (link.readsFeed() && !ownReturned && isOwnBeacon(topic)) {
      ownReturned = true;
      link.thread.wake();
    }
  }

  @Override
  public void answered(long itemId, int reasonCode) {
    timer.answered(itemId);
    progressMillis = LinkThread.monoMillis();
    if (ReasonCodes.isLimit(reasonCode)) {
      if (!link.rate.isActive(progressMillis)) {
        log.info("link={} reason=\"the broker is at a rate limit; slowing down\"", link.name());
      }
      link.queue.putBack(itemId, topic -> link.rate.refused(topic, LinkThread.monoMillis()));
    } else {
      link.queue.settle(itemId).ifPresent(item -> settle(item, reasonCode));
    }
    // An accepted payload gives the link's thread no work, unless others wait.
    if (reasonCode >= BrokerConnection.REASON_REFUSED_MIN
        || link.line.isSlow()
        || link.queue.hasNext(Integer.MAX_VALUE)) {
      link.thread.wake();
    }
  }

  private void settle(SendQueue.Item item, int reasonCode) {
    if (reasonCode < BrokerConnection.REASON_REFUSED_MIN) {
      link.recorder.sent(item.payload().size());
      link.rate.accepted(item.topic());
      link.denials.taken(item.topic());
      link.negotiator.concessions().taken(item.payload().size());
      delivery.taken(isOwnBeacon(item.topic()), LinkThread.monoMillis());
      item.sender().accept(Optional.empty());
      if (isHealthOfPeer(item.topic())) {
        link.peerHealth.taken();
        link.peerDocuments.accepted(item.topic(), LinkThread.monoMillis());
        link.thread.wake();
      }
    } else if (reasonCode == DisabledFeatures.PACKET_TOO_LARGE) {
      link.negotiator.concessions().tooLarge(item.payload().size());
      link.recorder.refused(1);
      item.sender().accept(Optional.of(MqttFault.TOO_LARGE));
      tooLarge = true;
    } else {
      denied = true;
      item.sender().accept(Optional.of(MqttFault.ofDeniedPublish(item.topic(), link.parties())));
      if (item.clears()) {
        link.peerDocuments.refused(item.topic(), LinkThread.monoMillis());
        return; // A broker that protects other nodes' topics clears them itself.
      }
      if (isHealthOfPeer(item.topic())) {
        if (link.peerHealth.open()) {
          log.warn(
              "link={} topic={} reason=\"the broker does not let this node publish the health of others\"",
              link.name(),
              item.topic());
        }
        link.peerHealth.denied();
        link.peerDocuments.refused(item.topic(), LinkThread.monoMillis());
        return;
      }
      link.recorder.refused(1);
      link.denials.setAside(item.topic(), item.payload().size());
      if (link.denials.denied(item.topic(), LinkThread.monoMillis())) {
        bury(item.topic());
      }
    }
    if (link.recorder.state() != State.UP || link.denials.shown().isPresent()) {
      show();
    }
  }

  private boolean isOwnBeacon(String topic) {
    return topic.equals(link.topics.topic(Channel.BEACON, 0, link.node().node()));
  }

  private boolean isHealthOfPeer(String topic) {
    return link.topics.isHealthOfPeer(topic, link.node().node());
  }

  private void bury(String topic) {
    link.recorder.refused(link.queue.forget(topic));
    log.warn("link={} topic={} state=dead reason=denied", link.name(), topic);
  }

  /**
   * Finds out what made the broker close the connection. A broker of MQTT 3.1.1 has no other way to
   * refuse a publish, so the oldest unanswered one is suspected, for its size or its topic.
   *
   * @return whether smaller packets may pass
   */
  private boolean suspectOldest() {
    if (link.rate.isActive(LinkThread.monoMillis())) {
      return false; // The rate limit explains the disconnect.
    }
    boolean byBroker =
        loss != null && loss.code() != SILENT && !denied && !link.thread.isStopping();
    Optional<SendQueue.Item> oldest = link.queue.oldestInFlight();
    if (!byBroker) {
      return false;
    }
    oldest.ifPresent(item -> link.peerDocuments.refused(item.topic(), LinkThread.monoMillis()));
    oldest.filter(SendQueue.Item::clears).ifPresent(item -> link.queue.settle(item.id()));
    if (oldest.filter(item -> !item.clears() && isHealthOfPeer(item.topic())).isPresent()) {
      link.peerHealth.suspected();
      link.queue.settle(oldest.get().id());
      return false;
    }
    oldest
        .filter(item -> !item.clears())
        .filter(item -> link.denials.suspected(item.topic(), LinkThread.monoMillis()))
        .ifPresent(item -> bury(item.topic()));
    return oldest.isPresent()
        && link.negotiator.concessions().closed(oldest.get().payload().size());
  }

  @Override
  public void lost(int reasonCode, String why) {
    if (ReasonCodes.isLimit(reasonCode)) {
      link.rate.closed(LinkThread.monoMillis());
      closedAtLimit = Optional.of(MqttFault.ofLoss(reasonCode, why, link.parties()));
    }
    loss = new Loss(reasonCode, why);
    reported.countDown();
    link.thread.wake();
  }
}
