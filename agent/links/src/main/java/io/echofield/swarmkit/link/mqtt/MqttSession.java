package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectException;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Filter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  /** Paho has room again a moment after it reported an answer. */
  private static final long ROOM_MILLIS = 1;

  /**
   * Longest wait for the own retained beacon before a metered link reports that it is up. Brokers
   * send it immediately after their answer to the subscription.
   */
  private static final long OWN_MILLIS_MAX = 500;

  /** Stands for a reason code: the broker did not close the connection but stopped answering. */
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

  // fixed
  private final MqttLink link;
  private final BrokerConnection connection;
  private final DeliveryGate gate = new DeliveryGate();
  private final EchoFilter echoes = new EchoFilter();
  private final Receiver receiver;
  private final DeliveryMonitor delivery = new DeliveryMonitor();

  // from the broker's CONNACK
  private ConnectionLimits limits = ConnectionLimits.defaults();

  // on a metered link
  private volatile Optional<PingSchedule> pingSchedule = Optional.empty();
  private List<Filter> subscribed = List.of();

  // on any link
  private List<Filter> onDemand = List.of();

  // set by Paho's threads
  private volatile Loss loss;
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
   * @param in this session's own
   */
  Ending run(ConnectNegotiator.Admitted<MqttSession> in) throws InterruptedException {
    long upSinceMillis = Long.MAX_VALUE;
    MqttFault fault;
    try {
      limits =
          ConnectionLimits.of(in.answer(), link.negotiator.concessions(), link.topics.bytesMax());
      pingSchedule = link.pingSchedule(in.line(), in.answer());
      Optional<MqttFault> refused = link.agreed(limits).or(this::subscribeAll);
      if (refused.isPresent()) {
        return new Ending(refused.get(), 0);
      }
      if (pingSchedule.isPresent() && limits.retains()) {
        awaitOwn();
      }
      if (link.thread.isStopping()) {
        leave();
        return new Ending(MqttFault.STOPPED, 0);
      }
      upSinceMillis = LinkThread.monoMillis();
      gate.open(this::announce);
      fault = serve(in.liveness());
      if (loss != null) {
        pingSchedule.ifPresent(ended -> ended.lost(LinkThread.monoMillis()));
      }
    } finally {
      connection.abandon();
      reportDown();
    }
    boolean again = suspectOldest() || tooLarge;
    return new Ending(fault, LinkThread.monoMillis() - upSinceMillis, again);
  }

  private Optional<MqttFault> subscribeAll() {
    try {
      for (List<Filter> filters : link.filters()) {
        Optional<MqttFault> refused = subscribe(filters);
        if (refused.isPresent()) {
          return refused;
        }
        subscribed = filters;
      }
      if (pingSchedule.isEmpty()) {
        // Last, since a provider may limit the subscriptions.
        for (List<Filter> filters : link.peerBeacons.byName(link.node().node())) {
          Optional<MqttFault> unused = subscribe(filters);
        }
      }
      onDemand = link.onDemand();
      if (!onDemand.isEmpty()) {
        Optional<MqttFault> unused = subscribe(onDemand); // it is in the log
      }
      return Optional.empty();
    } catch (ConnectException e) {
      return Optional.of(MqttFault.ofConnect(e, link.parties()));
    }
  }

  /**
   * Waits for this node's own retained beacon, so that its subscription ends before the node sends
   * the next one. The first connection to a broker waits in vain.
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
   * one would bring all retained messages again. Those that the broker refuses are not tried again
   * on this connection.
   */
  private void adjust(Listening listening) {
    List<Filter> wanted =
        link.topics.meteredSubscriptions(
            link.node().node(), listening, !ownReturned, link.events().awaitsEnrolment());
    List<Filter> ended = subscribed.stream().filter(old -> !wanted.contains(old)).toList();
    List<Filter> added = wanted.stream().filter(any -> !subscribed.contains(any)).toList();
    subscribed = wanted;
    try {
      if (!ended.isEmpty()) {
        connection.unsubscribe(ended);
      }
      if (!added.isEmpty()) {
        Optional<MqttFault> unused = subscribe(added); // it is in the log
      }
    } catch (ConnectException e) {
      loss = new Loss(SILENT, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Subscribes to the tails and packets that the node needs now. It does not wait, because on a
   * slow line the broker's answer may come long after the segments of the previous subscription.
   *
   * @return false if the connection is lost
   */
  private boolean adjustOnDemand() {
    List<Filter> wanted = link.onDemand();
    if (wanted.equals(onDemand)) {
      return true;
    }
    List<Filter> ended = onDemand.stream().filter(old -> !wanted.contains(old)).toList();
    List<Filter> added = wanted.stream().filter(any -> !onDemand.contains(any)).toList();
    onDemand = wanted;
    try {
      connection.resubscribe(ended, added);
      return true;
    } catch (ConnectException e) {
      loss = new Loss(SILENT, String.valueOf(e.getMessage()));
      return false;
    }
  }

  private Optional<MqttFault> subscribe(List<Filter> filters) throws ConnectException {
    List<Integer> codes = connection.subscribe(filters);
    List<MqttFault> faults = new ArrayList<>();
    for (int i = 0; i < filters.size(); i++) {
      int code = i < codes.size() ? codes.get(i) : 0;
      if (code >= BrokerConnection.REASON_REFUSED_MIN) {
        link.recorder.refused(1);
        MqttFault fault =
            MqttFault.ofDeniedSubscription(filters.get(i).topic(), code, link.parties());
        log.warn("link={} {}", link.name(), fault.reason());
        if (filters.get(i).needed()) {
          faults.add(fault);
        }
      }
    }
    return faults.stream().findFirst();
  }

  private void announce() {
    link.up(true);
    link.listenToFeed();
    show();
    link.events().up();
  }

  /** Shows whether the connection is useful, and what it does not carry although it is up. */
  private void show() {
    long now = LinkThread.monoMillis();
    Optional<MqttFault> denial =
        link.denials.shown().map(topic -> MqttFault.ofDeniedPublish(topic, link.parties()));
    Optional<MqttFault> fault =
        delivery.isSilent(now) ? Optional.of(MqttFault.ofSilence(link.parties())) : denial;
    State state = delivery.state(denial.isPresent(), now);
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
      // Before sending, so that the answer to a request finds its subscription.
      if (pingSchedule.isPresent() && !tendMetered(pingSchedule.get())) {
        continue;
      }
      if (!adjustOnDemand() || !sendAll()) {
        return MqttFault.ofLoss(loss.code(), loss.why(), link.parties());
      }
      if (link.thread.isStopping() && (link.queue.isIdle() || link.thread.isGraceOver())) {
        leave();
        return MqttFault.STOPPED;
      }
      if (link.queue.isIdle()) {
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
  private boolean tendMetered(PingSchedule schedule) {
    adjust(link.listening());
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

  private long pauseMillis() {
    if (!connection.hasRoom() && link.queue.hasNext(limits.window())) {
      return ROOM_MILLIS;
    }
    long look = link.thread.isStopping() ? LOOK_MILLIS / 50 : LOOK_MILLIS;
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
    while (connection.hasRoom()) {
      Optional<SendQueue.Item> item = link.queue.take(limits.window());
      if (item.isEmpty()) {
        return true;
      }
      try {
        echoes.sent(item.get().payload());
        boolean retained = item.get().retained() && limits.retains();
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
    if (pingSchedule.isPresent() && !ownReturned && isOwnBeacon(topic)) {
      ownReturned = true;
      link.thread.wake();
    }
  }

  @Override
  public void answered(long itemId, int reasonCode) {
    progressMillis = LinkThread.monoMillis();
    link.queue.settle(itemId).ifPresent(item -> settle(item, reasonCode));
    link.thread.wake();
  }

  private void settle(SendQueue.Item item, int reasonCode) {
    if (reasonCode < BrokerConnection.REASON_REFUSED_MIN) {
      link.recorder.sent(item.payload().size());
      link.denials.taken(item.topic());
      link.negotiator.concessions().taken(item.payload().size());
      delivery.taken(isOwnBeacon(item.topic()), LinkThread.monoMillis());
      item.sender().accept(Optional.empty());
      if (isHealthOfPeer(item.topic())) {
        link.peerHealth.taken();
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
        return; // a broker that protects the topics of others clears them itself
      }
      if (isHealthOfPeer(item.topic())) {
        link.peerHealth.denied();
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
    boolean byBroker =
        loss != null && loss.code() != SILENT && !denied && !link.thread.isStopping();
    Optional<SendQueue.Item> oldest = link.queue.oldestInFlight().filter(item -> byBroker);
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
    loss = new Loss(reasonCode, why);
    link.thread.wake();
  }
}
