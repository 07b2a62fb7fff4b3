package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.HeadsIndex;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.PendingEntries;
import io.echofield.swarmkit.core.sync.SyncHost;
import io.echofield.swarmkit.core.sync.SyncSettings;
import io.echofield.swarmkit.core.sync.peers.ConfirmedEntries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Decides what to send on each link: beacons, heads, new entries, reconciliation, requests, answers
 * and the retained tail.
 *
 * <p>Any message may be lost: the next beacon shows the difference, and the nodes reconcile and
 * request what is missing. New entries go to every other link immediately; a replay, which costs
 * more, waits for reconciliation. The message senders of each {@link LinkSession} decide for their
 * link; this class handles what concerns all links. Not thread-safe; all times are monotonic
 * milliseconds.
 */
public final class SyncEngine {
  /**
   * Longest backlog that is replayed, in entries. A link with a longer one is marked RESYNC, and
   * reconciliation replaces the replay.
   */
  static final long BACKLOG_ENTRIES_MAX = 100_000;

  /** Greatest session number on the wire. */
  public static final long SESSION_MAX = 0xffff_ffffL;

  private static final long REPUBLISH_INTERVAL_MILLIS = 10_000;

  // Set at construction.
  private final SyncContext context;
  private final Announcements announcements;
  private final Reachability reachability;

  // In-memory state.
  private final SessionTable links = new SessionTable();

  /** Links left out of the counts: removed ones, and those that only an earlier process used. */
  private final SortedSet<LinkName> uncountedLinks = new TreeSet<>();

  private long changedMono;
  private final SortedMap<LinkName, Long> republishMonoByLink = new TreeMap<>();
  private boolean canStore = true;
  private boolean requestsEnabled = true;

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
    cursors.forEach((name, cursor) -> links.put(new LinkSession(name, cursor, context)));
    uncountedLinks.addAll(cursors.keySet());
    this.announcements = new Announcements(links);
    this.reachability = new Reachability(links, settings);
  }

  public Announcements announcements() {
    return announcements;
  }

  public Reachability reachability() {
    return reachability;
  }

  /**
   * Continues the stamps of an earlier engine of this process, so that messages sent under a
   * session are newer than all earlier ones, even if that session was never stored.
   */
  public void resume(SyncEngine earlier) {
    context.sessions().resume(earlier.context.sessions());
    uncountedLinks.retainAll(earlier.uncountedLinks);
    // The stored cursors and the settings still name the links that were removed.
    earlier.uncountedLinks.stream().filter(earlier::isRemoved).forEach(this::remove);
    requestsEnabled = earlier.requestsEnabled;
  }

  /**
   * Sets whether received entries can be stored. If not, the node tracks missing entries without
   * requesting them. Once it can store again, it requests them and announces its own state.
   */
  public void setCanStore(boolean possible, long nowMono) {
    boolean before = mayRequest();
    canStore = possible;
    onRequestStateChanged(before, nowMono);
  }

  /** Like {@link #canStore}, for a node that is writable but at a resource limit. */
  public void setRequestsEnabled(boolean wanted, long nowMono) {
    boolean before = mayRequest();
    requestsEnabled = wanted;
    onRequestStateChanged(before, nowMono);
  }

  private boolean mayRequest() {
    return canStore && requestsEnabled;
  }

  private void onRequestStateChanged(boolean before, long nowMono) {
    if (mayRequest() && !before) {
      links.activeSessions().forEach(link -> link.wants.retrySoon(nowMono));
      links.activeSessions().forEach(link -> link.tailFetcher.resume(nowMono));
      onDigestsChanged(Optional.empty(), true, nowMono);
    } else if (before && !mayRequest()) {
      links.activeSessions().forEach(link -> link.tailFetcher.stop());
    }
  }

  /** Declares a configured link that is not up yet, so that its pending entries are shown. */
  public void configure(LinkName name) {
    markInUse(name);
    open(name);
  }

  /** Marks a link as in use by this process, so that its pending entries are counted again. */
  public void markInUse(LinkName name) {
    uncountedLinks.remove(name);
  }

  /**
   * Starts a fallback link at the highest cursor of the other links, so that a metered link does
   * not replay the whole ledger. Reconciliation finds what its peers lack.
   */
  public void addFallbackLink(LinkName name) {
    long cursor = links.values().stream().mapToLong(link -> link.outbox.cursor()).max().orElse(0);
    links.put(new LinkSession(name, cursor, context));
    context.host().saveCursor(name, cursor);
  }

  /**
   * Whether a link was removed, or used only by an earlier process. Its cursor is kept in case the
   * link is used again.
   */
  public boolean isUncounted(LinkName name) {
    return uncountedLinks.contains(name);
  }

  private void open(LinkName name) {
    if (links.get(name) == null) {
      links.put(new LinkSession(name, 0, context));
      // Store the cursor now: it tells the store that every entry is pending on this link.
      context.host().saveCursor(name, 0);
    }
  }

  /** Returns the receiver of the messages that arrive on a configured link. */
  public LinkReceiver receiver(LinkName name) {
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

  /** Applies a new channel share to a link that is up. */
  public void updateLimits(LinkName name, LinkLimits limits, long nowMono) {
    links.getIfUp(name).ifPresent(link -> link.updateLimits(limits, nowMono));
  }

  /** Sets the multiplier for the intervals of periodic messages on a metered link. */
  public void setIntervalFactor(LinkName name, int factor) {
    if (!isRemoved(name)) {
      configure(name);
      links.get(name).intervalFactor = factor;
    }
  }

  /** Removes a link. If it is added again, reconciliation finds its pending entries. */
  public void remove(LinkName name) {
    links.remove(name);
    uncountedLinks.add(name);
  }

  private boolean isRemoved(LinkName name) {
    return isUncounted(name) && links.get(name) == null;
  }

  /** Records that the link refused frames; the outbox resends them later. */
  public void onRefused(LinkName name, long nowMono) {
    links.getIfUp(name).ifPresent(link -> link.outbox.onRefused(nowMono));
  }

  /**
   * Announces a merged entry.
   *
   * @param from the link on which the entry arrived; empty for this node's own
   */
  public void onMerged(StoredEntry stored, Optional<LinkName> from, long nowMono) {
    Entry entry = stored.entry();
    context.heads().markChanged(entry.log());
    for (LinkSession link : links.values()) {
      if (from.filter(link.name::equals).isPresent()) {
        link.onEntryReceived(stored.arrival(), nowMono);
      } else if (entry.body().isTaskLifecycle()) {
        link.head.onForwarded(entry.author());
      }
    }
    links
        .feedSessions()
        .filter(feed -> feed.peers.isOnlyPeer(entry.log().author()))
        .forEach(feed -> feed.onEntryReceived(stored.arrival(), nowMono));
    // Stop requesting fragments of this entry on all links.
    links.values().forEach(link -> link.fragments.forget(entry.id()));
    links.values().forEach(link -> link.tailFetcher.onMerged(nowMono));
    if (entry.body() instanceof Body.Life life && life.phase() == Phase.CLAIMED) {
      links.values().forEach(link -> link.onClaim(nowMono));
    }
    onDigestsChanged(from, entry.seq() <= context.ledger().log(entry.log()).signedSeq(), nowMono);
  }

  /**
   * Forwards a log's newer head signature on all links except the link it arrived on.
   *
   * @param from empty if this node signed
   */
  public void onSigned(LogId log, Optional<LinkName> from, long nowMono) {
    context.heads().markChanged(log);
    links
        .activeSessions()
        .filter(link -> from.filter(link.name::equals).isEmpty())
        .forEach(link -> link.signatures.enqueue(log, nowMono));
    links
        .feedSessions()
        .filter(feed -> !feed.peers.isOnlyPeer(log.author()))
        .forEach(feed -> feed.signatures.enqueue(log, nowMono));
    onDigestsChanged(from, true, nowMono);
  }

  /** Announces that a floor has changed the states of these logs, or the live set. */
  public void onPruned(Collection<LogId> logs, long nowMono) {
    logs.forEach(context.heads()::markChanged);
    onDigestsChanged(Optional.empty(), true, nowMono);
  }

  /** Returns the time since the digests last changed. */
  public long quietMillis(long nowMono) {
    return nowMono - changedMono;
  }

  /**
   * Schedules the announcements after a change of the digests.
   *
   * @param from the link over which the change came, empty for this node's own
   * @param signed false if a head signature is likely to follow
   */
  private void onDigestsChanged(Optional<LinkName> from, boolean signed, long nowMono) {
    changedMono = nowMono;
    for (LinkSession link : links.values()) {
      if (link.up) {
        link.onDigestsChanged(from.filter(link.name::equals).isPresent(), signed, nowMono);
      }
    }
    links.feedSessions().forEach(feed -> feed.beacon.onDigestsChanged(false, nowMono));
  }

  /**
   * Records which entries the exporter of a bundle held. Call after merging the bundle's entries.
   *
   * @param link the link whose transport holds the file; empty if there is none
   */
  public void onBundleHeads(
      Optional<LinkName> link, Author exporter, Message.Heads heads, long nowMono) {
    context.confirmed().onBundleHeads(exporter, heads, context.ledger());
    link.ifPresent(name -> {
      configure(name);
      LinkSession session = links.get(name);
      // A bundle has no meaningful arrival time, so its exporter never times out.
      session.peers.markReachable(exporter, 0, Long.MAX_VALUE, nowMono);
      session.peers.holdings(exporter).recordHeads(heads, context.ledger());
      session.outbox.advanceOverConfirmed(nowMono);
    });
  }

  /** Returns whether a member has confirmed this entry since this process started. */
  public boolean hasConfirmed(Author member, StoredEntry entry) {
    return context.confirmed().holds(member, entry, context.ledger())
        || links.values().stream()
            .anyMatch(link -> link.peers.holdings(member).holds(entry, context.ledger()));
  }

  /**
   * Handles a frame of this node that came back over a link, and replaces an outdated retained
   * message.
   *
   * @param channel BEACON or HEAD
   * @param otherProcess whether another process signed the frame with this node's key. If its
   *     session is at least this node's, a higher one starts, subject to a rate limit.
   */
  public void onOwnMessage(
      LinkName name, Channel channel, Message.Stamp stamp, boolean otherProcess, long nowMono) {
    LinkSession link = links.get(name);
    Message.Stamp published = channel == Channel.BEACON ? link.beacon.stamp() : link.head.stamp();
    boolean stale = stamp.compareTo(published) < 0;
    boolean ahead = otherProcess && context.sessions().recordOtherProcess(stamp);
    if (stale || ahead) {
      // On a retaining transport, a delayed older message has overwritten the newest message, so
      // republish.
      long repaired = republishMonoByLink.getOrDefault(name, -MessageSender.NEVER / 2);
      // Reuse an already scheduled republish, which covers all frames that arrive before it.
      long atMono =
          repaired > nowMono ? repaired : Math.max(nowMono, repaired + REPUBLISH_INTERVAL_MILLIS);
      republishMonoByLink.put(name, atMono);
      if (ahead || channel == Channel.BEACON) {
        link.beacon.scheduleNow(atMono);
      }
      if (ahead || channel == Channel.HEAD) {
        link.head.scheduleNow(atMono);
      }
    }
    bumpSessionIfNeeded(nowMono);
  }

  /** Call before {@link #onOwnMessage} if the frame is the shutdown notice of another process. */
  public void onOtherProcessShutdown() {
    context.sessions().resetRateLimit();
  }

  private void bumpSessionIfNeeded(long nowMono) {
    if (canStore) {
      context.sessions().bumpIfNeeded(nowMono);
    }
  }

  public long session() {
    return context.sessions().session();
  }

  /** Returns the most recently issued stamp. */
  public Message.Stamp stamp() {
    return context.sessions().stamp();
  }

  /** Sends due messages on all links. */
  public void pump(long nowMono) {
    bumpSessionIfNeeded(nowMono);
    context.ledger().liveIndex().build();
    for (LinkSession link : links.values()) {
      if (link.up) {
        link.pump(nowMono, mayRequest());
      }
    }
  }

  /** Returns when {@link #pump} must run next. */
  public long wakeMono(long nowMono) {
    boolean building =
        context.ledger().liveIndex().isRequested() && !context.ledger().liveIndex().isReady();
    long wake = building ? nowMono + 1 : MessageSender.NEVER;
    for (LinkSession link : links.values()) {
      wake = Math.min(wake, link.catchUp.dueMono());
      if (link.up) {
        wake = Math.min(wake, link.wakeMono(nowMono, mayRequest()));
      }
    }
    return wake;
  }

  /** Returns whether a large group on some link is in a burst of entries. */
  public boolean isBusy(long nowMono) {
    return links.activeSessions().anyMatch(link -> link.isBusy(nowMono));
  }

  /** Sets the number of received frames that are queued behind the current event. */
  public void setUnreadFrames(int frames) {
    links.values().forEach(link -> link.unreadFrames = frames);
  }

  /** Returns the state of all links, ordered by name. */
  public List<LinkView> views() {
    List<LinkView> views = new ArrayList<>();
    for (LinkSession link : links.values()) {
      views.add(
          new LinkView(
              link.name,
              link.up,
              link.outbox.backlog(),
              link.outbox.cursor(),
              link.outbox.needsResync(),
              link.peers.authors()));
    }
    return views;
  }

  /** Returns a view of every link, up or not, for claiming any-node tasks. */
  public List<ClaimLink> claimLinks() {
    return links.values().stream().map(link -> link.claimLink).toList();
  }

  /** Returns one of {@link #claimLinks}; empty if it was removed. */
  public Optional<ClaimLink> claimLink(LinkName name) {
    return Optional.ofNullable(links.get(name)).map(link -> link.claimLink);
  }

  /** Updates the catch-up state of all links. Call before scheduling tasks. */
  public void updateCatchUp(long nowMono) {
    links.values().forEach(link -> link.catchUp.update(nowMono));
  }

  /**
   * Returns a summary of a configured link's pending entries, including the oldest {@code
   * oldestMax}.
   */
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

  /** Returns the highest number of pending entries on any of the {@link #countedLinks}. */
  public long pending() {
    long most = 0;
    for (LinkName name : countedLinks()) {
      most = Math.max(most, links.get(name).outbox.backlog());
    }
    return most;
  }

  /**
   * Returns the links whose pending entries matter. Leaves out idle links, unless there are no
   * others: those that are up but have no reachable peer to confirm entries, and fallback links
   * that are down.
   */
  public List<LinkName> countedLinks() {
    List<LinkName> inUse = new ArrayList<>();
    List<LinkName> idle = new ArrayList<>();
    for (LinkSession link : links.values()) {
      if (!isUncounted(link.name)) {
        boolean isIdle = link.up ? link.peers.count() == 0 : OwnLinks.isFallback(link.name);
        (isIdle ? idle : inUse).add(link.name);
      }
    }
    return inUse.isEmpty() ? idle : inUse;
  }
}
