package io.echofield.swarmkit.core.sync.peers;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.Message.Beacon.Feeding;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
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

  /** Shortest time between two searches for silent members. */
  private static final long FORGET_MILLIS = 60_000;

  /**
   * A member that does not say when its next beacon comes is expected within this many beacon
   * intervals.
   */
  private static final int PAUSES = 4;

  /**
   * How long the peer count is remembered after the link breaks. With default settings every member
   * sends a beacon within this time.
   */
  private static final long RECALL_MILLIS = 300_000;

  private final SortedMap<Author, Peer> heard = new TreeMap<>();

  // The numbers of peers that run an earlier release, read the feed, send the feed, and are on a
  // slow line.
  private int earlier;
  private int hungry;
  private int sending;
  private int slow;

  private long forgotMono = Long.MIN_VALUE / 2;

  // The peer count when the link broke, and when that value expires.
  private int recalled;
  private long recalledUntilMono;

  /** A member from which live messages arrive on this link. */
  public static final class Peer {
    public final PeerHoldings holdings = new PeerHoldings();
    public final Receipts receipts = new Receipts();
    long heardMono;
    long session;
    private Message.Stamp beacon = new Message.Stamp(0, 0);
    private Optional<Message.Beacon.Manner> manner = Optional.empty();
    private final Deque<Message.Stamp> requests = new ArrayDeque<>();
  }

  /** Returns whether this beacon is the newest of a reachable member, and remembers it. */
  public boolean newestBeacon(Author sender, Message.Stamp stamp) {
    Peer peer = heard.get(sender);
    boolean newest = peer != null && stamp.compareTo(peer.beacon) > 0;
    if (newest) {
      peer.beacon = stamp;
    }
    return newest;
  }

  /** Notes how a reachable member uses this link. */
  public void uses(Author sender, Message.Beacon.Manner manner) {
    Peer peer = heard.get(sender);
    if (peer != null && !peer.manner.equals(Optional.of(manner))) {
      count(peer, -1);
      peer.manner = Optional.of(manner);
      count(peer, 1);
    }
  }

  /** Adds a member to the counts, or takes it out. One that has sent no beacon is in none. */
  private void count(Peer peer, int change) {
    earlier += promisedMillis(peer) == 0 ? change : 0;
    hungry += reads(peer) ? change : 0;
    slow +=
        peer.manner.filter(one -> one.has(Message.Beacon.Trait.SLOW_LINE)).isPresent() ? change : 0;
    sending += peer.manner.filter(one -> one.feeding() == Feeding.SENDS).isPresent() ? change : 0;
  }

  private void countAgain() {
    earlier = 0;
    hungry = 0;
    sending = 0;
    slow = 0;
    heard.values().forEach(peer -> count(peer, 1));
  }

  private static boolean reads(Peer peer) {
    return peer.manner.filter(manner -> manner.feeding().reads()).isPresent();
  }

  /**
   * Returns the beacon interval that a member announced; 0 if its beacons announce none, -1 if it
   * has sent no beacon.
   */
  private static long promisedMillis(Peer peer) {
    return peer.manner.map(manner -> manner.nextSeconds() * 1_000L).orElse(-1L);
  }

  /** Returns the shortest time within which a member announced its next beacon; 0 if none did. */
  public long shortestPauseMillis() {
    return heard.values().stream().mapToLong(ReachablePeers::promisedMillis).min().orElse(0);
  }

  /** Whether any member runs an earlier release, which ignores announced beacon intervals. */
  public boolean anyEarlier() {
    return earlier > 0;
  }

  /** Whether any member reads only the feed. */
  public boolean anyNeedsFeed() {
    return hungry > 0;
  }

  public boolean anyOnSlowLine() {
    return slow > 0;
  }

  /** Whether the newest beacon of a reachable member had this trait. */
  public boolean has(Author member, Message.Beacon.Trait trait) {
    Peer peer = heard.get(member);
    return peer != null && peer.manner.filter(manner -> manner.has(trait)).isPresent();
  }

  /** Returns a member's receipts for this node's entries; empty if it is not reachable. */
  public Receipts receipts(Author member) {
    Peer peer = heard.get(member);
    return peer != null ? peer.receipts : new Receipts();
  }

  /** Whether this member reads only the feed. */
  public boolean needsFeed(Author member) {
    Peer peer = heard.get(member);
    return peer != null && reads(peer);
  }

  /** Returns the members that can send the feed, and whether each does. */
  public SortedMap<Author, Boolean> feeders(long usualMillis, long nowMono) {
    SortedMap<Author, Boolean> feeders = new TreeMap<>();
    heard.forEach(
        (author, peer) -> {
          Feeding feeding = peer.manner.map(Message.Beacon.Manner::feeding).orElse(Feeding.NONE);
          boolean sends = feeding == Feeding.SENDS;
          if ((sends || feeding == Feeding.CAN) && isHeard(peer, usualMillis, nowMono)) {
            feeders.put(author, sends);
          }
        });
    return feeders;
  }

  /** Whether a member sends the feed, so that there are readers. */
  public boolean anySendsFeed() {
    return sending > 0;
  }

  /**
   * Returns whether a member has been silent no longer than normal.
   *
   * @param usualMillis the beacon interval assumed for members that announce none
   */
  public boolean hears(Author member, long usualMillis, long nowMono) {
    Peer peer = heard.get(member);
    return peer != null && isHeard(peer, usualMillis, nowMono);
  }

  private static boolean isHeard(Peer peer, long usualMillis, long nowMono) {
    long longest = Math.max(PAUSES * usualMillis, HealthBoard.patienceMillis(promisedMillis(peer)));
    return nowMono - peer.heardMono <= longest;
  }

  /** Returns whether a request is not a repeat of one of its sender's recent requests. */
  public boolean isNewRequest(Author asker, Message.Stamp stamp) {
    Peer peer = heard.get(asker);
    return peer == null || !peer.requests.contains(stamp);
  }

  /** Remembers a request of a reachable member. */
  public void asked(Author asker, Message.Stamp stamp) {
    Peer peer = heard.get(asker);
    if (peer != null) {
      peer.requests.addLast(stamp);
      if (peer.requests.size() > REQUESTS_MAX) {
        peer.requests.removeFirst();
      }
    }
  }

  /** What a live message shows about its sender. */
  public enum Meeting {
    KNOWN,
    /** The sender has restarted, so all messages in flight to it are lost. */
    RESTARTED,
    /** The sender is new on this link, or was silent for longer than the maximum age. */
    NEW
  }

  /**
   * Records a live message and classifies its sender. {@code session} is from the message's stamp.
   */
  public Meeting reached(Author sender, long session, long maxAgeMillis, long nowMono) {
    Peer peer = heard.get(sender);
    if (peer == null && heard.size() >= PEERS_MAX) {
      return Meeting.KNOWN;
    }
    Meeting meeting = Meeting.KNOWN;
    if (peer == null || nowMono - peer.heardMono > maxAgeMillis) {
      meeting = Meeting.NEW;
    } else if (session > peer.session) {
      meeting = Meeting.RESTARTED;
    }
    if (meeting != Meeting.KNOWN) {
      Optional<Message.Beacon.Manner> manner =
          // Keep the peer's link usage until its next beacon.
          peer == null ? Optional.empty() : peer.manner;
      peer = new Peer();
      peer.manner = manner;
      peer.session = session;
      peer.beacon = new Message.Stamp(session, 0);
      heard.put(sender, peer);
    }
    // A member that lost its store may continue in an earlier session: it is new again after a
    // while.
    if (session >= peer.session) {
      peer.heardMono = nowMono;
    }
    return meeting;
  }

  /**
   * Removes the members that have been silent for longer than the maximum age. Scans at most once a
   * minute.
   */
  public void forget(long maxAgeMillis, long nowMono) {
    recalled = nowMono < recalledUntilMono ? recalled : 0;
    if (nowMono - forgotMono >= FORGET_MILLIS) {
      forgotMono = nowMono;
      if (heard.values().removeIf(peer -> nowMono - peer.heardMono > maxAgeMillis)) {
        countAgain();
      }
    }
  }

  /** Returns what a member has confirmed; nothing if it is not reachable. */
  public PeerHoldings holdings(Author sender) {
    Peer peer = heard.get(sender);
    return peer != null ? peer.holdings : new PeerHoldings();
  }

  public Collection<Peer> all() {
    return heard.values();
  }

  public List<Author> authors() {
    return new ArrayList<>(heard.keySet());
  }

  public boolean heardSince(Author member, long sinceMono) {
    Peer peer = heard.get(member);
    return peer != null && peer.heardMono >= sinceMono;
  }

  /** Whether the given member is the only reachable one. */
  public boolean isOnly(Author member) {
    return heard.size() == 1 && heard.containsKey(member);
  }

  public int count() {
    return heard.size();
  }

  /** Returns how many members were reachable before the link broke; 0 if that is long ago. */
  public int recalled() {
    return recalled;
  }

  /** Removes all members, but remembers their number for a while. */
  public void clear() {
    if (count() > 0 && count() >= recalled) {
      recalled = count();
      recalledUntilMono =
          all().stream().mapToLong(peer -> peer.heardMono).max().orElseThrow() + RECALL_MILLIS;
    }
    heard.clear();
    countAgain();
  }
}
