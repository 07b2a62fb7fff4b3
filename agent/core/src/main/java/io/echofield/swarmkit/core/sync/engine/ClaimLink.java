package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.peers.ReachablePeers;

/** A view of one link for the code that claims any-node tasks. Not thread-safe. */
public final class ClaimLink {
  /**
   * Maximum delivery delay to a metered peer. Such a peer may read only retained tails, which are
   * republished within 10 s.
   */
  public static final long METERED_DELAY_MILLIS = 15_000;

  private final LinkSession link;

  ClaimLink(LinkSession link) {
    this.link = link;
  }

  public LinkName name() {
    return link.name;
  }

  public boolean isUp() {
    return link.up;
  }

  /** Returns the limits that the link had when it was last up. */
  public LinkLimits limits() {
    return link.limits;
  }

  /** Whether this is a radio, a metered link or one on a slow line. */
  public boolean isSlow() {
    return link.limits.radio() || link.limits.metered();
  }

  /** Whether the link's round trip takes seconds. */
  public boolean onSlowLine() {
    return link.onSlowLine();
  }

  public CatchUp catchUp() {
    return link.catchUp;
  }

  public ReachablePeers peers() {
    return link.peers;
  }

  /** Returns the maximum expected one-way delay of an entry on this link. */
  public long delayMillis() {
    return link.delayMillis();
  }

  /** Returns when the last new entry arrived on this link. */
  public long lastEntryMono() {
    return link.lastEntryMono;
  }

  /** Whether a peer on this link has confirmed this entry. */
  public boolean isConfirmed(StoredEntry entry) {
    return !link.outbox.isPending(entry);
  }

  /** Whether this is a slow line on which entries wait in a queue. */
  public boolean isBackedUp() {
    return link.up && link.onSlowLine() && (link.isCongested() || hasUnsent());
  }

  /** Whether entries are queued because of the link's rate limit. */
  public boolean hasUnsent() {
    return link.outbox.hasNewEntries();
  }

  /** Whether the group is small enough for all peers to report each change immediately. */
  public boolean isSmallGroup() {
    return link.peers.count() <= LinkSession.SMALL_GROUP;
  }

  /**
   * Whether some peer may consider the group large, and therefore needs to know which nodes send
   * receipts for claims.
   */
  public boolean isNearlyLargeGroup() {
    return link.peers.count() > LinkSession.SMALL_GROUP / 2;
  }

  /** Records a claim by this node. A metered link then checks that its feed still works. */
  public void onClaim(long nowMono) {
    if (link.up && link.limits.metered()) {
      link.listening.expectFeed(nowMono);
    }
  }

  /**
   * Whether entries that peers wrote before the given time may still be missing, although they
   * should have arrived.
   */
  public boolean mayLackEntriesBefore(long mono, long nowMono) {
    return link.catchUp.hasMissingEntries() || link.mayHaveMissedEntries(mono, nowMono);
  }

  /** Schedules a HEAD message that confirms the entries received so far. */
  public void sendReceipt(long nowMono) {
    link.head.scheduleReceipt(nowMono);
  }

  /** Announces that this node's traits have changed. */
  public void announceTraits(long nowMono) {
    if (link.limits.radio()) {
      link.status.onChanged(nowMono);
    } else {
      link.beacon.scheduleUrgent(nowMono);
    }
  }
}
