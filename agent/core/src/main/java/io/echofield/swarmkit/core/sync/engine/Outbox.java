package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.PendingEntries;
import io.echofield.swarmkit.core.sync.frames.Packer;
import io.echofield.swarmkit.core.sync.peers.ReachablePeers;
import io.echofield.swarmkit.core.time.Backoff;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sends new entries over one link immediately, and replays the pending ones if a new peer may lack
 * them.
 *
 * <p>The outbox is a cursor into the ledger's arrival order and holds no copies. An entry is
 * delivered once a peer that is reachable on the link confirms it. Not thread-safe; times are
 * monotonic milliseconds.
 */
final class Outbox implements MessageSender {
  private static final long REPLAY_DELAY_MILLIS = 1_000;

  /**
   * Delay before the first replay, within which LAN peers have answered. Peers that read a folder
   * later have not.
   */
  private static final long FIRST_REPLAY_DELAY_MILLIS = 5_000;

  /**
   * Time allowed for reconciliation before a replay. It is longer than a slow peer needs for one
   * answer, so that its progress is visible.
   */
  private static final long RECONCILIATION_MILLIS = 10_000;

  private static final long REFUSED_PAUSE_MILLIS = 1_000;

  /** Maximum backoff after a refused frame. By then even a slow link has room again. */
  private static final long REFUSED_PAUSE_MILLIS_MAX = 60_000;

  /**
   * Maximum number of entries replayed by radio. A longer replay would take hours, and peers may
   * have most of it, so they reconcile instead.
   */
  private static final long AIR_REPLAY_ENTRIES_MAX = 256;

  /**
   * Time for batching entries on a busy slow line. It stays below the feed delay assumed by the
   * claim protocol (C-16).
   */
  private static final long BATCH_MILLIS = 3_000;

  private static final int PAGE_ENTRIES = 512;

  /**
   * Maximum number of entries examined for a listing of pending entries, which takes a few
   * milliseconds.
   */
  private static final int SCAN_ENTRIES_MAX = 5_120;

  /** Maximum number of entries read for sending per event. The next event continues. */
  private static final int SLICE_ENTRIES = 2 * PAGE_ENTRIES;

  /** Time for which a sent entry is considered in flight, and is not resent on request. */
  private static final long IN_FLIGHT_MILLIS = 2_000;

  /**
   * Maximum number of sent batches that are tracked. Older ones are no longer considered in flight.
   */
  private static final int SENT_BATCHES_MAX = 64;

  /** The arrival numbers of entries that were sent together. */
  private record SentBatch(long mono, SeqRanges arrivals) {
    boolean covers(long arrival, long sinceMono) {
      return mono > sinceMono && arrivals.contains(arrival);
    }
  }

  private final LinkSession link;
  // The arrival number up to which all entries are delivered. Persisted.
  private long cursor;
  // Whether reconciliation replaces the replay. Survives a reconnect.
  private boolean resync;
  // State of the current connection.
  private long lastSentArrival;
  private SeqRanges sentInAnswers = SeqRanges.NONE;
  private long replayMono = NEVER;
  private long confirmMono = NEVER;
  private long sliceMono = -NEVER;
  private long pausedUntilMono;
  private int refusals;
  private long burstMono = -NEVER / 2;
  // The arrival number after which the current burst starts.
  private long burstFrom;
  private int burstBytes;
  private int burstBytesMax;
  private final Deque<SentBatch> sentBatches = new ArrayDeque<>();

  Outbox(LinkSession link, long cursor) {
    this.link = link;
    this.cursor = cursor;
  }

  @Override
  public void linkUp(long nowMono) {
    lastSentArrival = link.context.ledger().arrivals();
    if (link.isFeed() || link.limits.onAir()) {
      replayMono = NEVER;
    } else if (link.limits.radio()) {
      replayMono = nowMono + REPLAY_DELAY_MILLIS;
    } else {
      replayMono = nowMono + FIRST_REPLAY_DELAY_MILLIS + link.lagMillis();
    }
    if (!link.isSmallGroup() && backlog() <= SLICE_ENTRIES) {
      // Resend immediately: all members lack the entries lost with the connection, and each would
      // request them.
      lastSentArrival = cursor;
    }
    pausedUntilMono = nowMono;
    refusals = 0;
    burstBytesMax = link.limits.burstBytes();
    sentBatches.clear();
  }

  /** Returns the arrival number up to which every entry is delivered. */
  long cursor() {
    return cursor;
  }

  /**
   * Returns the number of entries after the cursor. After pruning this is an upper bound, because
   * arrival numbers have gaps.
   */
  long backlog() {
    Ledger ledger = link.context.ledger();
    long arrived = ledger.arrivals() - cursor;
    return arrived > 0 && ledger.floor().exists() ? Math.min(arrived, ledger.entries()) : arrived;
  }

  /** Returns whether an entry did not come over this link and no peer there has confirmed it. */
  boolean isPending(StoredEntry stored) {
    return stored.arrival() > cursor && !link.receivedArrivals.contains(stored.arrival());
  }

  /** Returns the pending entries; examines at most {@value #SCAN_ENTRIES_MAX} entries. */
  PendingEntries pending(int oldestMax) {
    SortedMap<Author, Long> unconfirmedByPeer = new TreeMap<>();
    link.peers.authors().forEach(author -> unconfirmedByPeer.put(author, 0L));
    List<StoredEntry> oldest = new ArrayList<>();
    long count = 0;
    long bytes = 0;
    long at = cursor;
    for (int scanned = 0; scanned < SCAN_ENTRIES_MAX; scanned += PAGE_ENTRIES) {
      at = skipReceived(at);
      List<StoredEntry> page = page(at);
      for (StoredEntry stored : page) {
        at = stored.arrival();
        if (link.receivedArrivals.contains(at)) {
          continue;
        }
        for (Author author : link.peers.authors()) {
          if (!link.peers.holdings(author).holds(stored, link.context.ledger())) {
            unconfirmedByPeer.merge(author, 1L, Long::sum);
          }
        }
        if (!isDelivered(stored)) {
          count++;
          bytes += stored.entry().canonical().size();
          if (oldest.size() < oldestMax) {
            oldest.add(stored);
          }
        }
      }
      if (page.size() < PAGE_ENTRIES) {
        return new PendingEntries(count, bytes, true, oldest, unconfirmedByPeer);
      }
    }
    boolean complete = at >= link.context.ledger().arrivals();
    return new PendingEntries(count, bytes, complete, oldest, unconfirmedByPeer);
  }

  /** Returns whether the backlog is too long to replay, so that reconciliation replaces it. */
  boolean needsResync() {
    return resync;
  }

  /**
   * Resumes later from the beginning of the last burst, because the link refused frames.
   *
   * <p>It does not go back to the last confirmed entry: if no peer confirms anything, a slow link
   * would receive the beginning of the backlog for ever. For the same reason bursts shrink to one
   * frame and the pause doubles, until the link accepts a whole burst.
   */
  void onRefused(long nowMono) {
    sentBatches.clear();
    if (nowMono >= pausedUntilMono) {
      if (nowMono - burstMono < REFUSED_PAUSE_MILLIS) {
        lastSentArrival = Math.min(lastSentArrival, Math.max(cursor, burstFrom));
      }
      pausedUntilMono =
          nowMono + Backoff.delayMillis(++refusals, REFUSED_PAUSE_MILLIS, REFUSED_PAUSE_MILLIS_MAX);
      burstBytesMax = Math.min(burstBytesMax, link.limits.frameBytesMax());
    }
  }

  /**
   * Returns whether the entry reaches this link without a request: it is next in the outbox, or was
   * sent a moment ago, perhaps in answer to an earlier request. Always false on a radio link, where
   * frames are often lost and the outbox is slow.
   */
  boolean isInFlight(StoredEntry stored, long nowMono) {
    long arrival = stored.arrival();
    long sinceMono = nowMono - IN_FLIGHT_MILLIS - link.roundTripLagMillis();
    return !link.limits.radio()
        && !link.receivedArrivals.contains(arrival)
        && (arrival > lastSentArrival
            || sentBatches.stream().anyMatch(h -> h.covers(arrival, sinceMono)));
  }

  private boolean isBacklogTooLong() {
    return link.context.ledger().arrivals() - cursor > SyncEngine.BACKLOG_ENTRIES_MAX;
  }

  /** Records a peer's request. On a radio link, this starts a scheduled replay. */
  void onRequest(long nowMono) {
    if (link.limits.radio()) {
      replayMono = replayMono == NEVER ? NEVER : Math.min(replayMono, nowMono);
    } else {
      postponeReplay(nowMono);
    }
  }

  /**
   * Plans a replay for a new peer, after a moment for reconciliation. A peer on a LAN reconciles
   * immediately and requests exactly what it lacks; the replay, which sends more, is only a
   * fallback.
   */
  void onPeerJoined(long nowMono) {
    clearInFlight();
    if (link.isFeed()) {
      return; // Reconciliation is enough, and a replay would cost every feed reader traffic.
    }
    replayMono =
        link.limits.radio()
            ? Math.min(replayMono, nowMono + REPLAY_DELAY_MILLIS)
            : nowMono + RECONCILIATION_MILLIS + link.roundTripLagMillis();
  }

  /**
   * Clears the record of recently sent entries, so that a peer that has just started can request
   * them.
   */
  void clearInFlight() {
    sentBatches.clear();
  }

  /** Postpones the replay: peers are requesting and receiving what they lack. */
  private void postponeReplay(long nowMono) {
    if (replayMono != NEVER && !link.limits.radio()) {
      replayMono =
          Math.max(replayMono, nowMono + RECONCILIATION_MILLIS + link.roundTripLagMillis());
    }
  }

  /** Advances the cursor over entries that a peer has confirmed. */
  void advanceOverConfirmed(long nowMono) {
    long before = cursor;
    advance(deliveredUpTo(nowMono));
    if (cursor > before) {
      postponeReplay(nowMono);
    }
  }

  /** Marks all entries as confirmed by a peer; returns whether any were pending. */
  boolean confirmAll() {
    long before = cursor;
    advance(link.context.ledger().arrivals());
    return cursor > before;
  }

  /** Returns whether entries have arrived that the outbox has not looked at yet. */
  boolean hasNewEntries() {
    return lastSentArrival < link.context.ledger().arrivals();
  }

  /**
   * Returns whether any unprocessed entry came from elsewhere than this link, and so must be sent.
   */
  boolean hasUnsent() {
    return skipReceived(lastSentArrival) < link.context.ledger().arrivals();
  }

  @Override
  public long dueMono() {
    long burstOver =
        burstBytes < burstBytesMax ? burstMono : burstMono + LinkLimits.BURST_PAUSE_MILLIS;
    long gathered = Math.max(burstOver, link.load.batchEndMono(burstMono + BATCH_MILLIS));
    long sendMono =
        hasNewEntries() ? Math.max(sliceMono, Math.max(pausedUntilMono, gathered)) : NEVER;
    return Math.min(confirmMono, Math.min(replayMono, sendMono));
  }

  @Override
  public void sendDue(long nowMono) {
    if (nowMono >= confirmMono) {
      advanceOverConfirmed(nowMono);
    } else if (nowMono >= replayMono) {
      replay();
    } else {
      sendNew(nowMono);
    }
  }

  /**
   * Rewinds to the last confirmed entry. If the backlog is too long, relies on reconciliation
   * instead.
   */
  private void replay() {
    replayMono = NEVER;
    sentInAnswers = SeqRanges.NONE;
    if (isBacklogTooLong()) {
      resync = true;
    } else if (!link.limits.onAir()
        || link.context.ledger().arrivals() - cursor <= AIR_REPLAY_ENTRIES_MAX) {
      lastSentArrival = Math.min(lastSentArrival, cursor);
    }
  }

  private void sendNew(long nowMono) {
    List<StoredEntry> batch = new ArrayList<>();
    int left = openBurst(nowMono);
    long arrivals = link.context.ledger().arrivals();
    long before = lastSentArrival;
    for (int read = 0; left > 0 && lastSentArrival < arrivals; read += PAGE_ENTRIES) {
      if (read == SLICE_ENTRIES) {
        sliceMono = nowMono + 1;
        break;
      }
      lastSentArrival = skipReceived(lastSentArrival);
      List<StoredEntry> page = page(lastSentArrival);
      if (page.isEmpty()) {
        lastSentArrival = arrivals;
      }
      for (StoredEntry stored : page) {
        int cost = link.packer.costBytes(stored);
        boolean due = shouldSend(stored);
        if (left <= 0 || (due && !batch.isEmpty() && !fits(batch, stored, cost <= left))) {
          left = 0;
          break;
        }
        if (due) {
          batch.add(stored);
          left -= link.limits.onAir() ? 0 : cost;
          burstBytes += cost;
        }
        lastSentArrival = stored.arrival();
      }
    }
    if (lastSentArrival > before) {
      markInFlight(
          new SeqRanges(List.of(new SeqRanges.Range(before + 1, lastSentArrival))), nowMono);
    }
    for (Packer.Unit unit : link.packer.pack(batch)) {
      unit.frames().forEach(frame -> link.send(Channel.DELTA, 0, frame, nowMono));
      if (link.limits.onAir()) {
        link.answers.onSent(unit.entries());
      }
    }
  }

  /**
   * Returns whether a batch has room for one more entry; on a radio that reports airtime, the batch
   * must fit in one frame.
   */
  private boolean fits(List<StoredEntry> batch, StoredEntry next, boolean withinBudget) {
    if (!link.limits.onAir()) {
      return withinBudget || !link.limits.radio();
    }
    List<Packer.Unit> units =
        link.packer.pack(Stream.concat(batch.stream(), Stream.of(next)).toList());
    return units.size() == 1;
  }

  /** Records an entry that was sent by radio in an answer, so that the outbox skips it. */
  void markSentInAnswer(StoredEntry stored) {
    sentInAnswers = sentInAnswers.plus(stored.arrival()).above(lastSentArrival);
  }

  /** Marks entries as in flight after the outbox or an answer has sent them. */
  void markInFlight(SeqRanges arrivals, long nowMono) {
    sentBatches.addLast(new SentBatch(nowMono, arrivals));
    if (sentBatches.size() > SENT_BATCHES_MAX) {
      sentBatches.removeFirst();
    }
  }

  /**
   * Returns how many bytes may be sent now: the rest of the current burst, or one frame on a radio
   * link.
   */
  private int openBurst(long nowMono) {
    if (nowMono - burstMono >= LinkLimits.BURST_PAUSE_MILLIS) {
      if (burstMono >= pausedUntilMono) {
        onBurstAccepted();
      }
      burstMono = nowMono;
      burstFrom = lastSentArrival;
      burstBytes = 0;
    }
    if (link.limits.radio()) {
      burstBytes = 0;
      return link.limits.frameBytesMax() - link.context.codec().overheadBytes();
    }
    return burstBytesMax - burstBytes;
  }

  /** Resets the backoff and doubles the burst size after the link has accepted an entire burst. */
  private void onBurstAccepted() {
    refusals = 0;
    burstBytesMax = Math.min(2 * burstBytesMax, link.limits.burstBytes());
  }

  /**
   * Returns whether to send an entry. Skips entries received on this link and, on a radio link,
   * most entries that are no longer live.
   */
  private boolean shouldSend(StoredEntry stored) {
    // Send all of this node's own entries, because a gap in its log costs more airtime to find than
    // to avoid.
    boolean own = link.limits.onAir() && stored.entry().author().equals(link.context.self());

    return !link.receivedArrivals.contains(stored.arrival())
        && !sentInAnswers.contains(stored.arrival())
        && (!link.limits.radio() || own || isLive(stored));
  }

  private boolean isLive(StoredEntry stored) {
    LedgerReader reader = link.context.ledger().reader();
    return stored
        .entry()
        .key()
        .filter(key -> !key.equals(TaskKey.ROSTER)) // Roster entries always stay live.
        .map(key -> reader.live(key).stream().anyMatch(e -> e.arrival() == stored.arrival()))
        .orElse(true);
  }

  /**
   * Returns the arrival number up to which every entry came over this link or is confirmed by a
   * peer reachable there. Schedules a follow-up if more than one page must be read.
   */
  private long deliveredUpTo(long nowMono) {
    confirmMono = NEVER;
    long to = skipReceived(cursor);
    // Check one entry first. In a large cell most calls end there, and reading a page would be
    // wasted.
    if (!page(to, 1).stream().allMatch(this::isDelivered)) {
      return to;
    }
    List<StoredEntry> page = page(to);
    for (StoredEntry stored : page) {
      if (!isDelivered(stored)) {
        return to;
      }
      to = stored.arrival();
    }
    confirmMono = page.size() == PAGE_ENTRIES ? nowMono + 1 : NEVER;
    return to;
  }

  /**
   * Advances an arrival number past the consecutive entries that were received on this link,
   * without reading them.
   */
  private long skipReceived(long arrival) {
    return link.receivedArrivals.contiguousEndAfter(arrival, link.context.ledger().arrivals());
  }

  private List<StoredEntry> page(long afterArrival) {
    return page(afterArrival, PAGE_ENTRIES);
  }

  private List<StoredEntry> page(long afterArrival, int entriesMax) {
    return afterArrival >= link.context.ledger().arrivals()
        ? List.of()
        : link.context.ledger().reader().arrivals(afterArrival, entriesMax);
  }

  private boolean isDelivered(StoredEntry stored) {
    if (link.receivedArrivals.contains(stored.arrival())) {
      return true;
    }
    for (ReachablePeers.Peer peer : link.peers.all()) {
      if (peer.holdings.holds(stored, link.context.ledger())) {
        return true;
      }
    }
    return false;
  }

  private void advance(long arrival) {
    if (arrival > cursor) {
      cursor = arrival;
      lastSentArrival = link.limits.onAir() ? Math.max(lastSentArrival, arrival) : lastSentArrival;
      link.receivedArrivals = link.receivedArrivals.above(arrival);
      resync = resync && arrival < link.context.ledger().arrivals();
      link.context.host().saveCursor(link.name, arrival);
    }
  }
}
