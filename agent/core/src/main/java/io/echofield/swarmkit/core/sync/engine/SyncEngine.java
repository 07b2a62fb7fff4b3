package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.HeadsIndex;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.PendingEntries;
import io.echofield.swarmkit.core.sync.SyncHost;
import io.echofield.swarmkit.core.sync.SyncSettings;
import io.echofield.swarmkit.core.sync.peers.ConfirmedEntries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Decides what to send on each link: beacons, heads, new entries, reconciliation, requests, answers
 * and the retained tail.
 *
 * <p>Any message may be lost: the next beacon shows the difference, and the nodes reconcile and
 * request what is missing. New entries go to every other link immediately; a replay, which costs
 * more, waits for reconciliation. The duties of each {@link LinkSession} decide for their link;
 * this class handles what concerns all links. One thread; all times are monotonic milliseconds.
 */
public final class SyncEngine {
  /**
   * Longest backlog that is replayed, in entries. A link with a longer one is marked RESYNC, and
   * reconciliation replaces the replay.
   */
  static final long BACKLOG_ENTRIES_MAX = 100_000;

  /** Greatest session number on the wire. */
  public static final long SESSION_MAX = 0xffff_ffffL;

  private static final long OWN_REPAIR_MILLIS = 10_000;

  /** Several nodes often change together. */
  private static final long FEED_NEWS_MILLIS = 1_000;

  // fixed
  private final SyncContext context;

  // while the process lives
  private final NavigableMap<LinkName, LinkSession> links = new TreeMap<>();

  /** Links of which the store has a cursor, but which this process does not have. */
  private final SortedSet<LinkName> gone = new TreeSet<>();

  private long changedMono;
  private final SortedMap<LinkName, Long> ownRepairedMono = new TreeMap<>();
  private boolean storing = true;
  private boolean requesting = true;

  public SyncEngine(
      Author self,
      SwarmHash hash,
      Ledger ledger,
      FrameCodec codec,
      RandomGenerator random,
      SyncSettings settings,
      SyncHost host,
      SortedMap<LinkName, Long> cursors,
      long session) {
    this.context =
        new SyncContext(
            self,
            hash,
            ledger,
            new HeadsIndex(self, ledger),
            codec,
            random,
            settings,
            host,
            new Sessions(session, host),
            new ConfirmedEntries());
    cursors.forEach((name, cursor) -> links.put(name, new LinkSession(name, cursor, context)));
    gone.addAll(cursors.keySet());
  }

  /**
   * Continues the stamps of an earlier engine of this process, so that messages sent under a
   * session are newer than all earlier ones, even if that session was never stored.
   */
  public void resume(SyncEngine earlier) {
    context.sessions().resume(earlier.context.sessions());
    gone.retainAll(earlier.gone);
    requesting = earlier.requesting;
  }

  /**
   * Sets whether received entries can be stored. If not, the node notes what is missing without
   * requesting it. Once it can store again, it requests that and announces what it holds.
   */
  public void storing(boolean possible, long nowMono) {
    boolean before = requests();
    storing = possible;
    followRequests(before, nowMono);
  }

  /** Like {@link #storing}, for a node that still writes but has no room for what it lacks. */
  public void requesting(boolean wanted, long nowMono) {
    boolean before = requests();
    requesting = wanted;
    followRequests(before, nowMono);
  }

  private boolean requests() {
    return storing && requesting;
  }

  private void followRequests(boolean before, long nowMono) {
    if (requests() && !before) {
      up().forEach(link -> link.wants.hurry(nowMono));
      up().forEach(link -> link.tailFetcher.resume(nowMono));
      changed(Optional.empty(), true, nowMono);
    } else if (before && !requests()) {
      up().forEach(link -> link.tailFetcher.stop());
    }
  }

  /** Declares a configured link that is not up yet, so that its pending entries are shown. */
  public void configure(LinkName name) {
    added(name);
    open(name);
  }

  /** Notes that the node has this link, so that entries which were pending there still are. */
  public void added(LinkName name) {
    gone.remove(name);
  }

  /**
   * Lets a new link begin where the others are, so that a metered one does not replay the whole
   * ledger. Reconciliation finds what its peers lack.
   */
  public void standIn(LinkName name) {
    long cursor = links.values().stream().mapToLong(link -> link.outbox.cursor()).max().orElse(0);
    links.put(name, new LinkSession(name, cursor, context));
    context.host().cursor(name, cursor);
  }

  /** Whether only an earlier process had this link. Its cursor stays, in case it returns. */
  public boolean isGone(LinkName name) {
    return gone.contains(name);
  }

  private void open(LinkName name) {
    if (!links.containsKey(name)) {
      links.put(name, new LinkSession(name, 0, context));
      // Store the cursor now: it tells the store that every entry is pending on this link.
      context.host().cursor(name, 0);
    }
  }

  /** Returns the receiver of the messages that arrive on a configured link. */
  public LinkReceiver on(LinkName name) {
    return links.get(name).receiver;
  }

  public void linkUp(LinkName name, LinkLimits limits, long nowMono) {
    configure(name);
    links.get(name).linkUp(limits, nowMono);
  }

  public void linkDown(LinkName name) {
    configure(name);
    links.get(name).linkDown();
  }

  /** Follows a new share of the channel of a link that is up. */
  public void paced(LinkName name, LinkLimits limits, long nowMono) {
    LinkSession link = links.get(name);
    if (link != null && link.up) {
      link.paced(limits, nowMono);
    }
  }

  /** Makes the pauses between periodic messages on a metered link so many times as long. */
  public void slow(LinkName name, int times) {
    configure(name);
    links.get(name).slower = times;
  }

  /** Removes a link. If it returns, reconciliation finds what is pending there. */
  public void remove(LinkName name) {
    links.remove(name);
  }

  /** Notes that the link refused frames; the outbox resends them later. */
  public void refused(LinkName name, long nowMono) {
    LinkSession link = links.get(name);
    if (link != null && link.up) {
      link.outbox.refused(nowMono);
    }
  }

  /**
   * Announces a merged entry.
   *
   * @param from the link it came over, empty for this node's own
   */
  public void merged(StoredEntry stored, Optional<LinkName> from, long nowMono) {
    Entry entry = stored.entry();
    context.heads().changed(entry.log());
    from.map(links::get).ifPresent(link -> link.learned(stored.arrival(), nowMono));
    feeds()
        .filter(feed -> feed.peers.isOnly(entry.log().author()))
        .forEach(feed -> feed.learned(stored.arrival(), nowMono));
    // A fragmented copy may have begun to arrive on any link: request no more of it.
    links.values().forEach(link -> link.fragments.forget(entry.id()));
    links.values().forEach(link -> link.tailFetcher.merged(nowMono));
    if (entry.body() instanceof Body.Life life && life.phase() == Phase.CLAIMED) {
      links.values().forEach(link -> link.claimed(nowMono));
    }
    changed(from, entry.seq() <= context.ledger().log(entry.log()).signedSeq(), nowMono);
  }

  /**
   * Sends a head signature that covers more of its log than the last one, on every link but the one
   * it came over.
   *
   * @param from empty if this node signed
   */
  public void signed(LogId log, Optional<LinkName> from, long nowMono) {
    context.heads().changed(log);
    up().filter(link -> from.filter(link.name::equals).isEmpty())
        .forEach(link -> link.signatures.signed(log, nowMono));
    feeds()
        .filter(feed -> !feed.peers.isOnly(log.author()))
        .forEach(feed -> feed.signatures.signed(log, nowMono));
    changed(from, true, nowMono);
  }

  /** Announces that a floor has changed the states of these logs, or the live set. */
  public void forgot(Collection<LogId> logs, long nowMono) {
    logs.forEach(context.heads()::changed);
    changed(Optional.empty(), true, nowMono);
  }

  /** Returns the time since something last changed that digests cover. */
  public long quietMillis(long nowMono) {
    return nowMono - changedMono;
  }

  /**
   * Schedules the announcements after a change that digests cover.
   *
   * @param from the link over which the change came, empty for this node's own
   * @param signed false if a head signature is likely to follow
   */
  private void changed(Optional<LinkName> from, boolean signed, long nowMono) {
    changedMono = nowMono;
    for (LinkSession link : links.values()) {
      if (link.up) {
        link.changed(from.filter(link.name::equals).isPresent(), signed, nowMono);
      }
    }
    feeds().forEach(feed -> feed.beacon.changed(false, nowMono));
  }

  /** Returns the links that are up, in the order of names. */
  private Stream<LinkSession> up() {
    return links.values().stream().filter(link -> link.up);
  }

  /** Returns the sessions with the members that read only a feed of this node. */
  private Stream<LinkSession> feeds() {
    return up().flatMap(link -> link.feeder.feed().stream());
  }

  /** Sends a status soon on every radio: this node's state changed, or a member vanished. */
  public void statusSoon(long nowMono) {
    up().filter(link -> link.limits.radio()).forEach(link -> link.status.changed(nowMono));
  }

  /**
   * Sends a beacon soon on every other link: this node's state changed, or one of its links broke,
   * so that members may take it for gone.
   */
  public void beaconSoon(long nowMono) {
    up().filter(link -> !link.limits.radio()).forEach(link -> link.beacon.news(nowMono));
  }

  /** What is new in a health report. */
  public enum HealthNews {
    /** Nothing but numbers. */
    NONE,
    /** The state of a reading. */
    READING,
    /** Whether the node is degraded. */
    DEGRADED,
    /** Whether the node is critical, or people work on the machine. */
    STATE,
    /** Whether it wants to repair something or does so: others wait for it. */
    TURN
  }

  /** Announces a new health report. */
  public void healthReported(HealthNews news, long nowMono) {
    if (news == HealthNews.STATE || news == HealthNews.TURN) {
      statusSoon(nowMono);
      beaconSoon(nowMono);
      if (news == HealthNews.TURN) {
        up().filter(link -> link.limits.metered())
            .forEach(
                link -> {
                  link.beacon.now(nowMono);
                  link.listening.attend(nowMono);
                });
      }
      feeds().forEach(feed -> feed.beacon.now(nowMono));
      return;
    }
    for (LinkSession link : links.values()) {
      if (link.up && !link.limits.radio()) {
        if (news != HealthNews.NONE && !link.limits.metered()) {
          link.beacon.now(nowMono);
        } else if (news == HealthNews.DEGRADED) {
          link.beacon.stateChanged(nowMono);
        } else {
          link.beacon.newHealth(nowMono);
        }
      }
    }
    if (news == HealthNews.DEGRADED) {
      feeds().forEach(feed -> feed.beacon.stateChanged(nowMono));
    }
  }

  /** Sends a beacon soon on one link, whose members may not hear the nodes that it reports. */
  public void beaconSoon(LinkName name, long nowMono) {
    LinkSession link = links.get(name);
    if (link != null && link.up) {
      link.beacon.changed(false, nowMono);
    }
  }

  /** Returns whether this node sends the feed of a link. */
  public boolean feeds(LinkName name) {
    LinkSession link = links.get(name);
    return link != null && link.up && link.feeder.feed().isPresent();
  }

  /** Sends a beacon soon in the feed of a link: its readers do not know something about others. */
  public void feedSoon(LinkName name, long nowMono) {
    LinkSession link = links.get(name);
    if (link != null && link.up) {
      link.feeder.feed().ifPresent(feed -> feed.beacon.news(nowMono + FEED_NEWS_MILLIS));
    }
  }

  /** Sends a beacon in the feed of a link within minutes: a node became degraded or recovered. */
  public void feedState(LinkName name, long nowMono) {
    feeds()
        .filter(feed -> feed.name.equals(name))
        .forEach(feed -> feed.beacon.stateChanged(nowMono));
  }

  /** Sends this node's card soon, on the links that carry cards. */
  public void cardChanged(long nowMono) {
    links.values().forEach(link -> link.beacon.introduce(nowMono));
    beaconSoon(nowMono);
  }

  /** Announces on all links that this node is stopping. */
  public void sendShutdownNotice(long nowMono) {
    for (LinkSession link : links.values()) {
      if (link.up) {
        link.share.hurry();
        link.status.now(nowMono);
        link.beacon.introduce(nowMono); // retained until the next start
        link.beacon.now(nowMono);
        if (link.retains()) {
          link.head.now(nowMono); // shows later readers whether they need the tail
        }
        link.tail.now(nowMono);
      }
      link.feeder.feed().ifPresent(feed -> feed.beacon.now(nowMono));
    }
  }

  /**
   * Notes what the maker of an imported file held when it wrote the file. Its entries have been
   * merged.
   *
   * @param link the link whose transport holds the file; empty if there is none
   */
  public void carried(Optional<LinkName> link, Author maker, Message.Heads heads, long nowMono) {
    context.confirmed().carried(maker, heads, context.ledger());
    link.ifPresent(
        name -> {
          configure(name);
          LinkSession session = links.get(name);
          // A file has no time of arrival: its maker never becomes silent.
          session.peers.reached(maker, 0, Long.MAX_VALUE, nowMono);
          session.peers.holdings(maker).show(heads, context.ledger());
          session.outbox.confirmed(nowMono);
        });
  }

  /** Returns whether a member has confirmed this entry since this process started. */
  public boolean holds(Author member, StoredEntry entry) {
    return context.confirmed().holds(member, entry, context.ledger())
        || links.values().stream()
            .anyMatch(link -> link.peers.holdings(member).holds(entry, context.ledger()));
  }

  /**
   * Handles a frame of this node that came back over a link, and replaces an outdated retained
   * message.
   *
   * @param channel BEACON or HEAD
   * @param otherProcess another process with this node's key made it and signed it: if its session
   *     is as high as this node's, a higher one begins, now or after a pause
   */
  public void ownHeard(
      LinkName name, Channel channel, Message.Stamp stamp, boolean otherProcess, long nowMono) {
    LinkSession link = links.get(name);
    Message.Stamp published = channel == Channel.BEACON ? link.beacon.stamp() : link.head.stamp();
    boolean stale = stamp.compareTo(published) < 0;
    boolean ahead = otherProcess && context.sessions().otherProcess(stamp);
    if (stale || ahead) {
      // A late, older message has replaced the newest one, if the transport retains any.
      long repaired = ownRepairedMono.getOrDefault(name, -MessageSender.NEVER / 2);
      // One planned repair serves all frames that arrive before it.
      long atMono = repaired > nowMono ? repaired : Math.max(nowMono, repaired + OWN_REPAIR_MILLIS);
      ownRepairedMono.put(name, atMono);
      if (ahead || channel == Channel.BEACON) {
        link.beacon.now(atMono);
      }
      if (ahead || channel == Channel.HEAD) {
        link.head.now(atMono);
      }
    }
    leap(nowMono);
  }

  private void leap(long nowMono) {
    if (storing) {
      context.sessions().leap(nowMono);
    }
  }

  public long session() {
    return context.sessions().session();
  }

  /** Returns the newest stamp given. */
  public Message.Stamp stamp() {
    return context.sessions().stamp();
  }

  /** Sends what is due on all links. */
  public void pump(long nowMono) {
    leap(nowMono);
    context.ledger().liveIndex().build();
    for (LinkSession link : links.values()) {
      if (link.up) {
        link.pump(nowMono, requests());
      }
    }
  }

  /** When {@link #pump} has something to do next. */
  public long wakeMono(long nowMono) {
    boolean building =
        context.ledger().liveIndex().wanted() && !context.ledger().liveIndex().ready();
    long wake = building ? nowMono + 1 : MessageSender.NEVER;
    for (LinkSession link : links.values()) {
      wake = Math.min(wake, link.catchUp.dueMono());
      if (link.up) {
        wake = Math.min(wake, link.wakeMono(nowMono, requests()));
      }
    }
    return wake;
  }

  /** Notes how many frames have arrived behind the event at hand. */
  public void unreadFrames(int frames) {
    links.values().forEach(link -> link.unreadFrames = frames);
  }

  public boolean isAnyLinkUp() {
    return links.values().stream().anyMatch(link -> link.up);
  }

  /** Returns the state of all links, in the order of names. */
  public List<LinkView> views() {
    List<LinkView> views = new ArrayList<>();
    for (LinkSession link : links.values()) {
      views.add(
          new LinkView(
              link.name,
              link.up,
              link.outbox.backlog(),
              link.outbox.cursor(),
              link.outbox.resync(),
              link.peers.authors()));
    }
    return views;
  }

  /** Returns the members that are reachable on a link, in the order of key IDs. */
  public List<Author> heard(LinkName name, long nowMono) {
    LinkSession link = links.get(name);
    return link == null
        ? List.of()
        : link.peers.authors().stream().filter(author -> link.hears(author, nowMono)).toList();
  }

  /** Returns whether a member is reachable on any link that is up. */
  public boolean hears(Author member, long nowMono) {
    return up().anyMatch(link -> link.hears(member, nowMono));
  }

  /** Returns whether a member is reachable on a link. */
  public boolean hears(LinkName name, Author member, long nowMono) {
    LinkSession link = links.get(name);
    return link != null && link.hears(member, nowMono);
  }

  /** Returns the cheapest way to a member that is reachable on a link; empty if there is none. */
  public Optional<Hop> hopTo(Author member, Predicate<LinkName> usable, long nowMono) {
    return up().filter(link -> link.hears(member, nowMono))
        .map(link -> link.hopTo(member, nowMono))
        .filter(hop -> usable.test(hop.link()))
        .min(Comparator.comparing(Hop::cost));
  }

  /** Returns the way to a member on one link, reachable or not; empty if the link is not up. */
  public Optional<Hop> hopTo(LinkName name, Author member, long nowMono) {
    return Optional.ofNullable(links.get(name))
        .filter(link -> link.up)
        .map(link -> link.hopTo(member, nowMono));
  }

  /** Returns whether each byte on a link costs money. */
  public boolean isMetered(LinkName name) {
    LinkSession link = links.get(name);
    return link != null && link.limits.metered();
  }

  /** Returns whether this node reads only the feed of a link. */
  public boolean isFed(LinkName name) {
    LinkSession link = links.get(name);
    return link != null && link.limits.metered() && link.listening.isFed();
  }

  /** Returns whether a metered link has no feed, so that health arrives only every few minutes. */
  public boolean hearsSeldom() {
    return up().anyMatch(link -> link.listening.unfed());
  }

  /** Returns whether this node reads only the feed of any link. */
  public boolean anyFed() {
    return links.keySet().stream().anyMatch(this::isFed);
  }

  /**
   * Returns how long this node may hear nothing of a peer on a link: it does not listen, or peers
   * report seldom.
   */
  public long deafMillis(LinkName name) {
    LinkSession link = links.get(name);
    if (link != null && link.limits.onAir()) {
      return StatusSender.STATUS_MILLIS;
    }
    return link == null || !link.limits.metered() ? 0 : link.listening.pauseMillis();
  }

  /** Returns all links, up or not, as decisions about any-node tasks need them. */
  public List<ClaimLink> claimLinks() {
    return links.values().stream().map(link -> link.forClaims).toList();
  }

  /** Returns one of {@link #claimLinks}; empty if it was removed. */
  public Optional<ClaimLink> claimLink(LinkName name) {
    return Optional.ofNullable(links.get(name)).map(link -> link.forClaims);
  }

  /** Finds out on which links this node has caught up. Call before it decides about tasks. */
  public void updateCatchUp(long nowMono) {
    links.values().forEach(link -> link.catchUp.update(nowMono));
  }

  /**
   * Returns the shortest time between two health documents on a link.
   *
   * @param news whether the newest one says something new
   */
  public long documentMillis(LinkName name, boolean news) {
    LinkSession link = links.get(name);
    return link == null ? 0 : link.beacon.documentMillis(news);
  }

  /** Returns whether a new ledger hash alone renews the health document on a link. */
  public boolean documentsFollowLedger(LinkName name) {
    LinkSession link = links.get(name);
    return link != null && new BeaconTimes(link).documentsFollowLedger();
  }

  /** Returns the longest pause between two beacons of a reachable peer. */
  public long pauseMillisMax() {
    return up().filter(link -> !link.limits.radio())
        .mapToLong(link -> link.beacon.pauseMillis())
        .max()
        .orElse(context.settings().beaconMillis());
  }

  /**
   * Returns how long a member of a link that is up may be silent until it counts as unreachable.
   */
  public long silenceMillisMax(LinkName name) {
    return links.get(name).silenceMillisMax();
  }

  /** Returns what is pending on a configured link, with its first {@code oldestMax} entries. */
  public PendingEntries pending(LinkName name, int oldestMax) {
    open(name);
    return links.get(name).outbox.pending(oldestMax);
  }

  /**
   * Returns a hash of HEADS: equal on two nodes that hold the same entries and head signatures of
   * every log. 32 bytes; takes time in proportion to the number of logs.
   */
  public Bytes headsHash() {
    return context.heads().hash();
  }

  /**
   * Returns the most entries that are pending on any link that the node has. Links that are up
   * without a reachable peer are left out, because no node there could confirm anything, unless all
   * links are like that.
   */
  public long pending() {
    long most = 0;
    long withoutPeers = 0;
    boolean anyOther = false;
    for (LinkSession link : links.values()) {
      if (isGone(link.name)) {
        continue;
      }
      long pending = link.outbox.backlog();
      if (link.up && link.peers.count() == 0) {
        withoutPeers = Math.max(withoutPeers, pending);
      } else {
        most = Math.max(most, pending);
        anyOther = true;
      }
    }
    return anyOther ? most : withoutPeers;
  }
}
