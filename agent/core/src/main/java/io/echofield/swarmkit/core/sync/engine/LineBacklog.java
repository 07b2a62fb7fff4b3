package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.Message.Beacon.Trait;

/**
 * Decides whether a session's beacons announce that entries are queued for a slow line (C-18).
 * Peers cannot see that queue, and silence does not show that it is empty. Beacons bypass the
 * queue; the first one without the trait arrives after the queued entries.
 *
 * <p>Not thread-safe; times are monotonic milliseconds.
 */
final class LineBacklog {
  /**
   * Largest number of pending entries that is not announced as a backlog, because they fit in one
   * frame.
   */
  private static final int FEW_ENTRIES = 8;

  private final LinkSession link;

  // The last arrival number of the backlog that existed when the link came up, and whether the last
  // beacon announced a backlog.
  private long lastOldArrival;
  private boolean announced;

  LineBacklog(LinkSession link) {
    this.link = link;
  }

  void linkUp() {
    lastOldArrival = link.outbox.backlog() > FEW_ENTRIES ? link.context.ledger().arrivals() : 0;
    announced = false;
  }

  /** Returns whether the beacon being sent must announce a backlog, and records the answer. */
  boolean announce(long nowMono) {
    announced =
        link.isFeed() ? anyReaderHasBacklog(nowMono) : link.onSlowLine() && hasBacklog(nowMono);
    return announced;
  }

  /**
   * Whether regular beacons are needed to tell peers that a backlog has started, continues or has
   * ended.
   */
  boolean needsBeacons() {
    return (announced && link.peers.count() > 0) || isQueued();
  }

  private boolean hasBacklog(long nowMono) {
    // Limit the time, because a peer with a full disk never confirms anything.
    boolean recent = nowMono < link.catchUp.upMono() + CatchUp.RADIO_MILLIS_MAX;
    return isQueued() || (recent && link.outbox.cursor() < lastOldArrival);
  }

  private boolean isQueued() {
    return link.isCongested() && link.outbox.hasUnsent();
  }

  /** Whether a reader's beacon announces a backlog that the feed has not relayed yet. */
  boolean needsRelay(Message.Beacon readerBeacon) {
    return !announced
        && link.peers.count() > 1
        && readerBeacon.linkUsage().has(Trait.FORWARDS_BACKLOG);
  }

  /**
   * Whether any feed reader announces a backlog. The feed must relay that, because its readers do
   * not hear each other.
   */
  private boolean anyReaderHasBacklog(long nowMono) {
    long sinceMono = nowMono - CatchUp.giveUpMillis(link.context.settings());
    return link.peers.anyOnSlowLine()
        && link.peers.count() > 1
        && link.peers.authors().stream()
            .anyMatch(reader ->
                link.peers.has(reader, Trait.FORWARDS_BACKLOG)
                    && link.peers.wasSeenSince(reader, sinceMono));
  }
}
