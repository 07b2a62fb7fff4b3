package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.Message.Beacon.Trait;

/**
 * Decides whether the beacons of a session say that entries wait before a slow line (C-18). Peers
 * cannot see that queue, and silence does not show that it is empty. Beacons pass it, and the first
 * one without the trait arrives after its entries.
 *
 * <p>One thread; times are monotonic milliseconds.
 */
final class LineBacklog {
  /** So many entries arrive together, in one frame. */
  private static final int FEW_ENTRIES = 8;

  private final LinkSession link;

  // while the link is up: the last arrival of the backlog from before, and what the last beacon
  // said
  private long lastOldArrival;
  private boolean announced;

  LineBacklog(LinkSession link) {
    this.link = link;
  }

  void linkUp() {
    lastOldArrival = link.outbox.backlog() > FEW_ENTRIES ? link.context.ledger().arrivals() : 0;
    announced = false;
  }

  /** Returns whether the beacon that is sent now has the trait. */
  boolean announce(long nowMono) {
    announced = link.isFeed() ? anyReaderHasOne(nowMono) : link.onSlowLine() && exists(nowMono);
    return announced;
  }

  /**
   * Whether peers need regular beacons: to learn of the backlog, that it lasts, or that it ended.
   */
  boolean needsBeacons() {
    return (announced && link.peers.count() > 0) || isQueued();
  }

  private boolean exists(long nowMono) {
    // A peer with a full disk never confirms anything.
    boolean recent = nowMono < link.catchUp.upMono() + CatchUp.RADIO_MILLIS_MAX;
    return isQueued() || (recent && link.outbox.cursor() < lastOldArrival);
  }

  private boolean isQueued() {
    return link.isCongested() && link.outbox.hasUnsent();
  }

  /** Whether a reader's beacon has the trait, and the feed has not passed it on yet. */
  boolean isNews(Message.Beacon readers) {
    return !announced && link.peers.count() > 1 && readers.manner().has(Trait.FORWARDS_BACKLOG);
  }

  /** The readers of a feed do not hear each other. */
  private boolean anyReaderHasOne(long nowMono) {
    long sinceMono = nowMono - CatchUp.giveUpMillis(link.context.settings());
    return link.peers.anyOnSlowLine()
        && link.peers.count() > 1
        && link.peers.authors().stream()
            .anyMatch(
                reader ->
                    link.peers.has(reader, Trait.FORWARDS_BACKLOG)
                        && link.peers.heardSince(reader, sinceMono));
  }
}
