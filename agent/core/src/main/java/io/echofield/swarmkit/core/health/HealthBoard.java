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
 * <p>Reports of a node are ordered by its own stamps (session, counter), never by arrival. Times
 * are of this node's wall clock and serve only for display and for the age of a report. {@link
 * #forget} and {@link #remove} drop a peer; time never does. All lists have a fixed order. One
 * thread, no I/O.
 */
public final class HealthBoard {
  /** Most peers; a full board refuses new ones. */
  public static final int PEERS_MAX = 16_384;

  /** A peer whose connection broke counts as offline after this many beacon intervals. */
  static final int MISSED_BEACONS = 3;

  // fixed
  private final long maxAgeMillis;
  private final long beaconMillis;
  private final FailureDetector judge;

  // durable: rebuilt by restore()
  private final NavigableMap<Author, KnownPeer> known = new TreeMap<>();
  private final SortedMap<String, SortedSet<Author>> byName = new TreeMap<>();
  private final SortedMap<Author, Peer> forgotten = new TreeMap<>();

  // from the roster and the configuration
  private SortedSet<Author> removed = new TreeSet<>();
  private final ExpectedNodes unheard = new ExpectedNodes();

  // since the process started: the peers that were reachable
  private final SortedMap<Author, BeaconInterval> live = new TreeMap<>();

  // since the process started: how long a retained message of each peer counts as new
  private final SortedMap<Author, Long> retained = new TreeMap<>();
  // since the process started: the time of the last report before a peer was restored
  private final SortedMap<Author, Long> superseded = new TreeMap<>();

  /**
   * Creates an empty board.
   *
   * @param maxAgeMillis age at which a report no longer counts, 1 or more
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

  /** Copies the content of an earlier core of this process. Call before anything else. */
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
   * Moves all times after this node's wall clock was set.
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
   * Takes what a peer reports of itself.
   *
   * <p>Fields that it leaves out (empty name, key or report) keep their values. {@code
   * heardWallMillis} is when the message was sent, as far as that is known: now for a live frame,
   * earlier for a retained one or a file.
   *
   * @return what to store; empty if the message is not newer, or if the board is full
   */
  public Optional<Peer> offer(Peer news) {
    return offer(news, Optional.empty(), false);
  }

  /**
   * Takes what a peer reports of itself now, although its stamp is not the newest. A peer that was
   * restored from a disk image repeats old stamps. And any member can send too high a stamp in
   * another's name, which would leave that peer silent for good.
   *
   * @param signed whether the peer signed it; called only if the answer matters
   * @return what to store; empty if the report is old, or the peer is neither back nor silent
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
   * Whether a report comes from a process that started after the known one, or still runs after
   * that one's shutdown, as its duplicate does. All times are by the peer's clock.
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
   * Takes what a member reports of a node that this one cannot reach. If the node was reachable
   * lately, the report counts only if it is newer than the silence.
   *
   * @param via the reporting member
   * @param suspect whether that member regards the node as lost
   * @param instead whether this node hears that member in place of all others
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
    // The feed does not repeat that a node is there, so other members must not contradict it.
    if (suspect && same && now.suspectSince().isEmpty() && (instead || !now.fed())) {
      // A carried report may be days old: the node has not vanished just now.
      long heard = now.peer().heardWallMillis();
      put(now.suspect(!instead && nowWallMillis - heard > maxAgeMillis ? heard : nowWallMillis));
    } else if (!suspect && same && instead && !now.fed()) {
      // Nothing new, but from now on the member reports it.
      long heard = Math.max(now.peer().heardWallMillis(), news.heardWallMillis());
      KnownPeer there = now.via().isPresent() ? now.cleared() : now;
      put(there.from(Optional.of(via), true).heardAt(heard));
    }
    return after;
  }

  /**
   * Whether a member knows only a far older report of a node than this one, so that the silence may
   * be its own: its network was cut off. Both times are by the clock of that node.
   */
  private boolean isOutdated(Peer news, Peer now) {
    return news.report().isPresent() && reportedMillis(news) < reportedMillis(now) - pauseMillis();
  }

  /**
   * Returns how long a peer may be silent that announced its next message within this time: one may
   * be lost, and its successor late.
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
      // A member may have confirmed since then that it is there.
      after = after.heardAt(Math.max(news.heardWallMillis(), before.peer().heardWallMillis()));
    }
    forgotten.remove(news.author());
    put(after.from(via, fed));
    return Optional.of(after.peer());
  }

  /**
   * Notes that a live message of a peer arrived.
   *
   * @param radio whether it came by radio
   * @param promisedMillis time within which the next one comes; 0 if that is not known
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
   * Notes that a live message of a member arrived that can reach this peer.
   *
   * @param fed whether that member reports every change. If it stops, this node listens to the peer
   *     itself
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
   * Notes that the transport retained a complete message of a peer.
   *
   * @param seldom whether such a message may be the newest one until it is too old to count
   */
  public void heardRetained(Author author, boolean seldom) {
    if (known.containsKey(author)) {
      retained.put(author, seldom ? maxAgeMillis : pauseMillis());
    }
  }

  /**
   * Notes that a peer is heard no more, because a member reports every change of it from now on.
   */
  public void followed(Author author) {
    KnownPeer before = known.get(author);
    if (before != null) {
      put(before.from(Optional.empty(), true));
      live.remove(author);
    }
  }

  /** Notes that a member that reports every change is there: all others are as before. */
  public void confirm(long nowWallMillis) {
    for (KnownPeer peer : List.copyOf(known.values())) {
      if (peer.fed() && peer.suspectSince().isEmpty() && !peer.peer().hasLeft()) {
        put(peer.heardAt(nowWallMillis));
      }
    }
  }

  /**
   * Notes that no member reports every change any more. From now on only news of a peer itself show
   * that it is there: call this when the newest ones have arrived.
   */
  public void unfed() {
    for (KnownPeer peer : List.copyOf(known.values())) {
      if (peer.fed()) {
        put(peer.from(Optional.empty(), false));
      }
    }
  }

  /** Notes that a peer holds the same entries as this node, which sent this report. */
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
   * Makes the peers suspect that were reachable only by a link which broke, until their next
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
   * Takes a broker's notice that a connection broke. The notice is unsigned, so it only makes a
   * peer suspect, and only if name and session match; the peer's next message clears it.
   *
   * @return whether it changed anything
   */
  public boolean hint(String name, long session, long nowWallMillis) {
    boolean changed = false;
    for (Author author : List.copyOf(named(name))) {
      KnownPeer peer = known.get(author);
      if (peer.peer().session() == session && peer.suspectSince().isEmpty()) {
        // To a node that has just started, a retained notice may be old news.
        long since = peer.peer().heardWallMillis() + beaconMillis;
        boolean isNew = live.containsKey(author);
        put(peer.suspect(isNew ? nowWallMillis : Math.min(nowWallMillis, since)));
        changed = true;
      }
    }
    return changed;
  }

  /**
   * Forgets a peer at an operator's wish. Only a newer beacon brings it back.
   *
   * @return what to store in its place; empty if it was not known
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
   * @param authors all that are removed, not only the latest
   * @param names names that no member has any more: they are no longer expected
   * @return those of which something was stored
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

  /** Returns how people see a peer; empty if nothing is known of it. */
  public Optional<PeerView> view(Author author, long nowWallMillis) {
    return Optional.ofNullable(known.get(author))
        .map(peer -> judge.view(peer, nowWallMillis))
        .or(
            () ->
                forgotten.containsKey(author)
                    ? Optional.empty()
                    : unheard.view(author, nowWallMillis));
  }

  /** Returns the view of the peer with this name; of several, the one that was heard last. */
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
   * Returns the peers that this node's own decisions count, by key id: their reports are valid, and
   * they are not known to be gone.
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

  /** Whether a member has a newer report under the same stamp, which was lost on its way here. */
  private static boolean completes(Peer news, Peer before) {
    return news.session() == before.session()
        && news.counter() == before.counter()
        && reportedMillis(news) > reportedMillis(before);
  }

  private static long reportedMillis(Peer peer) {
    return peer.report().map(report -> report.time().wallMillis()).orElse(0L);
  }
}
