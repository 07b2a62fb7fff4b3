package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.EnrolledMember;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.RetainedBeacon;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.time.ClockStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Updates the health board from beacons, and persists a peer's record when it has changed
 * significantly.
 */
public final class PeerTracker {
  /** Minimum interval between store writes for a peer whose state is unchanged. */
  private static final long PEER_WRITE_MILLIS = 300_000;

  /**
   * A stored last-seen time that proves this much too early is replaced immediately. A retained
   * beacon is dated by its sender's clock, and a van may be switched off just after a visit.
   */
  private static final long REDATED_MILLIS_MIN = 60_000;

  private final NodeContext node;
  private final Predicate<LinkName> isRadio;
  private final Map<Author, Long> lastWriteMonoByPeer = new TreeMap<>();
  private final DisconnectNotices notices = new DisconnectNotices();
  private int rosterRevision;
  private List<Member> members = List.of();
  private SortedSet<Author> revoked = new TreeSet<>();

  /** Creates a tracker. {@code isRadio} tests whether a link is a radio. */
  public PeerTracker(NodeContext node, Predicate<LinkName> isRadio) {
    this.node = node;
    this.isRadio = isRadio;
  }

  /** Drops the peers that a new roster removed, and expects the new members. */
  public void syncWithRoster() {
    if (rosterRevision == node.roster.revision()) {
      return;
    }
    rosterRevision = node.roster.revision();
    if (!members.equals(node.roster.members()) || !revoked.equals(node.roster.revoked().keySet())) {
      dropRemoved();
    }
  }

  /** Drops the peers that the current roster removed, and expects its members. */
  public void dropRemoved() {
    members = node.roster.members();
    revoked = new TreeSet<>(node.roster.revoked().keySet());
    SortedSet<String> names = new TreeSet<>();
    revoked.forEach(author ->
        node.roster.formerMember(author).ifPresent(former -> names.add(former.name().text())));
    members.forEach(member -> names.remove(member.name().text()));
    for (Author author : node.board.remove(revoked, names)) {
      lastWriteMonoByPeer.remove(author);
      node.out.forget(new Write.ForgetPeer(author));
    }
    SortedMap<Author, EnrolledMember> others = new TreeMap<>();
    for (Member member : members) {
      if (!member.author().equals(node.self)) {
        long since = node.roster.memberSinceMillis(member.author());
        others.put(member.author(), new EnrolledMember(member.name().text(), since));
      }
    }
    node.board.setMembers(others, node.ledger::hasLogOf);
  }

  public void onClockStep(ClockStep step) {
    node.board.onClockStep(step).forEach(this::persist);
  }

  /** Forgets a node until it sends a live message; returns whether it was known. */
  public boolean forget(Author author) {
    Optional<Peer> tombstone = node.board.forget(author);
    tombstone.ifPresent(this::persist);
    return tombstone.isPresent();
  }

  /** Applies a notice that a peer's connection broke, and returns whether a peer became suspect. */
  public boolean onVanished(Event.PeerVanished vanished) {
    String name = vanished.node().text();
    notices.add(vanished.link(), name, vanished.session());
    return node.board.onDisconnectNotice(name, vanished.session(), node.now.wallMillis());
  }

  /** Withdraws such a notice, and returns whether a peer was suspect. */
  public boolean onReturned(Event.PeerReturned returned) {
    notices.onPeerAlive(returned.node().text());
    return node.board.withdrawDisconnectNotice(returned.node().text(), returned.session());
  }

  public void onLinkDown(LinkName link) {
    notices.onLinkDown(link);
    node.board.endPauses(link);
  }

  /**
   * Updates a peer's record from its own beacon.
   *
   * @param goodbye whether the beacon is a signed shutdown notice
   * @param profile a profile with a valid signature, if there is one
   * @param signed checks the beacon's signature; called only if needed
   * @param received the frame that brought the beacon
   * @return whether the beacon is newer than all earlier ones of its sender
   */
  public boolean onBeacon(
      Author sender,
      Message.Beacon beacon,
      boolean goodbye,
      Optional<NodeProfile> profile,
      BooleanSupplier signed,
      Event.FrameReceived received) {
    boolean retained = received.retained();
    if (retained && node.board.isForgotten(sender)) {
      return false;
    }
    Optional<Peer> before = node.board.peer(sender);
    // A retained beacon may predate a system suspend, which shifted all recorded times.
    long known = goodbye ? 0 : before.map(Peer::lastSeenWallMillis).orElse(0L);
    Peer update =
        new Peer(
            sender,
            name(sender, beacon.name()),
            node.roster.publicKey(sender).orElse(Bytes.EMPTY),
            beacon.stamp().session(),
            beacon.stamp().counter(),
            beacon.health(),
            Math.max(sentWallMillis(beacon, retained), Math.min(known, node.now.wallMillis())),
            goodbye,
            beacon.version(),
            profile);
    Optional<Peer> after = node.board.offer(update);
    if (after.isEmpty() && !retained) {
      after = node.board.offerIgnoringStamp(update, signed, node.now.wallMillis());
    }
    after.filter(peer -> shouldPersist(before, peer)).ifPresent(this::persist);
    long unsubscribedMillis = node.engine.reachability().expectedSilenceMillis(received.link());
    // A feed does not lose messages, so half the normal timeout is enough.
    boolean viaFeed = received.channel() == Channel.FEED;
    long announced = beacon.linkUsage().nextBeaconSeconds() * 1_000L / (viaFeed ? 2 : 1);
    long promisedMillis = viaFeed ? announced : Math.max(announced, unsubscribedMillis);
    if (!retained) {
      node.board.onLiveMessage(sender, isRadio.test(received.link()), promisedMillis);
      notices.onPeerAlive(update.name());
      return after.isPresent();
    }
    if (promisedMillis > 0) {
      boolean seldom = unsubscribedMillis > 0 || beacon.linkUsage().feedRole().readsFeed();
      long liveWithinMillis = node.engine.reachability().isLan(received.link()) ? announced : 0;
      node.board.onRetainedMessage(
          sender,
          new RetainedBeacon(received.link(), seldom, node.now.wallMillis(), liveWithinMillis));
    }
    if (notices.take(received.link(), update.name(), update.session())) {
      var _ = node.board.onDisconnectNotice(update.name(), update.session(), node.now.wallMillis());
    }
    return after.isPresent();
  }

  /** Records that a node has stopped sending its feed. Another feed reports on it from now on. */
  public void onFeedEnded(Author sender) {
    node.board.trackViaFeed(sender);
  }

  /**
   * Records that a feed message arrived, which confirms that the nodes that it omits are unchanged.
   */
  public void onFeedMessage() {
    node.board.onFeedAlive(node.now.wallMillis());
  }

  /** Whether a node sent this profile before. */
  public boolean hasProfile(Author author, NodeProfile profile) {
    return node.board.peer(author).flatMap(Peer::profile).filter(profile::equals).isPresent();
  }

  /**
   * Updates a peer's record from a report that another member relayed.
   *
   * @param goodbye whether the sender reports, with its signature, that the node shut down
   * @param viaFeed whether the report arrived in the feed, which replaces all direct messages
   */
  public void onRelayedReport(
      Author member,
      Message.Beacon beacon,
      Message.Beacon.RelayedReport relayed,
      boolean goodbye,
      boolean retained,
      boolean viaFeed) {
    if (retained && node.board.isForgotten(relayed.author())) {
      return;
    } else if ((relayed.suspect() || (viaFeed && relayed.goodbye()))
        && isOld(member, beacon.stamp())
        && isOld(relayed.author(), relayed.stamp())) {
      return; // A later beacon overtook this one, and a feed does not repeat that a node is back.
    }
    Peer update =
        new Peer(
            relayed.author(),
            name(relayed.author(), relayed.name()),
            node.roster.publicKey(relayed.author()).orElse(Bytes.EMPTY),
            relayed.stamp().session(),
            relayed.stamp().counter(),
            relayed.health(),
            sentWallMillis(beacon, retained) - relayed.ageSeconds() * 1_000,
            goodbye,
            relayed.version(),
            Optional.empty());
    Optional<Peer> before = node.board.peer(relayed.author());
    node.board
        .offerRelayed(update, member, relayed.suspect(), viaFeed, node.now.wallMillis())
        .filter(peer -> shouldPersist(before, peer))
        .ifPresent(this::persist);
    if (!retained && !relayed.suspect()) {
      notices.onPeerAlive(update.name());
      node.board.onRelayedMessage(relayed.author(), member, viaFeed);
    }
  }

  /** Updates a member's record from a report that it has signed for a carrier. */
  public void onCarriedReport(Member station, Peer signed) {
    Peer named =
        new Peer(
            station.author(),
            station.name().text(),
            station.publicKey(),
            signed.session(),
            signed.counter(),
            signed.report(),
            signed.lastSeenWallMillis(),
            false,
            signed.version(),
            signed.profile());
    long memberSince = node.roster.memberSinceMillis(station.author());
    node.board.offerCarried(named, memberSince, node.now.wallMillis()).ifPresent(this::persist);
  }

  private boolean isOld(Author author, Message.Stamp stamp) {
    return node.board
        .peer(author)
        .filter(now ->
            now.session() == stamp.session()
                ? now.counter() > stamp.counter()
                : now.session() > stamp.session())
        .isPresent();
  }

  private String name(Author author, String reported) {
    return node.roster.member(author).map(member -> member.name().text()).orElse(reported);
  }

  /** Returns when a beacon was sent: now if it is live, else the time of its report. */
  private long sentWallMillis(Message.Beacon beacon, boolean retained) {
    return retained
        ? beacon
            .health()
            .map(health -> Math.min(health.time().wallMillis(), node.now.wallMillis()))
            .orElse(0L)
        : node.now.wallMillis();
  }

  private void persist(Peer peer) {
    lastWriteMonoByPeer.put(peer.author(), node.now.monoMillis());
    node.out.peer(new Write.PutPeer(peer));
  }

  private boolean shouldPersist(Optional<Peer> before, Peer after) {
    Long written = lastWriteMonoByPeer.get(after.author());
    return before.isEmpty()
        || written == null
        || before.get().session() != after.session()
        || before.get().sentShutdownNotice() != after.sentShutdownNotice()
        || !before.get().name().equals(after.name())
        || !before.get().publicKey().equals(after.publicKey())
        || !before.get().version().equals(after.version())
        || !before.get().profile().equals(after.profile())
        || !before
            .get()
            .report()
            .map(HealthReport::state)
            .equals(after.report().map(HealthReport::state))
        || before.get().hasCarriedReport() != after.hasCarriedReport()
        || after.lastSeenWallMillis() - before.get().lastSeenWallMillis()
            > node.now.monoMillis() - written + REDATED_MILLIS_MIN
        || node.now.monoMillis() - written >= PEER_WRITE_MILLIS;
  }
}
