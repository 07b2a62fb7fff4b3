package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.time.Spans;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Derives a peer's state from the data in the {@link HealthBoard}.
 *
 * <p>Users want to see early that a peer went silent, so {@link #view} shows it as suspect after
 * about a minute. The node's own decisions, such as whose turn it is to claim a task, use {@link
 * #isPresent}, which is true as long as the peer's last report is valid.
 */
final class FailureDetector {
  /** A message that the transport retained is fresh for this many beacon intervals. */
  private static final int FRESH_BEACONS = 6;

  /**
   * Silence timeout of a peer that is known through a gateway's feed, in multiples of the maximum
   * report age.
   */
  private static final int FEED_TIMEOUT_FACTOR = 4;

  private static final String UNHEARD = "nothing received from it since this node started";

  private static final int RELAY_HOPS_MAX = 8;
  private static final int READINGS_MAX = 3;

  private final long maxAgeMillis;
  private final long beaconMillis;
  private final Map<Author, KnownPeer> peers;
  private final Map<Author, BeaconInterval> intervalByLivePeer;
  private final RetainedBeacons retainedBeacons;
  private final Function<Peer, String> labels;

  /**
   * Creates an instance.
   *
   * @param peers the known peers; all three collections are shared with the health board
   * @param intervalByLivePeer the peers that were reachable since this process started
   * @param retainedBeacons the retained beacons that announce their successors
   */
  FailureDetector(
      long maxAgeMillis,
      long beaconMillis,
      Map<Author, KnownPeer> peers,
      Map<Author, BeaconInterval> intervalByLivePeer,
      RetainedBeacons retainedBeacons,
      Function<Peer, String> labels) {
    this.maxAgeMillis = maxAgeMillis;
    this.beaconMillis = beaconMillis;
    this.peers = peers;
    this.intervalByLivePeer = intervalByLivePeer;
    this.retainedBeacons = retainedBeacons;
    this.labels = labels;
  }

  /** Returns the state for display, with its reason. */
  PeerView view(KnownPeer known, long now) {
    PeerView view = view(known, now, true, RELAY_HOPS_MAX);
    if (!view.isCarried() || known.peer().isShutDown()) {
      return view;
    }
    // Nobody waits for the beacons of such a station, so it is never merely suspect.
    return newView(
        view.state() == PeerState.SUSPECT ? PeerState.OFFLINE : view.state(),
        "no news since the last visit",
        known.peer().lastSeenWallMillis(),
        known);
  }

  /** Whether the peer reported its health lately and is not known to be gone. */
  boolean isPresent(KnownPeer known, long now) {
    return view(known, now, false, RELAY_HOPS_MAX).state().isReachable();
  }

  /**
   * Returns the state and its reason.
   *
   * @param suspectEarly whether a peer that sends nothing for unusually long is suspect
   * @param hopsLeft maximum number of relaying members to follow
   */
  private PeerView view(KnownPeer known, long now, boolean suspectEarly, int hopsLeft) {
    Peer peer = known.peer();
    long lastSeen = peer.lastSeenWallMillis();
    if (peer.sentShutdownNotice()) {
      return newView(PeerState.OFFLINE, "its agent has stopped", lastSeen, known);
    }
    boolean pauses = retainedBeacons.ifPausing(peer, now).isPresent();
    if (known.suspectSince().isPresent() && !(known.isCutOff() && pauses)) {
      return disconnectedView(known, known.suspectSince().getAsLong(), now);
    }
    long quiet = now - lastSeen;
    // Ignore a brief loss of the gateway that sends the feed, because another one soon takes over.
    boolean follows = !known.viaFeed() || quiet > maxAgeMillis;
    Optional<PeerView> member =
        known
            .via()
            .filter(via -> follows && hopsLeft > 0 && peers.containsKey(via))
            .map(via -> view(peers.get(via), now, suspectEarly, hopsLeft - 1));
    if (member.filter(via -> !via.state().isReachable()).isPresent()) {
      PeerView via = member.get();
      String reason = via.label() + " is " + via.state().word();
      return newView(via.state(), reason, via.sinceWallMillis(), known);
    }
    long fresh =
        retainedBeacons
            .of(peer.author())
            .map(retainedBeacons::freshMillis)
            .orElse(FRESH_BEACONS * beaconMillis);
    if (quiet > fresh && !pauses && !isHeardSinceStart(known)) {
      return silentView(UNHEARD, lastSeen, known);
    }
    long longest = Math.max(maxAgeMillis, silenceTimeoutMillis(known));
    if (quiet > longest) {
      String longer = "nothing received for longer than " + Spans.exact(longest);
      return silentView(longer, lastSeen, known);
    }
    if (quiet < -maxAgeMillis) {
      return silentView("its last-seen time is in the future by this node's clock", now, known);
    }
    if (peer.report().isEmpty()) {
      return silentView("reachable, but it has not reported its health yet", lastSeen, known);
    }
    HealthReport report = peer.report().get();
    PeerState state = PeerState.of(report.state());
    Optional<String> suspicion =
        suspectEarly && state.isReachable() && !pauses ? suspicion(known, now) : Optional.empty();
    return suspicion
        .map(reason -> newView(PeerState.SUSPECT, reason, lastSeen, known))
        .orElseGet(() -> newView(state, reason(report), known.stateSince(), known));
  }

  /** Whether the next beacon of a peer, or of the feed that reports it, should have come. */
  boolean isOverdue(KnownPeer known, long now) {
    Peer peer = known.peer();
    BeaconInterval interval = intervalByLivePeer.get(peer.author());
    if (interval != null) {
      return interval.isOverdue(now - peer.lastSeenWallMillis());
    }
    return !known.viaFeed()
        && retainedBeacons
            .of(peer.author())
            .filter(beacon -> beacon.isLiveBeaconOverdue(peer.lastSeenWallMillis(), now))
            .isPresent();
  }

  /** Whether more than a stored or retained message shows that a peer is running. */
  boolean isHeardSinceStart(KnownPeer known) {
    return known.viaFeed() || intervalByLivePeer.containsKey(known.peer().author());
  }

  /** Returns the silence timeout of a reachable peer. */
  private long silenceTimeoutMillis(KnownPeer known) {
    BeaconInterval interval = intervalByLivePeer.get(known.peer().author());
    if (known.viaFeed()) {
      return FEED_TIMEOUT_FACTOR * maxAgeMillis;
    }
    return interval == null ? 0 : interval.silenceTimeoutMillis();
  }

  /**
   * Returns why a directly connected peer is suspect; empty unless it has been silent for unusually
   * long. No broker reports the loss of a node on a shared folder or behind a failed network, or of
   * one that dies while the broker is down.
   */
  private Optional<String> suspicion(KnownPeer known, long now) {
    if (known.via().isPresent() || known.viaFeed()) {
      return Optional.empty();
    }
    long lastSeen = known.peer().lastSeenWallMillis();
    BeaconInterval interval = intervalByLivePeer.get(known.peer().author());
    if (interval == null) {
      return retainedBeacons
          .of(known.peer().author())
          .filter(beacon -> !beacon.isRare() && beacon.isLiveBeaconOverdue(lastSeen, now))
          .map(_ -> UNHEARD);
    }
    return interval.isSuspiciousSilence(now - lastSeen)
        ? Optional.of("nothing received for " + Spans.approximate(now - lastSeen))
        : Optional.empty();
  }

  private PeerView disconnectedView(KnownPeer known, long since, long now) {
    long timeout = HealthBoard.MISSED_BEACONS * beaconMillis;
    if (now - since < timeout) {
      return newView(PeerState.SUSPECT, "its connection broke", since, known);
    }
    String reason = "its connection broke and it missed " + HealthBoard.MISSED_BEACONS + " beacons";
    return newView(PeerState.OFFLINE, reason, since + timeout, known);
  }

  private PeerView silentView(String reason, long since, KnownPeer known) {
    return newView(PeerState.SILENT, reason, since, known);
  }

  private PeerView newView(PeerState state, String reason, long since, KnownPeer known) {
    Peer peer = known.peer();
    return new PeerView(
        labels.apply(peer),
        state,
        reason,
        since,
        Optional.of(peer.author()),
        Optional.of(peer),
        known.via(),
        known.viaFeed(),
        known.reportedMillis());
  }

  /** Returns a summary of the report's worst readings. */
  private static String reason(HealthReport report) {
    List<String> worst = report.worst(READINGS_MAX).map(ReadingText::of).toList();
    return worst.isEmpty() ? "reported by the node itself" : String.join(", ", worst);
  }
}
