package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.frames.TailRing;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Republishes the retained tail of a link. Not thread-safe.
 *
 * <p>The tail is for nodes that connect while no other node is online. Each reachable peer receives
 * every segment that is renewed, though it has the entries or gets them anyway. While there are
 * peers, the tail is therefore renewed only when changes pause, now and then if they never do, and
 * when the node stops.
 */
final class TailSender implements MessageSender {
  /** Debounce delay after a change that did not arrive on this link. */
  private static final long CHANGE_MILLIS = 2_000;

  /** Maximum debounce delay while changes from elsewhere continue and peers are reachable. */
  private static final long CHANGE_MILLIS_MAX = 10_000;

  /** Debounce delay after a change that arrived on this link. */
  private static final long RECEIVED_DELAY_MILLIS = 10_000;

  /** Maximum debounce delay while changes keep arriving on this link. */
  private static final long RECEIVED_DELAY_MILLIS_MAX = 120_000;

  /** Approximate number of entries packed and compressed per event. The next event continues. */
  private static final int SLICE_ENTRIES = 768;

  private final LinkSession link;
  // Arrival numbers of the entries received on this link. Survives a reconnect.
  private SeqRanges receivedArrivals = SeqRanges.NONE;
  private TailRing ring;
  private int ringFrameBytes;
  // State of the current connection.
  private final Deque<TailRing.Segment> unsent = new ArrayDeque<>();
  private long sliceMono = NEVER;

  /** Whether the tail must be sent within this event, because the node may stop afterwards. */
  private boolean urgent;

  private long dueMono = NEVER;
  private long deadlineMono = NEVER;

  TailSender(LinkSession link) {
    this.link = link;
  }

  @Override
  public void linkUp(long nowMono) {
    SyncContext context = link.context;
    long arrivals = context.ledger().arrivals();
    int frameBytes = link.limits.frameBytesMax();
    if (frameBytes != ringFrameBytes || !ring.resume(arrivals, receivedArrivals)) {
      ring = new TailRing(link.packer, frameBytes, context.codec().overheadBytes(), arrivals);
      ringFrameBytes = frameBytes;
    }
    dueMono = NEVER;
    deadlineMono = NEVER;
    unsent.clear();
    sliceMono = NEVER;
    schedule(nowMono + CHANGE_MILLIS, NEVER);
  }

  /** Records an entry that came over this link. */
  void onEntryReceived(long arrival) {
    if (link.usesRetention()) {
      receivedArrivals = receivedArrivals.plus(arrival);
    }
  }

  /**
   * Schedules a tail update after stored or pending entries changed, or a peer joined.
   *
   * @param fromThisLink whether a message on this link caused the change, which shows that a peer
   *     is present
   */
  void onChanged(boolean fromThisLink, long nowMono) {
    if (fromThisLink) {
      schedule(nowMono + RECEIVED_DELAY_MILLIS, nowMono + RECEIVED_DELAY_MILLIS_MAX);
    } else if (link.peers.count() > 0) {
      schedule(nowMono + CHANGE_MILLIS, nowMono + CHANGE_MILLIS_MAX);
    } else {
      schedule(Math.min(dueMono, nowMono + CHANGE_MILLIS), NEVER);
    }
  }

  /** Republishes the tail immediately, for peers that connect after this node has stopped. */
  void scheduleNow(long nowMono) {
    urgent = true;
    schedule(nowMono, nowMono);
  }

  private void schedule(long atMono, long limitMono) {
    if (link.usesRetention()) {
      deadlineMono = Math.min(deadlineMono, limitMono);
      dueMono = Math.min(atMono, deadlineMono);
    }
  }

  @Override
  public long dueMono() {
    return sliceMono == NEVER || urgent ? Math.min(dueMono, sliceMono) : sliceMono;
  }

  @Override
  public void sendDue(long nowMono) {
    if (unsent.isEmpty()) {
      refresh();
      if (!unsent.isEmpty()) {
        link.head.flushBeforeTail(nowMono);
      }
    }
    int entries = 0;
    while (entries < SLICE_ENTRIES && !unsent.isEmpty()) {
      TailRing.Segment segment = unsent.removeFirst();
      TailRing.message(segment)
          .ifPresent(message -> link.send(Channel.TAIL, segment.slot(), message, nowMono));
      entries += segment.entries().size();
    }
    boolean more = !unsent.isEmpty() || ring.isUnfinished();
    long nextSliceMono = urgent ? nowMono : nowMono + 1;
    sliceMono = more ? nextSliceMono : NEVER;
    urgent &= more || dueMono <= nowMono;
  }

  private void refresh() {
    dueMono = NEVER;
    deadlineMono = NEVER;
    Ledger ledger = link.context.ledger();
    long cursor = link.outbox.cursor();
    unsent.addAll(ring.refresh(ledger.reader(), ledger.arrivals(), cursor, receivedArrivals));
    receivedArrivals = receivedArrivals.above(Math.min(cursor, ring.openSegmentStart()));
  }
}
