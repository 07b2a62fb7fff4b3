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
 * <p>A member with a metered link does not receive the answers sent in this session. So only the
 * node that sends the feed reconciles with it, in the feed's own session. Not thread-safe; times
 * are monotonic milliseconds.
 */
public final class LinkReceiver {
  private final LinkSession link;
  private final SyncContext context;

  LinkReceiver(LinkSession link) {
    this.link = link;
    this.context = link.context;
  }

  /** Records the arrival of a valid frame. Call before its message is handled. */
  public void onFrame(int bytes, long nowMono) {
    link.onFrame(bytes, nowMono);
  }

  /**
   * Handles a peer's beacon.
   *
   * @return whether the peer holds the same task states now
   */
  public boolean onBeacon(Author sender, Message.Beacon beacon, boolean live, long nowMono) {
    boolean liveOnly = beacon.liveOnly() || context.settings().liveOnly();
    boolean liveEqual = link.liveReconciler.hasEqualDigest(beacon);
    boolean headsEqual = link.headsReconciler.hasEqualDigest(beacon);
    boolean equal = liveOnly ? liveEqual : headsEqual;
    if (live) {
      markReachable(sender, beacon.stamp(), nowMono);
      link.peers.setLinkUsage(sender, beacon.linkUsage());
      link.onPeerBeacon(beacon.stamp());
    }
    // A late or repeated beacon does not show what its sender holds now.
    boolean isNewest = live && link.peers.acceptBeacon(sender, beacon.stamp());
    if (isNewest || !live) {
      link.catchUp.onBeacon(beacon.digests().live().count(), liveEqual, live, nowMono);
    }
    if (isNewest && liveEqual) {
      link.peers.receipts(sender).onPeerInSync(context.ledger().arrivals());
    }
    boolean isFeedReader = live && readsFeed(sender);
    if (isFeedReader) {
      link.feedSender.scheduleCheck(nowMono);
      withFeedSession(session -> session.receiver.onReaderBeacon(sender, beacon, nowMono));
    }
    if (isNewest && !(isFeedReader && !equal)) {
      link.beacon.onPeerBeacon(equal, nowMono);
    }
    if (isNewest && beacon.health().isPresent()) {
      link.beacon.onFullPeerBeacon(beacon, nowMono);
    }
    if (isNewest && equal) {
      link.listening.onPeerInSync(sender, beacon.linkUsage().feedRole().readsFeed(), nowMono);
    } else if (isNewest && beacon.digests().live().count() >= context.ledger().live().count()) {
      link.listening.onPeerAhead(sender);
    }
    if (headsEqual && isNewest) {
      context.confirmed().onPeerInSync(sender, context.ledger().arrivals());
    }
    // Require matching log heads: matching live sets do not confirm entries outside the live set.
    if (headsEqual && isNewest && link.outbox.confirmAll()) {
      link.tail.onChanged(true, nowMono);
    }
    if (equal || liveEqual) {
      link.liveReconciler.onPeerInSync(sender, nowMono);
    }
    if (headsEqual) {
      link.headsReconciler.onPeerInSync(sender, nowMono);
      link.head.onPeerInSync();
    }
    // On a metered link, do not respond to a retained digest, because HEADs and tails will follow.
    boolean old = !live && link.limits.metered();
    if (equal || isFeedReader || old) {
      return isNewest && liveEqual;
    }
    if (liveOnly || (link.limits.radio() && !liveEqual)) {
      reconcileIfLive(link.liveReconciler, sender, beacon, live, nowMono);
    } else {
      link.head.onMismatch(nowMono);
      if (exceedsHead(beacon)) {
        reconcileIfLive(link.headsReconciler, sender, beacon, live, nowMono);
      }
    }
    return isNewest && liveEqual;
  }

  /** Handles the beacon of a member that reads this feed. */
  private void onReaderBeacon(Author sender, Message.Beacon beacon, long nowMono) {
    boolean begins = beacon.linkUsage().feedRole() == Message.Beacon.FeedRole.BEGINS;
    boolean unhealthy =
        beacon.health().filter(report -> report.state() != HealthState.OK).isPresent();
    if (begins || unhealthy) {
      // A reader waits for a sign that peers are present before it starts a repair.
      link.beacon.scheduleNow(nowMono);
    }
    var _ = onBeacon(sender, beacon, true, nowMono);
    if (link.backlog.needsRelay(beacon)) {
      link.beacon.scheduleNow(nowMono);
    }
  }

  /** Whether a member receives only the feed, and therefore misses this session's messages. */
  private boolean readsFeed(Author sender) {
    return link.canSendFeed() && link.peers.needsFeed(sender);
  }

  private void withFeedSession(Consumer<LinkSession> action) {
    link.feedSender.feed().ifPresent(action);
  }

  /**
   * Records a feed message received on this metered link.
   *
   * @param pauseMillis the time until the next feed message, if announced; otherwise 0
   * @return the members that this node heard directly until it switched to the feed
   */
  public List<Author> onFeedMessage(long pauseMillis, long nowMono) {
    return link.listening.onFeedMessage(pauseMillis, nowMono) ? link.peers.authors() : List.of();
  }

  /** Records that the node that sent the feed is gone. */
  public void onFeedEnded(long nowMono) {
    link.listening.onFeedEnded(nowMono);
  }

  /**
   * Starts a reconciliation if the differing beacon is live. A retained beacon may be outdated, and
   * only triggers a HEAD.
   */
  private static void reconcileIfLive(
      Reconciler reconciler, Author sender, Message.Beacon beacon, boolean live, long nowMono) {
    if (live) {
      reconciler.onMismatch(sender, beacon, nowMono);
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
  public void onHeads(Author sender, Message.Heads heads, boolean live, long nowMono) {
    if (context.settings().liveOnly()) {
      return;
    }
    if (readsFeed(sender)) {
      if (live) {
        markReachable(sender, heads.stamp(), nowMono);
        withFeedSession(session -> session.receiver.onHeads(sender, heads, true, nowMono));
      }
      return;
    }
    for (Message.Heads.Item item : heads.items()) {
      link.wants.onPeerHead(item, live, nowMono);
    }
    if (live) {
      markReachable(sender, heads.stamp(), nowMono);
      if (link.limits.onAir()) {
        link.recordSyncActivity(nowMono);
      }
      // Suppress this node's reports of the same logs even if the message is late. Requests recover
      // anything missed.
      link.head.onOverheard(heads);
      link.reports.onOverheard(heads, nowMono);
      link.reports.onHeads(heads, nowMono);
      PeerHoldings holdings = link.peers.holdings(sender);
      if (holdings.acceptStamp(heads.stamp())) {
        confirm(holdings, heads, nowMono);
      }
    }
  }

  /** Counts a live HEADS message towards congestion detection. Call after {@link #onHeads}. */
  public void onLiveHeads(long nowMono) {
    link.crowdingDetector.recordArrival(nowMono);
  }

  /**
   * Handles a HEAD message, which lists the most recently changed logs. Call after {@link
   * #onHeads}.
   */
  public void onHead(Author sender, Message.Heads heads, boolean live) {
    // Without a feed, a metered link misses most live messages.
    if (live || link.limits.metered()) {
      link.peers.receipts(sender).onHead(heads.items(), context.self(), context.ledger());
    }
    if (live && !heads.partial() && !readsFeed(sender) && !context.settings().liveOnly()) {
      link.catchUp.onAllLogsListed();
    }
  }

  /**
   * Records the node name under which a beacon was published. That node's tail uses the same name.
   */
  public void onWriterBeacon(NodeId writer, Message.Beacon beacon, long nowMono) {
    link.tailFetcher.onBeacon(writer, beacon, nowMono);
  }

  /** Records the node name under which a HEAD was published. */
  public void onWriterHead(
      NodeId writer, Author sender, Message.Heads heads, boolean live, long nowMono) {
    link.tailFetcher.onHead(writer, sender, heads, live, nowMono);
  }

  /** Handles the retained HEAD with this node's name, which may be from before a restore. */
  public void onOwnHead(NodeId self, Message.Heads heads, long nowMono) {
    link.tailFetcher.onOwnHead(self, heads, nowMono);
  }

  /** Records the entries that a peer confirms. Skipped if no entries are pending. */
  private void confirm(PeerHoldings holdings, Message.Heads heads, long nowMono) {
    if (link.outbox.cursor() < context.ledger().arrivals()) {
      holdings.recordHeads(heads, context.ledger());
      link.outbox.advanceOverConfirmed(nowMono);
      link.tail.onChanged(true, nowMono);
    }
    if (link.outbox.cursor() >= context.ledger().arrivals()) {
      holdings.clear();
    }
  }

  /** Handles a peer's range summary. */
  public void onRanges(Author sender, Message.Ranges ranges, boolean live, long nowMono) {
    recordRequest(sender, ranges.stamp(), live, nowMono);
    link.crowdingDetector.recordArrival(nowMono);
    if (readsFeed(sender)) {
      withFeedSession(session -> session.receiver.onRanges(sender, ranges, live, nowMono));
    } else if (ranges.space() == Message.Ranges.Space.LIVE) {
      link.liveReconciler.onSummary(ranges, nowMono);
    } else if (!context.settings().liveOnly()) {
      link.headsReconciler.onSummary(ranges, nowMono);
    }
  }

  /** Handles a fragment; returns the bytes of the entry if no other fragment is missing. */
  public Optional<Bytes> onFragment(Message.Frag fragment, long nowMono) {
    List<StoredEntry> held = context.ledger().reader().byPrefix(fragment.id(), 1);
    if (held.isEmpty()) {
      return link.fragments.add(fragment, nowMono);
    }
    link.answers.onOverheard(held.getFirst().entry(), fragment, nowMono);
    return Optional.empty();
  }

  /**
   * Handles the entries of one message after they were merged. {@code anyNew} says whether any was
   * new.
   */
  public void onEntries(List<Entry> entries, boolean anyNew, boolean live, long nowMono) {
    link.answers.onOverheard(entries, nowMono);
    if (anyNew) {
      link.catchUp.onEntriesArrived(!live, recordArrival(entries, nowMono), nowMono);
      withFeedSession(session -> session.receiver.recordArrival(entries, nowMono));
    }
  }

  /** Records the arrival of new entries. Returns whether they answer a request. */
  private boolean recordArrival(List<Entry> entries, long nowMono) {
    link.lastEntryMono = nowMono;
    link.recordSyncActivity(nowMono);
    return link.wants.onEntries(entries, nowMono);
  }

  /** Handles a head signature, new or known. */
  public void onSignature(LogId log, long seq) {
    if (seq >= context.ledger().log(log).signedSeq()) {
      link.signatures.onOverheard(log);
      link.answers.onOverheard(log);
    }
  }

  /**
   * Returns whether a WANT or RANGES message is not a duplicate. A message with an older stamp also
   * counts as new, because its sender may have lost its store.
   */
  public boolean isNewRequest(Author sender, Message.Stamp stamp) {
    return link.peers.isNewRequest(sender, stamp);
  }

  /** Handles a peer's request for entries. */
  public void onWant(Author sender, Message.Want want, boolean live, long nowMono) {
    recordRequest(sender, want.stamp(), live, nowMono);
    if (readsFeed(sender)) {
      withFeedSession(session -> session.receiver.onWant(sender, want, live, nowMono));
      return;
    }
    link.recordSyncActivity(nowMono);
    if (live) {
      link.wants.onOverheard(want, nowMono);
    }
    link.outbox.onRequest(nowMono);
    link.answers.onRequest(want, nowMono);
  }

  /**
   * Records a request. A retained request is answered, but does not show that its sender is
   * reachable.
   */
  private void recordRequest(Author sender, Message.Stamp stamp, boolean live, long nowMono) {
    if (live) {
      markReachable(sender, stamp, nowMono);
    }
    link.peers.recordRequest(sender, stamp);
  }

  /**
   * Records a live message. A new peer gets the pending entries, after a moment for reconciliation,
   * and this node's beacon, HEAD and tail.
   */
  private void markReachable(Author sender, Message.Stamp stamp, long nowMono) {
    switch (link.peers.markReachable(sender, stamp.session(), link.silenceMillisMax(), nowMono)) {
      case NEW -> {
        context.confirmed().forget(sender);
        link.wants.retrySoon(nowMono);
        link.outbox.onPeerJoined(nowMono);
        link.beacon.onPeerJoined(nowMono);
        // The status carries this node's name, which the peer may have missed.
        link.status.onChanged(nowMono);
        link.head.onLogsChanged(true, nowMono);
        link.tail.onChanged(true, nowMono);
      }
      case RESTARTED -> {
        context.confirmed().forget(sender);
        link.outbox.clearInFlight();
        link.beacon.includeProfile(nowMono);
        // Otherwise a restarted radio peer would wait up to 15 minutes to see this node.
        link.status.onChanged(nowMono);
      }
      case KNOWN -> {}
    }
  }
}
