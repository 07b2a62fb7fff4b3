package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.peers.PeerHoldings;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Dispatches the messages that arrive on one link to the components of its session.
 *
 * <p>{@code live} means that the link did not retain the message: its sender sent it just now.
 *
 * <p>A member with a metered link does not hear what is answered here. So only the node that sends
 * the feed reconciles with it, in the feed's own session. Not thread-safe; times are monotonic
 * milliseconds.
 */
public final class LinkReceiver {
  private final LinkSession link;
  private final SyncContext context;

  LinkReceiver(LinkSession link) {
    this.link = link;
    this.context = link.context;
  }

  /** Records the arrival of a valid frame. Call before its message is handled. */
  public void frame(int bytes, long nowMono) {
    link.heard(bytes, nowMono);
  }

  /**
   * Handles a peer's beacon.
   *
   * @return whether the peer holds the same task states now
   */
  public boolean beacon(Author sender, Message.Beacon beacon, boolean live, long nowMono) {
    boolean liveOnly = beacon.liveOnly() || context.settings().liveOnly();
    boolean liveEqual = link.live.equal(beacon);
    boolean headsEqual = link.heads.equal(beacon);
    boolean equal = liveOnly ? liveEqual : headsEqual;
    if (live) {
      reached(sender, beacon.stamp(), nowMono);
      link.peers.uses(sender, beacon.manner());
      link.otherBegan(beacon.stamp());
    }
    // A late or repeated beacon does not show what its sender holds now.
    boolean news = live && link.peers.newestBeacon(sender, beacon.stamp());
    if (news || !live) {
      link.catchUp.beacon(beacon.digests().live().count(), liveEqual, live, nowMono);
    }
    if (news && liveEqual) {
      link.peers.receipts(sender).agreed(context.ledger().arrivals());
    }
    boolean apart = live && readsFeed(sender);
    if (apart) {
      link.feeder.look(nowMono);
      inFeed(session -> session.receiver.fromReader(sender, beacon, nowMono));
    }
    if (news && !(apart && !equal)) {
      link.beacon.heard(equal, nowMono);
    }
    if (news && beacon.health().isPresent()) {
      link.beacon.expected(beacon, nowMono);
    }
    if (news && equal) {
      link.listening.agreed(sender, beacon.manner().feeding().reads(), nowMono);
    } else if (news && beacon.digests().live().count() >= context.ledger().live().count()) {
      link.listening.mayHaveMore(sender);
    }
    if (headsEqual && news) {
      context.confirmed().agrees(sender, context.ledger().arrivals());
    }
    // Equal live sets confirm nothing about the other entries.
    if (headsEqual && news && link.outbox.confirmAll()) {
      link.tail.changed(true, nowMono);
    }
    if (equal || liveEqual) {
      link.live.agrees(sender, nowMono);
    }
    if (headsEqual) {
      link.heads.agrees(sender, nowMono);
      link.head.agreed();
    }
    // Over a metered link an old digest is no reason to send something: HEADs and tails follow it.
    boolean old = !live && link.limits.metered();
    if (equal || apart || old) {
      return news && liveEqual;
    }
    if (liveOnly || (link.limits.radio() && !liveEqual)) {
      compare(link.live, sender, beacon, live, nowMono);
    } else {
      link.head.prompt(nowMono);
      if (exceedsHead(beacon)) {
        compare(link.heads, sender, beacon, live, nowMono);
      }
    }
    return news && liveEqual;
  }

  /** Handles the beacon of a member that reads this feed. */
  private void fromReader(Author sender, Message.Beacon beacon, long nowMono) {
    boolean begins = beacon.manner().feeding() == Message.Beacon.Feeding.BEGINS;
    boolean unwell = beacon.health().filter(report -> report.state() != HealthState.OK).isPresent();
    if (begins || unwell) {
      // A reader waits for a sign that peers are present before it starts a repair.
      link.beacon.now(nowMono);
    }
    boolean unused = beacon(sender, beacon, true, nowMono);
    if (link.backlog.isNews(beacon)) {
      link.beacon.now(nowMono);
    }
  }

  /** Whether a member hears only the feed, and not what is sent in this session. */
  private boolean readsFeed(Author sender) {
    return link.feeds() && link.peers.needsFeed(sender);
  }

  private void inFeed(Consumer<LinkSession> what) {
    link.feeder.feed().ifPresent(what);
  }

  /**
   * Records a feed message received on this metered link.
   *
   * @param pauseMillis the time until the next feed message, if announced; otherwise 0
   * @return the members that this node heard directly until it switched to the feed
   */
  public List<Author> fed(long pauseMillis, long nowMono) {
    return link.listening.fed(pauseMillis, nowMono) ? link.peers.authors() : List.of();
  }

  /** Notes that the node that sent the feed is gone. */
  public void unfed(long nowMono) {
    link.listening.onFeedEnded(nowMono);
  }

  /**
   * Starts a reconciliation if the differing beacon is live. A retained beacon may be outdated, and
   * only triggers a HEAD.
   */
  private static void compare(
      Reconciler reconciler, Author sender, Message.Beacon beacon, boolean live, long nowMono) {
    if (live) {
      reconciler.differs(sender, beacon, nowMono);
    }
  }

  /** Returns whether one of the two nodes has more logs than a HEAD can name. */
  private boolean exceedsHead(Message.Beacon beacon) {
    int named = link.head.logsMax();
    return link.limits.radio()
        || beacon.digests().heads().count() > named
        || context.ledger().logs().size() > named;
  }

  /** Handles a peer's list of log heads. */
  public void heads(Author sender, Message.Heads heads, boolean live, long nowMono) {
    if (context.settings().liveOnly()) {
      return;
    }
    if (readsFeed(sender)) {
      if (live) {
        reached(sender, heads.stamp(), nowMono);
        inFeed(session -> session.receiver.heads(sender, heads, true, nowMono));
      }
      return;
    }
    for (Message.Heads.Item item : heads.items()) {
      link.wants.heard(item, live, nowMono);
    }
    if (live) {
      reached(sender, heads.stamp(), nowMono);
      if (link.limits.onAir()) {
        link.talks(nowMono);
      }
      // Suppress this node's reports of the same logs even if the message is late. Requests recover
      // anything missed.
      link.head.overheard(heads);
      link.reports.overheard(heads, nowMono);
      link.reports.heard(heads, nowMono);
      PeerHoldings holdings = link.peers.holdings(sender);
      if (holdings.newest(heads.stamp())) {
        confirm(holdings, heads, nowMono);
      }
    }
  }

  /** Counts a live HEADS message towards congestion detection. Call after {@link #heads}. */
  public void report(long nowMono) {
    link.crowding.heard(nowMono);
  }

  /**
   * Handles a HEAD message, which lists the most recently changed logs. Call after {@link #heads}.
   */
  public void head(Author sender, Message.Heads heads, boolean live) {
    // Without a feed, a metered link misses most live messages.
    if (live || link.limits.metered()) {
      link.peers.receipts(sender).reported(heads.items(), context.self(), context.ledger());
    }
    if (live && !heads.partial() && !readsFeed(sender) && !context.settings().liveOnly()) {
      link.catchUp.listedAll();
    }
  }

  /**
   * Records the node name under which a beacon was published. That node's tail uses the same name.
   */
  public void beaconOf(NodeId writer, Message.Beacon beacon, long nowMono) {
    link.tailFetcher.beacon(writer, beacon, nowMono);
  }

  /** Records the node name under which a HEAD was published. */
  public void headOf(
      NodeId writer, Author sender, Message.Heads heads, boolean live, long nowMono) {
    link.tailFetcher.head(writer, sender, heads, live, nowMono);
  }

  /** Handles the retained HEAD with this node's name, which may be from before a restore. */
  public void ownHead(NodeId self, Message.Heads heads, long nowMono) {
    link.tailFetcher.ownHead(self, heads, nowMono);
  }

  /** Records what a peer confirms, as long as entries are pending. */
  private void confirm(PeerHoldings holdings, Message.Heads heads, long nowMono) {
    if (link.outbox.cursor() < context.ledger().arrivals()) {
      holdings.show(heads, context.ledger());
      link.outbox.confirmed(nowMono);
      link.tail.changed(true, nowMono);
    }
    if (link.outbox.cursor() >= context.ledger().arrivals()) {
      holdings.clear();
    }
  }

  /** Handles a peer's range summary. */
  public void ranges(Author sender, Message.Ranges ranges, boolean live, long nowMono) {
    requested(sender, ranges.stamp(), live, nowMono);
    link.crowding.heard(nowMono);
    if (readsFeed(sender)) {
      inFeed(session -> session.receiver.ranges(sender, ranges, live, nowMono));
    } else if (ranges.space() == Message.Ranges.Space.LIVE) {
      link.live.heard(ranges, nowMono);
    } else if (!context.settings().liveOnly()) {
      link.heads.heard(ranges, nowMono);
    }
  }

  /** Handles a fragment; returns the bytes of the entry if no other fragment is missing. */
  public Optional<Bytes> fragment(Message.Frag fragment, long nowMono) {
    List<StoredEntry> held = context.ledger().reader().byPrefix(fragment.id(), 1);
    if (held.isEmpty()) {
      return link.fragments.take(fragment, nowMono);
    }
    link.answers.overheard(held.get(0).entry(), fragment, nowMono);
    return Optional.empty();
  }

  /**
   * Handles the entries of one message after they were merged. {@code anyNew} says whether any was
   * new.
   */
  public void entries(List<Entry> entries, boolean anyNew, boolean live, long nowMono) {
    link.answers.overheard(entries, nowMono);
    if (anyNew) {
      link.catchUp.arrived(!live, arrived(entries, nowMono), nowMono);
      inFeed(session -> session.receiver.arrived(entries, nowMono));
    }
  }

  /** Records the arrival of new entries. Returns whether they answer a request. */
  private boolean arrived(List<Entry> entries, long nowMono) {
    link.lastEntryMono = nowMono;
    link.talks(nowMono);
    return link.wants.progress(entries, nowMono);
  }

  /** Handles a head signature, new or known. */
  public void signature(LogId log, long seq) {
    if (seq >= context.ledger().log(log).signedSeq()) {
      link.signatures.overheard(log);
      link.answers.overheard(log);
    }
  }

  /**
   * Returns whether a WANT or RANGES is not a repetition. One that is older than the last is new
   * too: its sender may have lost its store, and its newest stamps with it.
   */
  public boolean isNewRequest(Author sender, Message.Stamp stamp) {
    return link.peers.isNewRequest(sender, stamp);
  }

  /** Handles a peer's request for entries. */
  public void want(Author sender, Message.Want want, boolean live, long nowMono) {
    requested(sender, want.stamp(), live, nowMono);
    if (readsFeed(sender)) {
      inFeed(session -> session.receiver.want(sender, want, live, nowMono));
      return;
    }
    link.talks(nowMono);
    if (live) {
      link.wants.overheard(want, nowMono);
    }
    link.outbox.asked(nowMono);
    link.answers.asked(want, nowMono);
  }

  /**
   * Records a request. A retained request is answered, but does not show that its sender is
   * reachable.
   */
  private void requested(Author sender, Message.Stamp stamp, boolean live, long nowMono) {
    if (live) {
      reached(sender, stamp, nowMono);
    }
    link.peers.asked(sender, stamp);
  }

  /**
   * Notes a live message. A new peer gets the pending entries, after a moment for reconciliation,
   * and this node's beacon, HEAD and tail.
   */
  private void reached(Author sender, Message.Stamp stamp, long nowMono) {
    switch (link.peers.reached(sender, stamp.session(), link.silenceMillisMax(), nowMono)) {
      case NEW -> {
        context.confirmed().forget(sender);
        link.wants.hurry(nowMono);
        link.outbox.peerJoined(nowMono);
        link.beacon.peerJoined(nowMono);
        // The status carries this node's name, which the peer may have missed.
        link.status.changed(nowMono);
        link.head.changed(true, nowMono);
        link.tail.changed(true, nowMono);
      }
      case RESTARTED -> {
        context.confirmed().forget(sender);
        link.outbox.forgetHandedOver();
        link.beacon.introduce(nowMono);
        // Otherwise a restarted radio peer would wait up to 15 minutes to see this node.
        link.status.changed(nowMono);
      }
      case KNOWN -> {}
    }
  }
}
