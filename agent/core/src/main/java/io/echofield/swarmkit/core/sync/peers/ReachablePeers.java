package io.echofield.swarmkit.core.sync.peers;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.Message.Beacon.FeedRole;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The members from which live messages arrive on one link, and the entries that each has confirmed.
 * Not thread-safe.
 */
public final class ReachablePeers {
  /** Maximum number of members tracked per link. Further ones are ignored. */
  static final int PEERS_MAX = 16_384;

  /** Number of requests remembered per member, so that a repeated frame gets no second answer. */
  private static final int REQUESTS_MAX = 8;

  /** Minimum interval between searches for silent members. */
  private static final long EVICTION_INTERVAL_MILLIS = 60_000;

  /** Silence timeout, in beacon intervals, for a member that does not announce its own interval. */
  private static final int MISSED_BEACONS_MAX = 4;

  /**
   * How long the peer count is remembered after the link breaks. With default settings every member
   * sends a beacon within this time.
   */
  private static final long PREVIOUS_COUNT_MILLIS = 300_000;

  private final SortedMap<Author, Peer> peerByAuthor = new TreeMap<>();

  // The numbers of peers that read the feed, send the feed, and are on a slow line.
  private int feedReaderCount;
  private int feedSenderCount;
  private int slowLineCount;

  private long lastEvictionMono = Long.MIN_VALUE / 2;

  private final Map<Author, Peer> peersBeforeBreak = new TreeMap<>();

  // The peer count when the link broke, and when that value expires.
  private int previousCount;
  private long previousCountExpiryMono;

  /** A member from which live messages arrive on this link. */
  public static final class Peer {
    public final PeerHoldings holdings = new PeerHoldings();
    public final Receipts receipts = new Receipts();
    long lastSeenMono;
    long session;
    private Message.Stamp beaconStamp = new Message.Stamp(0, 0);
    private Optional<Message.Beacon.LinkUsage> linkUsage = Optional.empty();
    private final Deque<Message.Stamp> requests = new ArrayDeque<>();
  }

  /** Returns whether this beacon is the newest of a reachable member, and remembers it. */
  public boolean acceptBeacon(Author sender, Message.Stamp stamp) {
    Peer peer = peerByAuthor.get(sender);
    boolean newest = peer != null && stamp.compareTo(peer.beaconStamp) > 0;
    if (newest) {
      peer.beaconStamp = stamp;
    }
    return newest;
  }

  /** Records how a reachable member uses this link. */
  public void setLinkUsage(Author sender, Message.Beacon.LinkUsage linkUsage) {
    Peer peer = peerByAuthor.get(sender);
    if (peer != null && !peer.linkUsage.equals(Optional.of(linkUsage))) {
      count(peer, -1);
      peer.linkUsage = Optional.of(linkUsage);
      count(peer, 1);
    }
  }

  /**
   * Adjusts the peer counters by {@code change} for one member. Members that have sent no beacon
   * are not counted.
   */
  private void count(Peer peer, int change) {
    feedReaderCount += readsFeed(peer) ? change : 0;
    slowLineCount +=
        peer.linkUsage.filter(one -> one.has(Message.Beacon.Trait.SLOW_LINE)).isPresent()
            ? change
            : 0;
    feedSenderCount +=
        peer.linkUsage.filter(one -> one.feedRole() == FeedRole.SENDS).isPresent() ? change : 0;
  }

  private void recount() {
    feedReaderCount = 0;
    feedSenderCount = 0;
    slowLineCount = 0;
    peerByAuthor.values().forEach(peer -> count(peer, 1));
  }

  private static boolean readsFeed(Peer peer) {
    return peer.linkUsage.filter(linkUsage -> linkUsage.feedRole().readsFeed()).isPresent();
  }

  /**
   * Returns the beacon interval that a member announced; 0 if its beacons announce none, -1 if it
   * has sent no beacon.
   */
  private static long announcedIntervalMillis(Peer peer) {
    return peer.linkUsage.map(linkUsage -> linkUsage.nextBeaconSeconds() * 1_000L).orElse(-1L);
  }

  /**
   * Returns the shortest beacon interval that the members announce; 0 or -1 if there are no
   * members, or one of them has announced none.
   */
  public long shortestIntervalMillis() {
    return peerByAuthor.values().stream()
        .mapToLong(ReachablePeers::announcedIntervalMillis)
        .min()
        .orElse(0);
  }

  /** Whether any member reads only the feed. */
  public boolean anyNeedsFeed() {
    return feedReaderCount > 0;
  }

  public boolean anyOnSlowLine() {
    return slowLineCount > 0;
  }

  /** Whether the newest beacon of a reachable member had this trait. */
  public boolean has(Author member, Message.Beacon.Trait trait) {
    Peer peer = peerByAuthor.get(member);
    return peer != null && peer.linkUsage.filter(linkUsage -> linkUsage.has(trait)).isPresent();
  }

  /** Returns a member's receipts for this node's entries; empty if it is not reachable. */
  public Receipts receipts(Author member) {
    Peer peer = peerByAuthor.get(member);
    return peer != null ? peer.receipts : new Receipts();
  }

  /** Whether this member reads only the feed. */
  public boolean needsFeed(Author member) {
    Peer peer = peerByAuthor.get(member);
    return peer != null && readsFeed(peer);
  }

  /** Returns the members that can send the feed, and whether each does. */
  public SortedMap<Author, Boolean> feedCandidates(long defaultIntervalMillis, long nowMono) {
    SortedMap<Author, Boolean> feeders = new TreeMap<>();
    peerByAuthor.forEach((author, peer) -> {
      FeedRole feeding =
          peer.linkUsage.map(Message.Beacon.LinkUsage::feedRole).orElse(FeedRole.NONE);
      boolean sends = feeding == FeedRole.SENDS;
      if ((sends || feeding == FeedRole.CAN)
          && isWithinTimeout(peer, defaultIntervalMillis, nowMono)) {
        feeders.put(author, sends);
      }
    });
    return feeders;
  }

  /** Whether any member sends the feed, which implies that the feed has readers. */
  public boolean anySendsFeed() {
    return feedSenderCount > 0;
  }

  /**
   * Returns whether a member has been silent no longer than normal.
   *
   * @param defaultIntervalMillis the beacon interval assumed for members that announce none
   */
  public boolean isReachable(Author member, long defaultIntervalMillis, long nowMono) {
    Peer peer = peerByAuthor.get(member);
    return peer != null && isWithinTimeout(peer, defaultIntervalMillis, nowMono);
  }

  /** Whether a member that has not spoken since the break would be reachable without that break. */
  public boolean wasReachable(Author member, long defaultIntervalMillis, long nowMono) {
    Peer peer = peersBeforeBreak.get(member);
    return peer != null
        && !peerByAuthor.containsKey(member)
        && !readsFeed(peer)
        && isWithinTimeout(peer, defaultIntervalMillis, nowMono);
  }

  private static boolean isWithinTimeout(Peer peer, long defaultIntervalMillis, long nowMono) {
    long longest =
        Math.max(
            MISSED_BEACONS_MAX * defaultIntervalMillis,
            HealthBoard.silenceTimeoutMillis(announcedIntervalMillis(peer)));
    return nowMono - peer.lastSeenMono <= longest;
  }

  /** Returns whether a request is not a repeat of one of its sender's recent requests. */
  public boolean isNewRequest(Author sender, Message.Stamp stamp) {
    Peer peer = peerByAuthor.get(sender);
    return peer == null || !peer.requests.contains(stamp);
  }

  /** Remembers a request of a reachable member. */
  public void recordRequest(Author sender, Message.Stamp stamp) {
    Peer peer = peerByAuthor.get(sender);
    if (peer != null) {
      peer.requests.addLast(stamp);
      if (peer.requests.size() > REQUESTS_MAX) {
        peer.requests.removeFirst();
      }
    }
  }

  /** The status of a live message's sender, such as known or restarted. */
  public enum SenderStatus {
    KNOWN,
    /** The sender has restarted, so all messages in flight to it are lost. */
    RESTARTED,
    /** The sender is new on this link, or was silent for longer than the maximum age. */
    NEW
  }

  /**
   * Records a live message and classifies its sender. {@code session} is from the message's stamp.
   */
  public SenderStatus markReachable(Author sender, long session, long maxAgeMillis, long nowMono) {
    Peer peer = peerByAuthor.get(sender);
    if (peer == null && peerByAuthor.size() >= PEERS_MAX) {
      return SenderStatus.KNOWN;
    }
    SenderStatus status = SenderStatus.KNOWN;
    if (peer == null || nowMono - peer.lastSeenMono > maxAgeMillis) {
      status = SenderStatus.NEW;
    } else if (session > peer.session) {
      status = SenderStatus.RESTARTED;
    }
    if (status != SenderStatus.KNOWN) {
      Optional<Message.Beacon.LinkUsage> linkUsage =
          // Keep the peer's link usage until its next beacon.
          peer == null ? Optional.empty() : peer.linkUsage;
      peer = new Peer();
      peer.linkUsage = linkUsage;
      peer.session = session;
      peer.beaconStamp = new Message.Stamp(session, 0);
      peerByAuthor.put(sender, peer);
    }
    // A member that lost its store may reuse an earlier session number. Let it time out, so that it
    // rejoins as a new peer.
    if (session >= peer.session) {
      peer.lastSeenMono = nowMono;
    }
    return status;
  }

  /**
   * Removes the members that have been silent for longer than the maximum age. Scans at most once a
   * minute.
   */
  public void evictSilent(long maxAgeMillis, long nowMono) {
    previousCount = nowMono < previousCountExpiryMono ? previousCount : 0;
    if (nowMono - lastEvictionMono >= EVICTION_INTERVAL_MILLIS) {
      lastEvictionMono = nowMono;
      if (previousCount == 0) {
        peersBeforeBreak.clear();
      }
      if (peerByAuthor.values().removeIf(peer -> nowMono - peer.lastSeenMono > maxAgeMillis)) {
        recount();
      }
    }
  }

  /** Returns the entries that a member has confirmed; empty if the member is unreachable. */
  public PeerHoldings holdings(Author sender) {
    Peer peer = peerByAuthor.get(sender);
    return peer != null ? peer.holdings : new PeerHoldings();
  }

  public Collection<Peer> all() {
    return peerByAuthor.values();
  }

  public List<Author> authors() {
    return new ArrayList<>(peerByAuthor.keySet());
  }

  public boolean wasSeenSince(Author member, long sinceMono) {
    Peer peer = peerByAuthor.get(member);
    return peer != null && peer.lastSeenMono >= sinceMono;
  }

  /** Whether the given member is the only reachable one. */
  public boolean isOnlyPeer(Author member) {
    return peerByAuthor.size() == 1 && peerByAuthor.containsKey(member);
  }

  public int count() {
    return peerByAuthor.size();
  }

  /** Returns how many members were reachable before the link broke; 0 if that is long ago. */
  public int previousCount() {
    return previousCount;
  }

  /** Removes all members, but remembers their number for a while. */
  public void clear() {
    if (count() > 0 && count() >= previousCount) {
      previousCount = count();
      previousCountExpiryMono =
          all().stream().mapToLong(peer -> peer.lastSeenMono).max().orElseThrow()
              + PREVIOUS_COUNT_MILLIS;
    }
    if (count() > 0) {
      peersBeforeBreak.clear();
      peersBeforeBreak.putAll(peerByAuthor);
    }
    peerByAuthor.clear();
    recount();
  }
}
