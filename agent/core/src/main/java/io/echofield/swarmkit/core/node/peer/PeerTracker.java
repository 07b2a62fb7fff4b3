package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.EnrolledMember;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Peer;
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
  /** Shortest time between two writes of a peer whose state is unchanged. */
  private static final long PEER_WRITE_MILLIS = 300_000;

  private final NodeContext node;
  private final Predicate<LinkName> radio;
  private final Map<Author, Long> peerWrittenMono = new TreeMap<>();
  private int rosterItems;
  private long rosterVersion;
  private SortedSet<Author> revoked = new TreeSet<>();

  /** Creates a tracker. {@code radio} tests whether a link is a radio. */
  public PeerTracker(NodeContext node, Predicate<LinkName> radio) {
    this.node = node;
    this.radio = radio;
  }

  /** Drops the peers that a new roster removed, and expects the new members. */
  public void followRoster() {
    if (rosterItems == node.roster.items()) {
      return;
    }
    rosterItems = node.roster.items();
    if (rosterVersion != node.roster.version() || !revoked.equals(node.roster.revoked().keySet())) {
      dropRemoved();
    }
  }

  /** Drops the peers that the current roster removed, and expects its members. */
  public void dropRemoved() {
    rosterVersion = node.roster.version();
    revoked = new TreeSet<>(node.roster.revoked().keySet());
    SortedSet<String> names = new TreeSet<>();
    revoked.forEach(
        author -> node.roster.formerMember(author).ifPresent(was -> names.add(was.name().text())));
    node.roster.members().forEach(member -> names.remove(member.name().text()));
    for (Author author : node.board.remove(revoked, names)) {
      peerWrittenMono.remove(author);
      node.out.forget(new Write.ForgetPeer(author));
    }
    SortedMap<Author, EnrolledMember> others = new TreeMap<>();
    for (Member member : node.roster.members()) {
      if (!member.author().equals(node.self)) {
        long since = node.roster.memberSinceMillis(member.author());
        others.put(member.author(), new EnrolledMember(member.name().text(), since));
      }
    }
    node.board.members(others, node.ledger::hasLogOf);
  }

  public void clockSet(ClockStep step) {
    node.board.clockSet(step).forEach(this::remember);
  }

  /** Forgets a node until it sends a live message; returns whether it was known. */
  public boolean forget(Author author) {
    Optional<Peer> tombstone = node.board.forget(author);
    tombstone.ifPresent(this::remember);
    return tombstone.isPresent();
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
  public boolean heard(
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
    long known = goodbye ? 0 : before.map(Peer::heardWallMillis).orElse(0L);
    Peer news =
        new Peer(
            sender,
            name(sender, beacon.name()),
            node.roster.publicKey(sender).orElse(Bytes.EMPTY),
            beacon.stamp().session(),
            beacon.stamp().counter(),
            beacon.health(),
            Math.max(heardWallMillis(beacon, retained), Math.min(known, node.now.wallMillis())),
            goodbye,
            beacon.version(),
            profile);
    Optional<Peer> after = node.board.offer(news);
    if (after.isEmpty() && !retained) {
      after = node.board.correct(news, signed, node.now.wallMillis());
    }
    after.filter(peer -> worthWriting(before, peer)).ifPresent(this::remember);
    long deafMillis = node.engine.reach().deafMillis(received.link());
    // A feed does not lose messages, so half the normal timeout is enough.
    boolean fed = received.channel() == Channel.FEED;
    long announced = beacon.manner().nextSeconds() * 1_000L / (fed ? 2 : 1);
    long promisedMillis = fed ? announced : Math.max(announced, deafMillis);
    if (!retained) {
      node.board.heardLive(sender, radio.test(received.link()), promisedMillis);
    } else if (promisedMillis > 0) {
      boolean seldom = deafMillis > 0 || beacon.manner().feeding().reads();
      node.board.heardRetained(sender, seldom);
    }
    return after.isPresent();
  }

  /** Records that a node has stopped sending its feed. Another feed reports on it from now on. */
  public void followed(Author sender) {
    node.board.followed(sender);
  }

  /**
   * Records that a feed message arrived, which confirms that the nodes that it omits are unchanged.
   */
  public void confirmed() {
    node.board.confirm(node.now.wallMillis());
  }

  /** Whether a node sent this profile before. */
  public boolean knows(Author author, NodeProfile profile) {
    return node.board.peer(author).flatMap(Peer::profile).filter(profile::equals).isPresent();
  }

  /**
   * Updates a peer's record from a report that another member relayed.
   *
   * @param goodbye whether the sender reports, with its signature, that the node shut down
   * @param fed whether the report arrived in the feed, which replaces all direct messages
   */
  public void reportedBy(
      Author member,
      Message.Beacon beacon,
      Message.Beacon.Far far,
      boolean goodbye,
      boolean retained,
      boolean fed) {
    if (retained && node.board.isForgotten(far.author())) {
      return;
    } else if (far.suspect() && isOld(member, beacon.stamp()) && isOld(far.author(), far.stamp())) {
      return; // A later beacon overtook this one, and a feed does not repeat that a node is back.
    }
    Peer news =
        new Peer(
            far.author(),
            name(far.author(), far.name()),
            node.roster.publicKey(far.author()).orElse(Bytes.EMPTY),
            far.stamp().session(),
            far.stamp().counter(),
            far.health()
                .map(report -> staysConfidential(far, member) ? report.asConfidential() : report),
            heardWallMillis(beacon, retained) - far.ageSeconds() * 1_000,
            goodbye,
            far.version(),
            Optional.empty());
    Optional<Peer> before = node.board.peer(far.author());
    node.board
        .offerFar(news, member, far.suspect(), fed, node.now.wallMillis())
        .filter(peer -> worthWriting(before, peer))
        .ifPresent(this::remember);
    if (!retained && !far.suspect()) {
      node.board.heardOf(far.author(), fed);
    }
  }

  /**
   * Whether a relayed report must keep the peer's confidential flag, which earlier releases drop
   * when relaying.
   */
  private boolean staysConfidential(Message.Beacon.Far far, Author member) {
    return node.board
        .peer(far.author())
        .filter(known -> known.report().filter(HealthReport::confidential).isPresent())
        .filter(
            known ->
                known.session() == far.stamp().session()
                    || node.board.peer(member).filter(Peer::marksConfidential).isEmpty())
        .isPresent();
  }

  private boolean isOld(Author author, Message.Stamp stamp) {
    return node.board.peer(author).filter(now -> now.counter() > stamp.counter()).isPresent();
  }

  private String name(Author author, String reported) {
    return node.roster.member(author).map(member -> member.name().text()).orElse(reported);
  }

  /** Returns when a beacon was sent: now if it is live, else the time of its report. */
  private long heardWallMillis(Message.Beacon beacon, boolean retained) {
    return retained
        ? beacon
            .health()
            .map(health -> Math.min(health.time().wallMillis(), node.now.wallMillis()))
            .orElse(0L)
        : node.now.wallMillis();
  }

  private void remember(Peer peer) {
    peerWrittenMono.put(peer.author(), node.now.monoMillis());
    node.out.peer(new Write.PutPeer(peer));
  }

  private boolean worthWriting(Optional<Peer> before, Peer after) {
    Long written = peerWrittenMono.get(after.author());
    return before.isEmpty()
        || written == null
        || before.get().session() != after.session()
        || before.get().goodbye() != after.goodbye()
        || !before.get().name().equals(after.name())
        || !before.get().publicKey().equals(after.publicKey())
        || !before.get().version().equals(after.version())
        || !before.get().profile().equals(after.profile())
        || !before
            .get()
            .report()
            .map(HealthReport::state)
            .equals(after.report().map(HealthReport::state))
        || node.now.monoMillis() - written >= PEER_WRITE_MILLIS;
  }
}
