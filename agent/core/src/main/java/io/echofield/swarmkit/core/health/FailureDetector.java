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
  private static final int FED_AGES = 4;

  private static final int MEMBERS_MAX = 8;
  private static final int READINGS_MAX = 3;

  private final long maxAgeMillis;
  private final long beaconMillis;
  private final Map<Author, KnownPeer> peers;
  private final Map<Author, BeaconInterval> live;
  private final Map<Author, Long> retained;
  private final Function<Peer, String> labels;

  /**
   * Creates an instance.
   *
   * @param peers the known peers; all three maps are shared with the health board
   * @param live the peers that were reachable since this process started
   * @param retained how long each peer's retained message stays fresh, if that differs from the
   *     default
   */
  FailureDetector(
      long maxAgeMillis,
      long beaconMillis,
      Map<Author, KnownPeer> peers,
      Map<Author, BeaconInterval> live,
      Map<Author, Long> retained,
      Function<Peer, String> labels) {
    this.maxAgeMillis = maxAgeMillis;
    this.beaconMillis = beaconMillis;
    this.peers = peers;
    this.live = live;
    this.retained = retained;
    this.labels = labels;
  }

  /** Returns the state for display, with its reason. */
  PeerView view(KnownPeer known, long now) {
    return view(known, now, true, MEMBERS_MAX);
  }

  /** Whether the peer reported its health lately and is not known to be gone. */
  boolean isPresent(KnownPeer known, long now) {
    return view(known, now, false, MEMBERS_MAX).state().isThere();
  }

  /**
   * Returns the state and its reason.
   *
   * @param impatient whether a peer that sends nothing for unusually long is suspect
   * @param members maximum number of relaying members to follow
   */
  private PeerView view(KnownPeer known, long now, boolean impatient, int members) {
    Peer peer = known.peer();
    long heard = peer.heardWallMillis();
    if (peer.goodbye()) {
      return as(PeerState.OFFLINE, "its agent has stopped", heard, known);
    }
    if (known.suspectSince().isPresent()) {
      return disconnected(known, known.suspectSince().getAsLong(), now);
    }
    long quiet = now - heard;
    // Ignore a brief loss of the gateway that sends the feed, because another one soon takes over.
    boolean follows = !known.fed() || quiet > maxAgeMillis;
    Optional<PeerView> member =
        known
            .via()
            .filter(via -> follows && members > 0 && peers.containsKey(via))
            .map(via -> view(peers.get(via), now, impatient, members - 1));
    if (member.filter(via -> !via.state().isThere()).isPresent()) {
      PeerView via = member.get();
      String reason = via.label() + " is " + via.state().word();
      return as(via.state(), reason, via.sinceWallMillis(), known);
    }
    long fresh = retained.getOrDefault(peer.author(), FRESH_BEACONS * beaconMillis);
    if (quiet > fresh && !live.containsKey(peer.author()) && !known.fed()) {
      return silent("nothing received from it since this node started", heard, known);
    }
    long longest = Math.max(maxAgeMillis, patienceMillis(known));
    if (quiet > longest) {
      String longer = "nothing received for longer than " + Spans.exact(longest);
      return silent(longer, heard, known);
    }
    if (quiet < -maxAgeMillis) {
      return silent("last reachable at a time that this node's clock has not reached", now, known);
    }
    if (peer.report().isEmpty()) {
      return silent("reachable, but it has not reported its health yet", heard, known);
    }
    HealthReport report = peer.report().get();
    PeerState state = PeerState.of(report.state());
    if (impatient && state.isThere() && isQuiet(known, quiet)) {
      return as(PeerState.SUSPECT, "nothing received for " + Spans.about(quiet), heard, known);
    }
    return as(state, reason(report), known.stateSince(), known);
  }

  /** Returns the silence timeout of a reachable peer. */
  private long patienceMillis(KnownPeer known) {
    BeaconInterval rhythm = live.get(known.peer().author());
    if (known.fed()) {
      return FED_AGES * maxAgeMillis;
    }
    return rhythm == null ? 0 : rhythm.patienceMillis();
  }

  /**
   * Whether a directly connected peer has been silent for unusually long. No broker reports the
   * loss of a node on a shared folder or behind a failed network.
   */
  private boolean isQuiet(KnownPeer known, long quietMillis) {
    BeaconInterval rhythm = live.get(known.peer().author());
    return known.via().isEmpty()
        && !known.fed()
        && rhythm != null
        && rhythm.isBrokenBy(quietMillis);
  }

  private PeerView disconnected(KnownPeer known, long since, long now) {
    long patience = HealthBoard.MISSED_BEACONS * beaconMillis;
    if (now - since < patience) {
      return as(PeerState.SUSPECT, "its connection broke", since, known);
    }
    String reason = "its connection broke and it missed " + HealthBoard.MISSED_BEACONS + " beacons";
    return as(PeerState.OFFLINE, reason, since + patience, known);
  }

  private PeerView silent(String reason, long since, KnownPeer known) {
    return as(PeerState.SILENT, reason, since, known);
  }

  private PeerView as(PeerState state, String reason, long since, KnownPeer known) {
    Peer peer = known.peer();
    return new PeerView(
        labels.apply(peer),
        state,
        reason,
        since,
        Optional.of(peer.author()),
        Optional.of(peer),
        known.via(),
        known.fed(),
        known.reportedMillis());
  }

  /** Names the worst readings. */
  private static String reason(HealthReport report) {
    List<String> worst = report.worst(READINGS_MAX).map(ReadingText::of).toList();
    return worst.isEmpty() ? "by its own report" : String.join(", ", worst);
  }
}
