package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.HealthDocument;
import io.echofield.swarmkit.core.node.event.RelayedNode;
import io.echofield.swarmkit.core.node.event.Send;
import io.echofield.swarmkit.core.sync.LinkLimits;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Publishes the health of peers whose topic on a broker is missing or wrong.
 *
 * <p>Nodes do not elect a gateway. Each waits for a different time, and {@link HealthTopic} leaves
 * the topic to the first node that publishes. Not thread-safe.
 */
public final class HealthGateway {
  /**
   * Delay before this node publishes a peer's health, so that the peer or its current gateway can
   * do so first.
   */
  private static final long PUBLISH_DELAY_MILLIS = 5_000;

  /** Maximum jitter added to the publishing delay, derived from the node's key. */
  private static final int JITTER_MILLIS = 15_000;

  /** Extra delay that lets a newly connected relay hear the peer again and publish its health. */
  private static final long RELAY_GRACE_MILLIS = 60_000;

  /** Minimum interval between scans for silent peers. The node never wakes up just to scan. */
  private static final long SCAN_MILLIS = 5_000;

  /**
   * Extra scan interval per peer, so that scans cost a large swarm no more CPU time than a small
   * one.
   */
  private static final long SCAN_MILLIS_PER_PEER = 100;

  // Set at construction.
  private final NodeContext node;
  private final NodeId self;
  private final long waitMillis;

  // In-memory state.
  private final SortedMap<LinkName, HealthTopics> topicsByLink = new TreeMap<>();
  private final SortedSet<NodeId> peersSeenSinceStart = new TreeSet<>();
  private final NavigableSet<NodeId> changedPeers = new TreeSet<>();
  private final SortedSet<NodeId> scheduledPeers = new TreeSet<>();
  private long scanMono = Long.MIN_VALUE;
  private long dueMono = HealthTopic.NEVER;

  // The radio links that are up.
  private final SortedSet<LinkName> radios = new TreeSet<>();

  public HealthGateway(NodeContext node) {
    this.node = node;
    this.self = node.settings.node();
    this.waitMillis =
        PUBLISH_DELAY_MILLIS + Math.floorMod(node.self.toString().hashCode(), JITTER_MILLIS);
  }

  /** Takes over the state of the instance that this one replaces, whose connections stay open. */
  public void resume(HealthGateway earlier) {
    topicsByLink.putAll(earlier.topicsByLink);
    topicsByLink.values().forEach(topics -> topics.linkDown(false));
    peersSeenSinceStart.addAll(earlier.peersSeenSinceStart);
  }

  public void linkUp(LinkName link, LinkLimits limits, long nowMono) {
    linkDown(link, false);
    if (limits.radio()) {
      radios.add(link);
    } else if (limits.retained() && limits.medium() == LinkLimits.Medium.LAN) {
      boolean documents = !node.settings.sync().linksWithoutDocuments().contains(link);
      topicsByLink.computeIfAbsent(link, any -> new HealthTopics(self)).linkUp(documents, nowMono);
    }
  }

  public void linkDown(LinkName link, boolean broken) {
    radios.remove(link);
    topics(link).ifPresent(topics -> topics.linkDown(broken));
  }

  public void linkRemoved(LinkName link) {
    radios.remove(link);
    topicsByLink.remove(link);
  }

  public boolean isRadio(LinkName link) {
    return radios.contains(link);
  }

  /**
   * Handles a peer's beacon, or a report that a member relayed. Call after updating the health
   * board.
   */
  public void onReport(Author peer) {
    node.board.peer(peer).flatMap(this::name).ifPresent(this::onReport);
  }

  private void onReport(NodeId name) {
    changedPeers.add(name);
    if (peersSeenSinceStart.size() < HealthBoard.PEERS_MAX) {
      peersSeenSinceStart.add(name);
    }
  }

  /** Handles a message on the health topic of another node. */
  public void onDocument(Event.HealthDocumentReceived event) {
    topics(event.link()).ifPresent(topics -> topics.onDocument(event));
    changedPeers.add(event.node());
  }

  /** Returns when {@link #pump} must run next. */
  public long dueMono() {
    return dueMono;
  }

  /** Writes the documents that are due. */
  public void pump(long nowMono) {
    if (nowMono >= dueMono) {
      changedPeers.addAll(scheduledPeers);
      scheduledPeers.clear();
      dueMono = HealthTopic.NEVER;
    }
    if (nowMono >= scanMono && !topicsByLink.isEmpty()) {
      node.board.peers().forEach(peer -> name(peer).ifPresent(changedPeers::add));
      scanMono = nowMono + SCAN_MILLIS + SCAN_MILLIS_PER_PEER * changedPeers.size();
    }
    changedPeers.forEach(this::update);
    changedPeers.clear();
  }

  private void update(NodeId name) {
    Optional<PeerView> view =
        node.board.viewByName(name, node.now.wallMillis()).filter(this::isMember);
    for (Map.Entry<LinkName, HealthTopics> link : topicsByLink.entrySet()) {
      if (view.isPresent() && link.getValue().isWritable()) {
        link.getValue()
            .topicOf(name)
            .ifPresent(topic -> update(link.getKey(), topic, name, view.get()));
      }
    }
  }

  private void update(LinkName link, HealthTopic topic, NodeId name, PeerView view) {
    long nowMono = node.now.monoMillis();
    HealthTopics topics = topicsByLink.get(link);
    if (view.report().filter(HealthReport::confidential).isPresent()) {
      topic.cancel();
      if (topic.current().flatMap(HealthDocument::via).isPresent()) {
        topics.onCleared(name, nowMono);
        node.out.send(new Send.OfClearedHealth(link, name));
      }
      return;
    }
    topic.setWriterReachable(isWriterReachable(link, topic, view), nowMono);
    Optional<RelayedNode> wanted =
        document(name, view, topic).filter(document -> isNeeded(link, topic, document, view));
    if (wanted.isEmpty() || hasMovedToOtherGateway(link, topic, view)) {
      topic.cancel();
      return;
    }
    long fromMono = topic.current().isEmpty() ? Math.max(nowMono, topics.settledMono()) : nowMono;
    long atMono =
        Math.max(fromMono, topic.scheduleWrite(fromMono + delayMillis(link, topic, view)));
    if (atMono <= nowMono) {
      topic.onPublished(wanted.get().toDocument(self), nowMono);
      node.out.send(new Send.OfRelayedNode(link, wanted.get()));
    } else {
      scheduledPeers.add(name);
      dueMono = Math.min(dueMono, atMono);
    }
  }

  /**
   * Returns the health document to publish for a peer; empty if this node has too little
   * information.
   */
  private Optional<RelayedNode> document(NodeId name, PeerView view, HealthTopic topic) {
    Peer peer = view.peer().orElseThrow();
    Optional<Long> reportMillis = peer.report().map(report -> report.time().wallMillis());
    if (view.state().isReachable()) {
      return reportMillis.map(
          at -> new RelayedNode(name, at, peer.session(), peer.report(), peer.version()));
    }
    boolean starting =
        peer.report().isEmpty()
            && node.engine.reachability().isReachable(peer.author(), node.now.monoMillis());
    // A peer that is known only from the store may have been forgotten on another node.
    boolean onlyInStore = topic.current().isEmpty() && !peersSeenSinceStart.contains(name);
    if (onlyInStore || ((isOnRadio(view) || starting) && !peer.isShutDown())) {
      return Optional.empty();
    }
    return reportMillis
        .or(() -> topic.current().map(shown -> shown.second() * 1_000))
        .map(at -> new RelayedNode(name, at, 0, Optional.empty(), ""));
  }

  private boolean isNeeded(LinkName link, HealthTopic topic, RelayedNode document, PeerView view) {
    long nowMono = node.now.monoMillis();
    long quietMillis = node.now.wallMillis() - view.peer().orElseThrow().lastSeenWallMillis();
    long heardMono = nowMono - Math.abs(quietMillis);
    long reportedMono = nowMono - Math.abs(node.now.wallMillis() - view.reportedWallMillis());
    long renewMillis = node.engine.reachability().documentMillis(link, false);
    long silenceTimeoutMillis =
        node.engine.reachability().silenceMillisMax(radios.isEmpty() ? link : radios.first());
    return !topicsByLink.get(link).wasClearedSince(document.node(), heardMono)
        && topic.isOutdated(
            new HealthTopic.PeerInfo(
                document.toDocument(self),
                heardMono,
                reportedMono,
                view.via().isPresent(),
                renewMillis,
                silenceTimeoutMillis),
            nowMono);
  }

  /** Whether a peer has moved from the range of this node's radio to that of another gateway. */
  private boolean hasMovedToOtherGateway(LinkName link, HealthTopic topic, PeerView view) {
    return isOnRadio(view)
        && topic.current().map(HealthDocument::state).equals(view.report().map(HealthReport::state))
        && view.via()
            .filter(via -> node.engine.reachability().isReachable(link, via, node.now.monoMillis()))
            .isPresent();
  }

  private boolean isOnRadio(PeerView view) {
    return radios.stream().anyMatch(radio -> isReachableOn(radio, view));
  }

  /**
   * Returns the delay before publishing a peer's health. A node that hears the peer directly goes
   * first, because it has all readings.
   */
  private long delayMillis(LinkName link, HealthTopic topic, PeerView view) {
    boolean vacant = topic.current().map(HealthDocument::offline).orElse(true);
    if (vacant && view.state().isReachable() && mayRelayWrite(link, view)) {
      return waitMillis + RELAY_GRACE_MILLIS;
    } else if (topic.isOwnDocument()) {
      return view.state().isReachable() ? 0 : PUBLISH_DELAY_MILLIS;
    }
    return waitMillis + (view.via().isPresent() ? JITTER_MILLIS : 0);
  }

  /**
   * Whether the member that relayed a peer's report may itself publish the peer's health on this
   * link.
   */
  private boolean mayRelayWrite(LinkName link, PeerView view) {
    return view.via()
        .flatMap(via -> node.board.viewIfReachable(via, node.now.wallMillis()))
        .filter(relay -> isReachableOn(link, relay) && !isMetered(link, relay))
        .isPresent();
  }

  private boolean isWriterReachable(LinkName link, HealthTopic topic, PeerView peer) {
    if (topic.isOwnDocument()) {
      return peer.state().isReachable();
    }
    Optional<NodeId> gateway = topic.current().flatMap(HealthDocument::via);
    Optional<PeerView> writer =
        gateway.isPresent()
            ? node.board
                .viewByName(gateway.get(), node.now.wallMillis())
                .filter(view -> !isMetered(link, view))
            : Optional.of(peer);
    return writer
        .filter(view -> view.state().isReachable() && isReachableOn(link, view))
        .isPresent();
  }

  private boolean isMember(PeerView view) {
    return node.roster.isOpen()
        || (node.roster.member(node.self).isPresent()
            && view.author().flatMap(node.roster::member).isPresent());
  }

  /** Whether a peer's end of a link is metered, in which case it no longer acts as a gateway. */
  private boolean isMetered(LinkName link, PeerView view) {
    return node.engine
        .claimLink(link)
        .filter(up -> up.peers().needsFeed(view.author().orElseThrow()))
        .isPresent();
  }

  private boolean isReachableOn(LinkName link, PeerView view) {
    return node.engine
        .reachability()
        .isReachable(link, view.author().orElseThrow(), node.now.monoMillis());
  }

  private Optional<HealthTopics> topics(LinkName link) {
    return Optional.ofNullable(topicsByLink.get(link));
  }

  /**
   * Returns the name used in a peer's topic; empty if the name is invalid or equals this node's.
   */
  private Optional<NodeId> name(Peer peer) {
    return Optional.of(peer.name())
        .filter(NodeId::isLegal)
        .map(NodeId::new)
        .filter(name -> !name.equals(self));
  }
}
