package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.Author;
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
  private final FailureDetector judge;

  // Persistent state, rebuilt by restore().
  private final NavigableMap<Author, KnownPeer> known = new TreeMap<>();
  private final SortedMap<String, SortedSet<Author>> byName = new TreeMap<>();
  private final SortedMap<Author, Peer> forgotten = new TreeMap<>();

  // State derived from the roster and the configuration.
  private SortedSet<Author> removed = new TreeSet<>();
  private final ExpectedNodes unheard = new ExpectedNodes();

  // Beacon intervals of the peers that have been reachable since the process started.
  private final SortedMap<Author, BeaconInterval> live = new TreeMap<>();

  // How long each peer's retained message stays fresh. Not persisted.
  private final SortedMap<Author, Long> retained = new TreeMap<>();
  // For each peer restored from a disk image, the time of its last report before that. Not
  // persisted.
  private final SortedMap<Author, Long> superseded = new TreeMap<>();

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
    this.judge =
        new FailureDetector(maxAgeMillis, beaconMillis, known, live, retained, this::label);
  }

  /** Adds the peers stored before a restart. Call before anything else. */
  public void restore(Collection<Peer> peers) {
    for (Peer peer : peers) {
      if (peer.isTombstone()) {
        forgotten.put(peer.author(), peer);
      } else {
        put(KnownPeer.of(peer));
      }
    }
  }

  /**
   * Copies the state of the previous board when the core is rebuilt. Call before any other method.
   */
  public void resume(HealthBoard earlier) {
    forgotten.putAll(earlier.forgotten);
    earlier.known.values().forEach(this::put);
    live.putAll(earlier.live);
    retained.putAll(earlier.retained);
    superseded.putAll(earlier.superseded);
  }

  /** Lists these nodes as silent until a node of that name is reachable. */
  public void expect(Collection<NodeId> names, long nowWallMillis) {
    unheard.expect(names, nowWallMillis);
  }

  /**
   * Lists these members as silent until something is received from them.
   *
   * @param others all members but this node
   * @param writes whether this node has entries of a member
   */
  public void members(SortedMap<Author, EnrolledMember> others, Predicate<Author> writes) {
    unheard.members(others, writes);
  }

  /**
   * Adjusts all stored times after a step of this node's wall clock.
   *
   * @return the peers whose stored time changed
   */
  public List<Peer> clockSet(ClockStep step) {
    unheard.clockSet(step);
    live.replaceAll((author, rhythm) -> rhythm.moved(step));
    List<Peer> changed = new ArrayList<>();
    for (KnownPeer before : List.copyOf(known.values())) {
      KnownPeer moved = before.moved(step);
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
  public Optional<Peer> offer(Peer news) {
    return offer(news, Optional.empty(), false);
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
  public Optional<Peer> correct(Peer news, BooleanSupplier signed, long nowWallMillis) {
    KnownPeer before = known.get(news.author());
    if (before == null || Math.abs(nowWallMillis - reportedMillis(news)) > maxAgeMillis) {
      return Optional.empty();
    }
    boolean back = outlives(news, before.peer());
    boolean silent = judge.view(before, nowWallMillis).state() == PeerState.SILENT;
    if (!(back || silent) || !signed.getAsBoolean()) {
      return Optional.empty();
    }
    if (back) {
      superseded.put(news.author(), reportedMillis(before.peer()));
    }
    put(before.with(news, maxAgeMillis).from(Optional.empty(), false));
    return peer(news.author());
  }

  /**
   * Whether a report comes from a process that started after the known report, or from a duplicate
   * node that still runs after the known shutdown. All times are by the peer's clock.
   */
  private static boolean outlives(Peer news, Peer before) {
    if (before.report().isEmpty()) {
      return false;
    } else if (before.hasLeft()) {
      return reportedMillis(news) > reportedMillis(before);
    }
    // The uptime is rounded down.
    return news.report()
        .map(report -> report.time().wallMillis() - (report.uptimeSeconds() + 1) * 1_000)
        .filter(started -> started > reportedMillis(before))
        .isPresent();
  }

  /** Whether a report is from before its node was restored; brokers and gateways repeat those. */
  private boolean isSuperseded(Peer news) {
    Long last = superseded.get(news.author());
    return last != null
        && news.report().isPresent()
        && reportedMillis(news) <= last
        && last - reportedMillis(news) <= maxAgeMillis;
  }

  /**
   * Applies a report that a member relays about a node that this node cannot reach. If the node was
   * recently reachable, the report applies only if it dates from after the node went silent.
   *
   * @param via the reporting member
   * @param suspect whether that member regards the node as lost
   * @param instead whether the report is from a feed, which this node receives instead of its
   *     peers' beacons
   * @return as {@link #offer(Peer)}
   */
  public Optional<Peer> offerFar(
      Peer news, Author via, boolean suspect, boolean instead, long nowWallMillis) {
    KnownPeer before = known.get(news.author());
    boolean direct = before != null && !instead && !isSurpassed(before, news);
    if (direct && !completes(news, before.peer())) {
      return Optional.empty();
    }
    Optional<Peer> after = offer(news, Optional.of(via), instead);
    KnownPeer now = known.get(news.author());
    boolean same =
        now != null
            && (instead
                ? now.peer().session() == news.session() && !isOutdated(news, now.peer())
                : now.via().isPresent() && !newer(now.peer(), news));
    // The feed does not repeat that a node is reachable, so other members must not contradict it.
    if (suspect && same && now.suspectSince().isEmpty() && (instead || !now.fed())) {
      // A relayed report may be days old. In that case, date the loss from the report, not from
      // now.
      long heard = now.peer().heardWallMillis();
      put(now.suspect(!instead && nowWallMillis - heard > maxAgeMillis ? heard : nowWallMillis));
    } else if (!suspect && same && instead && !now.fed()) {
      // The report is unchanged, but from now on the peer is tracked through this member's feed.
      long heard = Math.max(now.peer().heardWallMillis(), news.heardWallMillis());
      KnownPeer there = now.via().isPresent() ? now.cleared() : now;
      put(there.from(Optional.of(via), true).heardAt(heard));
    }
    return after;
  }

  /**
   * Whether a relayed report is much older than the known one, which suggests that the relaying
   * member was itself cut off. Both times are by the reported node's clock.
   */
  private boolean isOutdated(Peer news, Peer now) {
    return news.report().isPresent() && reportedMillis(news) < reportedMillis(now) - pauseMillis();
  }

  /**
   * Returns the silence timeout for an announced message interval. It allows for one lost message
   * and a late successor.
   */
  public static long patienceMillis(long promisedMillis) {
    return promisedMillis * 5 / 2;
  }

  /** Returns the usual time between two complete reports of a node. */
  private long pauseMillis() {
    return maxAgeMillis * 2 / 5;
  }

  /** Whether a member's report is newer than the last direct message and the silence after it. */
  private boolean isSurpassed(KnownPeer before, Peer news) {
    BeaconInterval rhythm = live.get(before.peer().author());
    long patience =
        Math.max(MISSED_BEACONS * beaconMillis, rhythm == null ? 0 : rhythm.patienceMillis());
    long silent = before.peer().heardWallMillis() + patience;
    return before.via().isPresent()
        || news.heardWallMillis() > before.suspectSince().orElse(silent);
  }

  private Optional<Peer> offer(Peer news, Optional<Author> via, boolean fed) {
    KnownPeer before = known.get(news.author());
    Peer gone = forgotten.get(news.author());
    if (removed.contains(news.author())
        || isSuperseded(news)
        || (gone != null && !newer(news, gone))) {
      return Optional.empty();
    }
    if (before == null && known.size() >= PEERS_MAX) {
      return Optional.empty();
    }
    if (before != null && !newer(news, before.peer()) && !completes(news, before.peer())) {
      return Optional.empty();
    }
    KnownPeer after = before == null ? KnownPeer.of(news) : before.with(news, maxAgeMillis);
    if (before != null && before.fed() && !after.peer().hasLeft()) {
      // The feed may have confirmed the peer as reachable after this message was sent.
      after = after.heardAt(Math.max(news.heardWallMillis(), before.peer().heardWallMillis()));
    }
    forgotten.remove(news.author());
    put(after.from(via, fed));
    return Optional.of(after.peer());
  }

  /**
   * Records that a live message of a peer arrived.
   *
   * @param radio whether the message came by radio
   * @param promisedMillis the announced maximum time until the next message; 0 if unknown
   */
  public void heardLive(Author author, boolean radio, long promisedMillis) {
    KnownPeer peer = known.get(author);
    if (peer != null) {
      long heard = peer.peer().heardWallMillis();
      live.compute(
          author,
          (same, before) ->
              before == null
                  ? new BeaconInterval(heard, radio, promisedMillis)
                  : before.next(heard, radio, promisedMillis));
    }
  }

  /**
   * Records a live message from a member that can reach this peer.
   *
   * @param fed whether that member sends a feed of all changes. If the feed stops, this node
   *     listens to the peer directly
   */
  public void heardOf(Author author, boolean fed) {
    KnownPeer peer = known.get(author);
    if (peer != null) {
      long promisedMillis = fed ? pauseMillis() : maxAgeMillis;
      live.putIfAbsent(
          author, new BeaconInterval(peer.peer().heardWallMillis(), false, promisedMillis));
    }
  }

  /**
   * Records that the transport retained a complete message of a peer.
   *
   * @param seldom whether the peer updates it so rarely that it stays fresh for the maximum report
   *     age
   */
  public void heardRetained(Author author, boolean seldom) {
    if (known.containsKey(author)) {
      retained.put(author, seldom ? maxAgeMillis : pauseMillis());
    }
  }

  /** Records that a peer is now tracked through a feed instead of its own beacons. */
  public void followed(Author author) {
    KnownPeer before = known.get(author);
    if (before != null) {
      put(before.from(Optional.empty(), true));
      live.remove(author);
    }
  }

  /**
   * Records that the feed is alive, which confirms that the peers tracked through it are unchanged.
   */
  public void confirm(long nowWallMillis) {
    for (KnownPeer peer : List.copyOf(known.values())) {
      if (peer.fed() && peer.suspectSince().isEmpty() && !peer.peer().hasLeft()) {
        put(peer.heardAt(nowWallMillis));
      }
    }
  }

  /**
   * Records that the feed has ended, so only a peer's own messages show that it is reachable. Call
   * after the latest of those have arrived.
   */
  public void unfed() {
    for (KnownPeer peer : List.copyOf(known.values())) {
      if (peer.fed()) {
        put(peer.from(Optional.empty(), false));
      }
    }
  }

  /**
   * Records that a peer has the same entries as this node, by copying the ledger figures from this
   * node's report.
   */
  public void agreed(Author author, HealthReport own) {
    KnownPeer before = known.get(author);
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
  public void cutOff(Predicate<Author> reachableElsewhere, long nowWallMillis) {
    for (Author author : present(nowWallMillis)) {
      KnownPeer peer = known.get(author);
      if (peer.via().isEmpty() && !reachableElsewhere.test(author)) {
        put(peer.suspect(nowWallMillis));
      }
    }
  }

  /**
   * Applies a broker's notice that a connection broke. The notice is unsigned, so it only makes a
   * peer suspect, and only if name and session match; the peer's next message clears it.
   *
   * @return whether any peer became suspect
   */
  public boolean hint(String name, long session, long nowWallMillis) {
    boolean changed = false;
    for (Author author : List.copyOf(named(name))) {
      KnownPeer peer = known.get(author);
      if (peer.peer().session() == session && peer.suspectSince().isEmpty()) {
        // Just after this node's start, the notice may be an old retained message.
        long since = peer.peer().heardWallMillis() + beaconMillis;
        boolean isNew = live.containsKey(author);
        put(peer.suspect(isNew ? nowWallMillis : Math.min(nowWallMillis, since)));
        changed = true;
      }
    }
    return changed;
  }

  /**
   * Forgets a peer at an operator's request. Only a newer beacon brings it back.
   *
   * @return the tombstone to store; empty if the peer was unknown
   */
  public Optional<Peer> forget(Author author) {
    boolean unheardMember = unheard.isMember(author) && !forgotten.containsKey(author);
    Optional<Peer> tombstone =
        drop(author)
            .or(() -> unheardMember ? Optional.of(Peer.unheard(author)) : Optional.empty())
            .map(Peer::tombstone);
    tombstone.ifPresent(gone -> forgotten.put(author, gone));
    return tombstone;
  }

  /** Whether a peer was forgotten and has sent nothing since. */
  public boolean isForgotten(Author author) {
    return forgotten.containsKey(author);
  }

  /**
   * Drops the authors that the roster removed, and ignores their beacons from now on.
   *
   * @param authors all removed authors, not only the newly removed ones
   * @param names names that no member has any more: they are no longer expected
   * @return the removed authors that had a stored record
   */
  public List<Author> remove(SortedSet<Author> authors, SortedSet<String> names) {
    removed = new TreeSet<>(authors);
    unheard.removed(names);
    List<Author> stored = new ArrayList<>();
    for (Author author : authors) {
      boolean wasForgotten = forgotten.remove(author) != null;
      if (drop(author).isPresent() || wasForgotten) {
        stored.add(author);
      }
    }
    return stored;
  }

  private Optional<Peer> drop(Author author) {
    Optional<Peer> gone = Optional.ofNullable(known.remove(author)).map(KnownPeer::peer);
    live.remove(author);
    retained.remove(author);
    superseded.remove(author);
    gone.ifPresent(this::dropName);
    return gone;
  }

  public Optional<Peer> peer(Author author) {
    return Optional.ofNullable(known.get(author)).map(KnownPeer::peer);
  }

  /** Whether a peer is gone without a shutdown notice. */
  public boolean isLost(Peer peer, long nowWallMillis) {
    KnownPeer same = known.get(peer.author());
    return !peer.hasLeft() && same != null && !judge.isPresent(same, nowWallMillis);
  }

  /** Whether a peer still seems reachable, but its next beacon, or that of the feed, is late. */
  public boolean isOverdue(Author author, long nowWallMillis) {
    return viewIfThere(author, nowWallMillis)
        .filter(view -> (view.via().isEmpty() || view.fed()) && live.containsKey(author))
        .flatMap(PeerView::peer)
        .filter(peer -> live.get(author).isOverdue(nowWallMillis - peer.heardWallMillis()))
        .isPresent();
  }

  /** Returns all peers in the order of key ids. */
  public List<Peer> peers() {
    return known.values().stream().map(KnownPeer::peer).toList();
  }

  /** Returns a peer's state for display; empty if the peer is unknown. */
  public Optional<PeerView> view(Author author, long nowWallMillis) {
    return Optional.ofNullable(known.get(author))
        .map(peer -> judge.view(peer, nowWallMillis))
        .or(
            () ->
                forgotten.containsKey(author)
                    ? Optional.empty()
                    : unheard.view(author, nowWallMillis));
  }

  /** Returns the view of the peer with this name; if several share it, the most recently seen. */
  public Optional<PeerView> viewByName(NodeId name, long nowWallMillis) {
    return named(name.text()).stream()
        .map(known::get)
        .max(Comparator.comparingLong(each -> each.peer().heardWallMillis()))
        .map(peer -> judge.view(peer, nowWallMillis));
  }

  /** Returns the view of a peer, unless it is missing or unknown. */
  public Optional<PeerView> viewIfThere(Author author, long nowWallMillis) {
    return view(author, nowWallMillis).filter(view -> view.state().isThere());
  }

  /**
   * Returns all peers, and the members and expected nodes that never sent anything, in the order of
   * labels.
   */
  public List<PeerView> views(long nowWallMillis) {
    List<PeerView> views = new ArrayList<>();
    known.values().forEach(peer -> views.add(judge.view(peer, nowWallMillis)));
    views.addAll(
        unheard.views(
            author -> known.containsKey(author) || forgotten.containsKey(author),
            name -> !named(name).isEmpty(),
            nowWallMillis));
    views.sort(Comparator.comparing(PeerView::label, NaturalOrder.NAMES));
    return views;
  }

  /**
   * Returns the peers that this node's decisions treat as present, ordered by key ID: those that
   * have a valid report and are not known to be gone.
   */
  public List<Author> present(long nowWallMillis) {
    return known.values().stream()
        .filter(peer -> judge.isPresent(peer, nowWallMillis))
        .map(peer -> peer.peer().author())
        .toList();
  }

  /** Returns a peer's name, with the beginning of its key if two keys use that name. */
  public String label(Peer peer) {
    return named(peer.name()).size() == 1
        ? peer.name()
        : peer.name() + " (key " + peer.author().brief() + "..)";
  }

  private SortedSet<Author> named(String name) {
    return byName.getOrDefault(name, Collections.emptySortedSet());
  }

  private void put(KnownPeer after) {
    Peer peer = after.peer();
    KnownPeer before = known.put(peer.author(), after);
    if (before != null) {
      dropName(before.peer());
    }
    byName.computeIfAbsent(peer.name(), name -> new TreeSet<>()).add(peer.author());
  }

  private void dropName(Peer peer) {
    SortedSet<Author> same = byName.get(peer.name());
    same.remove(peer.author());
    if (same.isEmpty()) {
      byName.remove(peer.name());
    }
  }

  private static boolean newer(Peer news, Peer before) {
    return news.session() != before.session()
        ? news.session() > before.session()
        : news.counter() > before.counter();
  }

  /** Whether an update has the known stamp but a newer report, which this node missed. */
  private static boolean completes(Peer news, Peer before) {
    return news.session() == before.session()
        && news.counter() == before.counter()
        && reportedMillis(news) > reportedMillis(before);
  }

  private static long reportedMillis(Peer peer) {
    return peer.report().map(report -> report.time().wallMillis()).orElse(0L);
  }
}
