package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.time.ClockStep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Keeps the newest health report of every other node.
 *
 * <p>A node's reports are ordered by their stamps (session, counter), never by arrival. Times use
 * this node's wall clock and serve only for display and for the age of a report. Peers never
 * expire; only {@link #forget} and {@link #remove} drop them. All lists have a fixed order. Not
 * thread-safe; does no I/O.
 */
public final class HealthBoard {
  /** Maximum number of peers. A full board ignores new ones. */
  public static final int PEERS_MAX = 16_384;

  /** A peer whose connection broke counts as offline after this many beacon intervals. */
  static final int MISSED_BEACONS = 3;

  // Set at construction.
  private final long maxAgeMillis;
  private final long beaconMillis;
  private final RetainedBeacons retainedBeacons;
  private final FailureDetector failureDetector;

  // Persistent state, rebuilt by restore().
  private final NavigableMap<Author, KnownPeer> peerByAuthor = new TreeMap<>();
  private final SortedMap<String, SortedSet<Author>> authorsByName = new TreeMap<>();
  private final SortedMap<Author, Peer> tombstones = new TreeMap<>();

  // State derived from the roster and the configuration.
  private SortedSet<Author> removedAuthors = new TreeSet<>();
  private final ExpectedNodes expectedNodes = new ExpectedNodes();

  // Peers known only from the store, which does not record whether they were reached directly.
  private final SortedSet<Author> restoredPeers = new TreeSet<>();

  // Beacon intervals of the peers that have been reachable since the process started.
  private final SortedMap<Author, BeaconInterval> intervalByLivePeer = new TreeMap<>();

  // For each peer restored from a disk image, the time of its last report before that. Not
  // persisted.
  private final SortedMap<Author, Long> supersededUntilByPeer = new TreeMap<>();

  private final CarriedReports carriedReports = new CarriedReports();

  /**
   * Creates an empty board.
   *
   * @param maxAgeMillis age at which a report expires, 1 or more
   * @param beaconMillis how often a reachable peer sends a beacon, 1 or more
   */
  public HealthBoard(long maxAgeMillis, long beaconMillis) {
    if (maxAgeMillis < 1 || beaconMillis < 1) {
      throw new IllegalArgumentException(
          "maximum age and beacon interval must be at least 1 ms but were "
              + maxAgeMillis
              + " and "
              + beaconMillis);
    }
    this.maxAgeMillis = maxAgeMillis;
    this.beaconMillis = beaconMillis;
    this.retainedBeacons = new RetainedBeacons(maxAgeMillis, reportIntervalMillis());
    this.failureDetector =
        new FailureDetector(
            maxAgeMillis,
            beaconMillis,
            peerByAuthor,
            intervalByLivePeer,
            retainedBeacons,
            this::label);
  }

  /** Adds the peers stored before a restart. Call before anything else. */
  public void restore(Collection<Peer> peers) {
    for (Peer peer : peers) {
      if (peer.isTombstone()) {
        tombstones.put(peer.author(), peer);
      } else {
        put(peer.hasCarriedReport() ? carriedReports.restore(peer) : KnownPeer.of(peer));
        restoredPeers.add(peer.author());
      }
    }
  }

  /**
   * Copies the state of the previous board when the core is rebuilt. Call before any other method.
   */
  public void resume(HealthBoard earlier) {
    tombstones.putAll(earlier.tombstones);
    carriedReports.resume(earlier.carriedReports);
    earlier.peerByAuthor.values().forEach(this::put);
    restoredPeers.addAll(earlier.restoredPeers);
    intervalByLivePeer.putAll(earlier.intervalByLivePeer);
    retainedBeacons.resume(earlier.retainedBeacons);
    supersededUntilByPeer.putAll(earlier.supersededUntilByPeer);
  }

  /** Lists these nodes as silent until a node of that name is reachable. */
  public void expect(Collection<NodeId> names, long nowWallMillis) {
    expectedNodes.expect(names, nowWallMillis);
  }

  /**
   * Lists these members as silent until something is received from them.
   *
   * @param others all members but this node
   * @param hasEntries whether this node has entries of a member
   */
  public void setMembers(SortedMap<Author, EnrolledMember> others, Predicate<Author> hasEntries) {
    expectedNodes.setMembers(others, hasEntries);
  }

  /**
   * Adjusts all stored times after a step of this node's wall clock.
   *
   * @return the peers whose stored time changed
   */
  public List<Peer> onClockStep(ClockStep step) {
    expectedNodes.onClockStep(step);
    intervalByLivePeer.replaceAll((author, interval) -> interval.adjustedFor(step));
    retainedBeacons.onClockStep(step);
    List<Peer> changed = new ArrayList<>();
    for (KnownPeer before : List.copyOf(peerByAuthor.values())) {
      KnownPeer moved = before.adjustedFor(step);
      put(moved);
      if (!moved.peer().equals(before.peer())) {
        changed.add(moved.peer());
      }
    }
    return changed;
  }

  /**
   * Applies a peer's report about itself.
   *
   * <p>Fields that it leaves out (empty name, key or report) keep their values. {@code
   * heardWallMillis} is when the message was sent, as far as that is known: now for a live frame,
   * earlier for a retained one or a file.
   *
   * @return the peer record to store; empty if the message is not newer, or if the board is full
   */
  public Optional<Peer> offer(Peer update) {
    return offer(update, Optional.empty(), false);
  }

  /**
   * Applies a peer's current report even though its stamp is not the newest. A peer that was
   * restored from a disk image repeats old stamps. Any member can also forge too high a stamp,
   * which would make that peer appear permanently silent.
   *
   * @param signed whether the peer signed the report; evaluated only if needed
   * @return the peer record to store; empty if the report is old, or the peer is neither restarted
   *     nor silent
   */
  public Optional<Peer> offerIgnoringStamp(
      Peer update, BooleanSupplier signed, long nowWallMillis) {
    KnownPeer before = peerByAuthor.get(update.author());
    if (before == null) {
      return Optional.empty();
    }
    boolean current = Math.abs(nowWallMillis - update.reportedMillis()) <= maxAgeMillis;
    boolean back = isFromLaterProcess(update, before.peer());
    // If either clock is wrong, no report looks current, but the peer's own times still advance.
    boolean showsLife =
        update.reportedMillis() > before.peer().reportedMillis()
            || (current && !before.peer().sentShutdownNotice());
    boolean applies = (back && current) || (showsLife && isSilent(before, nowWallMillis));
    if (!applies || !signed.getAsBoolean()) {
      return Optional.empty();
    }
    if (back) {
      supersededUntilByPeer.put(update.author(), before.peer().reportedMillis());
    }
    put(before.mergedWith(update, maxAgeMillis).withRoute(Optional.empty(), false));
    return peer(update.author());
  }

  /** Whether a peer is silent, even if it is listed as offline because its connection ended. */
  private boolean isSilent(KnownPeer known, long nowWallMillis) {
    return nowWallMillis - known.peer().lastSeenWallMillis() > maxAgeMillis
        || failureDetector.view(known, nowWallMillis).state() == PeerState.SILENT;
  }

  /**
   * Whether a report comes from a process that started after the known report, or from a duplicate
   * node that still runs after the known shutdown. All times are by the peer's clock.
   */
  private static boolean isFromLaterProcess(Peer update, Peer before) {
    if (before.report().isEmpty()) {
      return false;
    } else if (before.isShutDown()) {
      return update.reportedMillis() > before.reportedMillis();
    }
    // The uptime is rounded down.
    return update
        .report()
        .map(report -> report.time().wallMillis() - (report.uptimeSeconds() + 1) * 1_000)
        .filter(started -> started > before.reportedMillis())
        .isPresent();
  }

  /**
   * Whether a report predates a restore of its node. Brokers and gateways may still resend such
   * reports.
   */
  private boolean isSuperseded(Peer update) {
    Long last = supersededUntilByPeer.get(update.author());
    return last != null
        && update.report().isPresent()
        && update.reportedMillis() <= last
        && last - update.reportedMillis() <= maxAgeMillis;
  }

  /**
   * Applies a report that a member relays about a node that this node cannot reach. If the node was
   * recently reachable, the report applies only if it dates from after the node went silent.
   *
   * @param via the reporting member
   * @param suspect whether that member regards the node as lost
   * @param fromFeed whether the report is from a feed, which this node receives instead of its
   *     peers' beacons
   * @return as {@link #offer(Peer)}
   */
  public Optional<Peer> offerRelayed(
      Peer update, Author via, boolean suspect, boolean fromFeed, long nowWallMillis) {
    KnownPeer before = peerByAuthor.get(update.author());
    boolean direct =
        before != null
            && !fromFeed
            && !restoredPeers.contains(update.author())
            && !isRelayedReportNewer(before, update);
    if (direct && !hasMissedReport(update, before.peer())) {
      return Optional.empty();
    }
    Optional<Peer> after = offer(carriedReports.complete(update), Optional.of(via), fromFeed);
    KnownPeer now = peerByAuthor.get(update.author());
    boolean same =
        now != null
            && (fromFeed
                ? now.peer().session() == update.session() && !isOutdated(update, now.peer())
                : now.via().isPresent() && !now.peer().hasNewerStampThan(update));
    // A gateway that has restarted knows only a stored report, which is older than its last relay.
    boolean isFromRoute = now != null && !fromFeed && now.via().equals(Optional.of(via));
    // Only the feed may mark a peer known through the feed as suspect, because the feed would not
    // correct another member's mistake.
    if (suspect
        && (same || isFromRoute)
        && now.suspectSince().isEmpty()
        && (fromFeed || !now.viaFeed())) {
      // A relayed report may be days old. In that case, date the loss from the report, not from
      // now.
      long lastSeen = now.peer().lastSeenWallMillis();
      put(
          now.asSuspect(
              !fromFeed && nowWallMillis - lastSeen > maxAgeMillis ? lastSeen : nowWallMillis));
    } else if (!suspect && same && fromFeed && !now.viaFeed()) {
      // The report is unchanged, but from now on the peer is tracked through this member's feed.
      long lastSeen = Math.max(now.peer().lastSeenWallMillis(), update.lastSeenWallMillis());
      KnownPeer there = now.via().isPresent() ? now.withoutSuspicion() : now;
      put(there.withRoute(Optional.of(via), true).withLastSeen(lastSeen));
    }
    if (fromFeed && !same && now != null && now.viaFeed() && (suspect || update.isShutDown())) {
      stopTrackingViaFeed(now);
    }
    return after;
  }

  /**
   * Applies a report that a station has signed for a carrier.
   *
   * @param memberSinceMillis when the station joined
   * @return the peer record to store; empty if the report adds nothing
   */
  public Optional<Peer> offerCarried(Peer signed, long memberSinceMillis, long nowWallMillis) {
    Author author = signed.author();
    Optional<KnownPeer> before = Optional.ofNullable(peerByAuthor.get(author));
    Optional<KnownPeer> last =
        before.or(() -> Optional.ofNullable(tombstones.get(author)).map(KnownPeer::of));
    if (before.isEmpty() && peerByAuthor.size() >= PEERS_MAX) {
      return Optional.empty();
    }
    boolean isReachable = before.isPresent() && viewIfReachable(author, nowWallMillis).isPresent();
    Optional<KnownPeer> after =
        carriedReports.apply(last, isReachable, signed, memberSinceMillis, nowWallMillis);
    if (after.isPresent()) {
      put(after.get());
      tombstones.remove(author);
    }
    return after.map(KnownPeer::peer);
  }

  /**
   * Lets a peer time out unless there is news of it. If a feed calls a peer gone on outdated
   * evidence, the peer may be alive, but the feed's later messages do not confirm that.
   */
  private void stopTrackingViaFeed(KnownPeer known) {
    Peer peer = known.peer();
    put(known.withRoute(Optional.empty(), false));
    intervalByLivePeer.put(
        peer.author(),
        new BeaconInterval(peer.lastSeenWallMillis(), false, reportIntervalMillis()));
  }

  /**
   * Whether a relayed report is much older than the known one, which suggests that the relaying
   * member was itself cut off. Both times are by the reported node's clock.
   */
  private boolean isOutdated(Peer update, Peer now) {
    return update.report().isPresent()
        && update.reportedMillis() < now.reportedMillis() - reportIntervalMillis();
  }

  /**
   * Returns the silence timeout for an announced message interval. It allows for one lost message
   * and a late successor.
   */
  public static long silenceTimeoutMillis(long announcedMillis) {
    return announcedMillis * 5 / 2;
  }

  /** Returns the usual time between two complete reports of a node. */
  private long reportIntervalMillis() {
    return maxAgeMillis * 2 / 5;
  }

  /**
   * Whether a relayed report is recent enough to show that a peer was alive after direct contact
   * was lost.
   */
  private boolean isRelayedReportNewer(KnownPeer before, Peer update) {
    BeaconInterval interval = intervalByLivePeer.get(before.peer().author());
    long timeout =
        Math.max(
            MISSED_BEACONS * beaconMillis, interval == null ? 0 : interval.silenceTimeoutMillis());
    long silent = before.peer().lastSeenWallMillis() + timeout;
    return before.via().isPresent()
        || update.lastSeenWallMillis() > before.suspectSince().orElse(silent);
  }

  private Optional<Peer> offer(Peer update, Optional<Author> via, boolean viaFeed) {
    KnownPeer before = peerByAuthor.get(update.author());
    Peer gone = tombstones.get(update.author());
    if (removedAuthors.contains(update.author())
        || isSuperseded(update)
        || (gone != null && !update.hasNewerStampThan(gone))) {
      return Optional.empty();
    }
    if (before == null && peerByAuthor.size() >= PEERS_MAX) {
      return Optional.empty();
    }
    if (before != null
        && !update.hasNewerStampThan(before.peer())
        && !hasMissedReport(update, before.peer())
        && !CarriedReports.addsMarker(update, before.peer())) {
      return Optional.empty();
    }
    KnownPeer after =
        before == null ? KnownPeer.of(update) : before.mergedWith(update, maxAgeMillis);
    if (before != null && before.viaFeed() && !after.peer().isShutDown()) {
      // The feed may have confirmed the peer as reachable after this message was sent.
      after =
          after.withLastSeen(
              Math.max(update.lastSeenWallMillis(), before.peer().lastSeenWallMillis()));
    }
    tombstones.remove(update.author());
    restoredPeers.remove(update.author());
    put(after.withRoute(via, viaFeed));
    return Optional.of(after.peer());
  }

  /**
   * Records that a live message of a peer arrived.
   *
   * @param radio whether the message came by radio
   * @param announcedMillis the announced maximum time until the next message; 0 if unknown
   */
  public void onLiveMessage(Author author, boolean radio, long announcedMillis) {
    restoredPeers.remove(author);
    KnownPeer peer = peerByAuthor.get(author);
    if (peer != null) {
      long lastSeen = peer.peer().lastSeenWallMillis();
      intervalByLivePeer.compute(
          author,
          (same, before) ->
              before == null
                  ? new BeaconInterval(lastSeen, radio, announcedMillis)
                  : before.next(lastSeen, radio, announcedMillis));
    }
  }

  /**
   * Records a live message from a member that can reach this peer. After a restart, that member
   * becomes the route to the peer, even if its report is no newer than the stored one.
   *
   * @param via that member
   * @param viaFeed whether that member sends a feed of all changes. If the feed stops, this node
   *     listens to the peer directly
   */
  public void onRelayedMessage(Author author, Author via, boolean viaFeed) {
    KnownPeer peer = peerByAuthor.get(author);
    if (peer != null) {
      if (restoredPeers.remove(author) && !peer.viaFeed()) {
        put(peer.withRoute(Optional.of(via), false));
      }
      long announcedMillis = viaFeed ? reportIntervalMillis() : maxAgeMillis;
      intervalByLivePeer.putIfAbsent(
          author, new BeaconInterval(peer.peer().lastSeenWallMillis(), false, announcedMillis));
    }
  }

  /** Records that the transport retained a complete message of a peer. */
  public void onRetainedMessage(Author author, RetainedBeacon beacon) {
    peer(author).ifPresent(peer -> retainedBeacons.put(peer, beacon));
  }

  /** Records that no peer can be pausing on a link any longer, because it is down. */
  public void endPauses(LinkName link) {
    retainedBeacons.onLinkDown(link);
  }

  /**
   * Returns the link on which a peer is pausing, unless its beacon says that it is on a metered
   * link.
   */
  public Optional<LinkName> linkOfPause(Author author, long nowWallMillis) {
    return peer(author)
        .flatMap(peer -> retainedBeacons.ifPausing(peer, nowWallMillis))
        .filter(beacon -> !beacon.isRare())
        .map(RetainedBeacon::link);
  }

  /** Records that a peer is now tracked through a feed instead of its own beacons. */
  public void trackViaFeed(Author author) {
    KnownPeer before = peerByAuthor.get(author);
    if (before != null) {
      put(before.withRoute(Optional.empty(), true));
      intervalByLivePeer.remove(author);
    }
  }

  /**
   * Records that the feed is alive, which confirms that the peers tracked through it are unchanged.
   */
  public void onFeedAlive(long nowWallMillis) {
    for (KnownPeer peer : List.copyOf(peerByAuthor.values())) {
      if (peer.viaFeed() && peer.suspectSince().isEmpty() && !peer.peer().isShutDown()) {
        put(peer.withLastSeen(nowWallMillis));
      }
    }
  }

  /**
   * Records that the feed has ended, so only a peer's own messages show that it is reachable. Call
   * after the latest of those have arrived.
   */
  public void onFeedEnded() {
    for (KnownPeer peer : List.copyOf(peerByAuthor.values())) {
      if (peer.viaFeed()) {
        put(peer.withRoute(Optional.empty(), false));
      }
    }
  }

  /**
   * Records that a peer has the same entries as this node, by copying the ledger figures from this
   * node's report.
   */
  public void onLedgersEqual(Author author, HealthReport own) {
    KnownPeer before = peerByAuthor.get(author);
    if (before != null
        && before
            .peer()
            .report()
            .filter(report -> report.ledgerPrefix() != own.ledgerPrefix())
            .isPresent()) {
      put(before.withLedgerOf(own));
    }
  }

  /**
   * Marks the peers that were reachable only through a broken link as suspect, until their next
   * message.
   */
  public void onLinkDown(Predicate<Author> reachableElsewhere, long nowWallMillis) {
    for (Author author : presentPeers(nowWallMillis)) {
      KnownPeer peer = peerByAuthor.get(author);
      if (peer.via().isEmpty() && !reachableElsewhere.test(author)) {
        put(peer.asCutOff(nowWallMillis));
      }
    }
  }

  /** Whether a peer is suspect only because a link of this node broke. */
  public boolean isCutOff(Author author) {
    KnownPeer known = peerByAuthor.get(author);
    return known != null && known.isCutOff();
  }

  /**
   * Applies a broker's notice that a connection broke. The notice is unsigned, so it only makes a
   * peer suspect, and only if name and session match; the peer's next message clears it.
   *
   * @return whether any peer became suspect
   */
  public boolean onDisconnectNotice(String name, long session, long nowWallMillis) {
    boolean changed = false;
    for (Author author : List.copyOf(authorsNamed(name))) {
      KnownPeer peer = peerByAuthor.get(author);
      if (peer.peer().session() == session && peer.isCutOff()) {
        put(peer.asSuspect(peer.suspectSince().getAsLong()));
        changed = true;
      } else if (peer.peer().session() == session && peer.suspectSince().isEmpty()) {
        // Just after this node's start, the notice may be an old retained message.
        long since = peer.peer().lastSeenWallMillis() + beaconMillis;
        boolean isNew = intervalByLivePeer.containsKey(author);
        put(peer.asSuspect(isNew ? nowWallMillis : Math.min(nowWallMillis, since)));
        changed = true;
      }
    }
    return changed;
  }

  /**
   * Ends the suspicion against a peer whose connection was only interrupted.
   *
   * @return whether any peer was suspect
   */
  public boolean withdrawDisconnectNotice(String name, long session) {
    List<KnownPeer> suspects =
        authorsNamed(name).stream()
            .map(peerByAuthor::get)
            .filter(peer -> peer.peer().session() == session && peer.suspectSince().isPresent())
            .toList();
    suspects.forEach(peer -> put(peer.withoutSuspicion()));
    return !suspects.isEmpty();
  }

  /**
   * Forgets a peer at an operator's request. Only a newer beacon brings it back.
   *
   * @return the tombstone to store; empty if the peer was unknown
   */
  public Optional<Peer> forget(Author author) {
    boolean neverSeenMember = expectedNodes.isMember(author) && !tombstones.containsKey(author);
    Optional<Peer> tombstone =
        drop(author)
            .or(() -> neverSeenMember ? Optional.of(Peer.neverSeen(author)) : Optional.empty())
            .map(Peer::tombstone);
    tombstone.ifPresent(gone -> tombstones.put(author, gone));
    return tombstone;
  }

  /** Whether a peer was forgotten and has sent nothing since. */
  public boolean isForgotten(Author author) {
    return tombstones.containsKey(author);
  }

  /**
   * Drops the authors that the roster removed, and ignores their beacons from now on.
   *
   * @param authors all removed authors, not only the newly removed ones
   * @param names names that no member has any more: they are no longer expected
   * @return the removed authors that had a stored record
   */
  public List<Author> remove(SortedSet<Author> authors, SortedSet<String> names) {
    removedAuthors = new TreeSet<>(authors);
    expectedNodes.setRemovedNames(names);
    List<Author> stored = new ArrayList<>();
    for (Author author : authors) {
      boolean wasForgotten = tombstones.remove(author) != null;
      if (drop(author).isPresent() || wasForgotten) {
        stored.add(author);
      }
    }
    return stored;
  }

  private Optional<Peer> drop(Author author) {
    Optional<Peer> gone = Optional.ofNullable(peerByAuthor.remove(author)).map(KnownPeer::peer);
    intervalByLivePeer.remove(author);
    retainedBeacons.remove(author);
    restoredPeers.remove(author);
    supersededUntilByPeer.remove(author);
    carriedReports.forget(author);
    gone.ifPresent(this::dropName);
    return gone;
  }

  public Optional<Peer> peer(Author author) {
    return Optional.ofNullable(peerByAuthor.get(author)).map(KnownPeer::peer);
  }

  /** Whether a peer is gone without a shutdown notice. */
  public boolean isLost(Peer peer, long nowWallMillis) {
    KnownPeer same = peerByAuthor.get(peer.author());
    return !peer.isShutDown() && same != null && !failureDetector.isPresent(same, nowWallMillis);
  }

  /**
   * Whether a peer still appears reachable although its next beacon, or the feed's next beacon, is
   * overdue.
   */
  public boolean isOverdue(Author author, long nowWallMillis) {
    return viewIfReachable(author, nowWallMillis)
        .filter(view -> view.via().isEmpty() || view.viaFeed())
        .flatMap(PeerView::peer)
        .filter(peer -> failureDetector.isOverdue(peerByAuthor.get(author), nowWallMillis))
        .isPresent();
  }

  /** Whether this process has had a live message from a peer, and nobody relays its report. */
  public boolean isHeardDirectly(Author author) {
    return intervalByLivePeer.containsKey(author) && peerByAuthor.get(author).via().isEmpty();
  }

  /** Whether more than a stored or retained message shows that a peer is running. */
  public boolean isHeardSinceStart(Author author) {
    KnownPeer known = peerByAuthor.get(author);
    return known != null && failureDetector.isHeardSinceStart(known);
  }

  /** Returns all peers in the order of key ids. */
  public List<Peer> peers() {
    return peerByAuthor.values().stream().map(KnownPeer::peer).toList();
  }

  /** Returns a peer's state for display; empty if the peer is unknown. */
  public Optional<PeerView> view(Author author, long nowWallMillis) {
    return Optional.ofNullable(peerByAuthor.get(author))
        .map(peer -> failureDetector.view(peer, nowWallMillis))
        .or(() ->
            tombstones.containsKey(author)
                ? Optional.empty()
                : expectedNodes.view(author, nowWallMillis));
  }

  /** Returns the view of the peer with this name; if several share it, the most recently seen. */
  public Optional<PeerView> viewByName(NodeId name, long nowWallMillis) {
    return authorsNamed(name.text()).stream()
        .map(peerByAuthor::get)
        .max(Comparator.comparingLong(each -> each.peer().lastSeenWallMillis()))
        .map(peer -> failureDetector.view(peer, nowWallMillis));
  }

  /** Returns the view of a peer, unless it is missing or unknown. */
  public Optional<PeerView> viewIfReachable(Author author, long nowWallMillis) {
    return view(author, nowWallMillis).filter(view -> view.state().isReachable());
  }

  /**
   * Returns all peers, and the members and expected nodes that never sent anything, in the order of
   * labels.
   */
  public List<PeerView> views(long nowWallMillis) {
    List<PeerView> views = new ArrayList<>();
    peerByAuthor.values().forEach(peer -> views.add(failureDetector.view(peer, nowWallMillis)));
    views.addAll(
        expectedNodes.views(
            author -> peerByAuthor.containsKey(author) || tombstones.containsKey(author),
            name -> !authorsNamed(name).isEmpty(),
            nowWallMillis));
    views.sort(Comparator.comparing(PeerView::label, NaturalOrder.NAMES));
    return views;
  }

  /**
   * Returns the peers that this node's decisions treat as present, ordered by key ID: those that
   * have a valid report and are not known to be gone.
   */
  public List<Author> presentPeers(long nowWallMillis) {
    return peerByAuthor.values().stream()
        .filter(peer -> failureDetector.isPresent(peer, nowWallMillis))
        .map(peer -> peer.peer().author())
        .toList();
  }

  /** Returns a peer's name, with a key prefix appended if several peers share the name. */
  public String label(Peer peer) {
    return authorsNamed(peer.name()).size() == 1
        ? peer.name()
        : peer.name() + " (key " + peer.author().brief() + "..)";
  }

  private SortedSet<Author> authorsNamed(String name) {
    return authorsByName.getOrDefault(name, Collections.emptySortedSet());
  }

  private void put(KnownPeer after) {
    Peer peer = after.peer();
    KnownPeer before = peerByAuthor.put(peer.author(), after);
    if (before != null) {
      dropName(before.peer());
    }
    authorsByName.computeIfAbsent(peer.name(), name -> new TreeSet<>()).add(peer.author());
  }

  private void dropName(Peer peer) {
    SortedSet<Author> same = authorsByName.get(peer.name());
    same.remove(peer.author());
    if (same.isEmpty()) {
      authorsByName.remove(peer.name());
    }
  }

  /** Whether an update has the known stamp but a newer report, which this node missed. */
  private static boolean hasMissedReport(Peer update, Peer before) {
    return update.session() == before.session()
        && update.counter() == before.counter()
        && update.reportedMillis() > before.reportedMillis();
  }
}
