package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.ArrivingFloors;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.SlowLine;
import java.util.List;

/**
 * Requests whatever the messages on one link show this node to be missing: log ranges, head
 * signatures, entries by ID prefix, and fragments.
 *
 * <p>The first request follows soon after the message, the next one when an answer has ended and
 * something is still missing. Unanswered requests are retried with a backoff. Not thread-safe;
 * times are monotonic milliseconds.
 */
public final class WantPlan implements MessageSender {
  private static final long JITTER_MILLIS = 50;
  private static final long NEXT_PART_MILLIS = 20;

  /** Size of a WANT message excluding its requests, which is the size of the stamp. */
  private static final int WANT_BYTES = 16;

  private static final long QUIET_MILLIS = 300;

  /**
   * Timeout for an answer's next frame, as a multiple of the longest gap between its frames so far.
   * This adapts to slow links and busy nodes.
   */
  private static final long FRAME_GAP_FACTOR = 4;

  private static final long FRAME_TIMEOUT_MILLIS_MAX = 10_000;

  /**
   * Maximum size of an encoded entry. An answer on a LAN that is this close to its limit has ended.
   */
  private static final int LAST_ENTRY_BYTES_MAX = Entry.BYTES_MAX + 8;

  private static final long RETRY_MILLIS = 2_000;

  /**
   * Maximum number of entries per request on a slow line, because new tasks queue behind the
   * answer.
   */
  private static final int SLOW_LINE_ENTRIES_MAX = 48;

  private final LinkSession link;
  // The missing data to request.
  private final WantedLogs logs;
  private final WantedIds ids = new WantedIds();
  // When the next request is due.
  private long dueMono = NEVER;
  // Whether requesting is suspended because all requests went unanswered. It resumes when a peer
  // lists the data again, new entries arrive or a peer joins.
  private boolean suspended;
  private boolean awaitingAnswer;
  // Whether the next request has been postponed. That happens only once, or a member that keeps
  // requesting would block this node for ever.
  private boolean postponed;
  private long lastRequestMono = -NEVER / 2;
  private int answeredBytes;
  private long awaitedEntries;
  // The time of the current answer's latest frame, and the longest gap between its frames.
  private long progressMono = -NEVER;
  private long longestFrameGapMillis;

  WantPlan(LinkSession link) {
    this.link = link;
    this.logs = new WantedLogs(link);
  }

  /**
   * Records which parts of a peer's log this node lacks.
   *
   * @param live false for a retained message: the link may deliver the missing entries next, so the
   *     request waits until nothing more arrives
   */
  public void onPeerHead(Message.Heads.Item item, boolean live, long nowMono) {
    // Entries that a peer listed earlier may be permanently lost, for example after a restore.
    if (logs.hasMissing(item) && (!suspended || logs.revealsMissing(item))) {
      boolean isNew = logs.add(item);
      long retryMono = Math.max(lastRequestMono + retryMillis(), logs.nextMono(item.log()));
      scheduleRequest(isNew, nowMono + (live ? 0 : quietMillis()), retryMono);
    }
  }

  /** Records entries that a peer listed and that are missing here. */
  void addMissingIds(List<Bytes> idPrefixes, long nowMono) {
    boolean isNew = ids.add(idPrefixes);
    if (!ids.isEmpty()) {
      scheduleRequest(isNew, nowMono, lastRequestMono + retryMillis());
    }
  }

  private void scheduleRequest(boolean isNew, long fromMono, long retryMono) {
    suspended &= !isNew;
    if (suspended) {
      // A peer still lists the data, so request it once more after the backoff.
      dueMono = Math.min(dueMono, Math.max(fromMono, retryMono));
    } else if (dueMono == NEVER
        || (isNew && !link.keepsSchedule(dueMono, fromMono + link.backoffMaxMillis()))) {
      long wait =
          link.isSmallGroup()
              ? link.context.random().nextLong(JITTER_MILLIS)
              : link.backoffMillis();
      dueMono = Math.min(dueMono, fromMono + wait);
    }
  }

  /** Postpones the next request if a peer requests the same entries: one answer serves both. */
  void onOverheard(Message.Want want, long nowMono) {
    if (link.isSmallGroup() || postponed || dueMono == NEVER || logs.isEmpty()) {
      return;
    }
    if (want.logs().stream().anyMatch(range -> logs.isNext(range.log()))) {
      dueMono = Math.max(dueMono, nowMono + 2 * link.backoffMaxMillis());
      postponed = true;
    }
  }

  @Override
  public void linkUp(long nowMono) {
    awaitedEntries = 0;
    retrySoon(nowMono);
  }

  /** See {@link WantedLogs#missingEntries}. */
  long missingEntries(boolean hasReachablePeer) {
    return logs.missingEntries(hasReachablePeer);
  }

  /**
   * Records entries that arrived on this link, at least one of them new.
   *
   * @return whether the entries answer a request
   */
  boolean onEntries(List<Entry> entries, long nowMono) {
    suspended &= nowMono - lastRequestMono > retryMillis();
    boolean wanted = !suspended && anyWanted(entries);
    if (wanted) {
      logs.onAnswerArriving();
      awaitedEntries -= entries.size();
      answeredBytes += link.packer.costBytes(entries);
      // An answer that reached its limit has ended: the next part can be requested immediately.
      boolean limitReached = answeredBytes > AnswerPlan.LAN_BYTES_MAX - LAST_ENTRY_BYTES_MAX;
      if (awaitingAnswer && progressMono >= lastRequestMono) {
        longestFrameGapMillis = Math.max(longestFrameGapMillis, nowMono - progressMono);
      }
      progressMono = nowMono;
      dueMono =
          nowMono
              + (limitReached
                  ? NEXT_PART_MILLIS
                  : Math.max(quietMillis(), frameTimeoutMillis()) + link.staggerMillis());
    }
    return wanted && awaitingAnswer;
  }

  private boolean anyWanted(List<Entry> entries) {
    boolean any = false;
    for (Entry entry : entries) {
      any |= logs.onEntry(entry);
      any |= ids.wants(entry.id().bytes());
    }
    return any;
  }

  private long frameTimeoutMillis() {
    return Math.min(FRAME_GAP_FACTOR * longestFrameGapMillis, FRAME_TIMEOUT_MILLIS_MAX);
  }

  private boolean nothingWanted() {
    return logs.isEmpty() && ids.isEmpty();
  }

  /** Returns the quiet period after which an answer is considered complete. */
  private long quietMillis() {
    return link.limits.radio() ? link.backoffMaxMillis() : QUIET_MILLIS;
  }

  /** Returns the minimum interval before a request is repeated. */
  private long retryMillis() {
    if (link.limits.onAir()) {
      return link.backoffMaxMillis(); // A single radio backoff already lasts minutes.
    }
    // In a large group, the answer may be delayed by the maximum random backoff.
    if (link.limits.radio()) {
      return 4 * link.backoffMaxMillis();
    }
    return Math.max(
        link.servesSlowLine() ? SlowLine.DELAY_MILLIS : RETRY_MILLIS, 2 * link.backoffMaxMillis());
  }

  /** Requests everything again soon: a new peer may answer. */
  void retrySoon(long nowMono) {
    if (!nothingWanted()) {
      suspended = false;
      logs.resetBackoffs();
      if (!link.keepsSchedule(dueMono, nowMono + quietMillis() + 2 * link.backoffMaxMillis())) {
        dueMono = Math.min(dueMono, nowMono + quietMillis() + link.staggerMillis());
      }
    }
  }

  @Override
  public long dueMono() {
    long due = Math.min(dueMono, link.fragments.dueMono());
    if (link.isFeed()) {
      // Batch requests on a feed: each request delays the acknowledgements that a reader on a slow
      // line needs before it can answer.
      return Math.max(due, link.load.batchEndMono(lastRequestMono + SlowLine.DELAY_MILLIS));
    }
    // Wait for one round trip: repeating a request while its answer is in transit would send the
    // answer twice over a slow line.
    return link.onSlowLine() && awaitedEntries > 0
        ? Math.max(due, lastRequestMono + link.roundTripLagMillis())
        : due;
  }

  @Override
  public void sendDue(long nowMono) {
    // If only fragments are due, request nothing else: peers had no time to answer the rest.
    WantContent want = nowMono >= dueMono ? buildRequest(nowMono) : buildFragmentRequest(nowMono);
    if (!want.isEmpty()) {
      Message.Stamp stamp = link.context.sessions().nextStamp();
      link.send(Channel.SYNC, 0, want.toMessage(stamp), nowMono);
    }
  }

  private WantContent buildFragmentRequest(long nowMono) {
    WantContent want = new WantContent(capacityBytes());
    link.fragments
        .pollDueRequests(WantContent.itemCapacity(capacityBytes()), nowMono)
        .forEach(want::addItem);
    return want;
  }

  /**
   * Builds the current request, which is empty if nothing is missing, and schedules the next
   * request.
   */
  public WantContent buildRequest(long nowMono) {
    logs.removeCompleted();
    ids.prune(id -> !link.context.ledger().reader().byPrefix(id, 1).isEmpty());
    WantContent want = new WantContent(capacityBytes());
    if (link.onSlowLine()) {
      want.limitEntries(SLOW_LINE_ENTRIES_MAX);
    }
    // Reserve room for one fork request and one gap request, so that unanswered fragment and ID
    // requests cannot starve them.
    int fragments = WantContent.itemCapacity(want.bytesForItems(!logs.isEmpty()));
    link.fragments.pollDueRequests(fragments, nowMono).forEach(want::addItem);
    for (Bytes id : ids.next(want.bytesForItems(!logs.isEmpty()))) {
      want.addItem(new Message.Want.Item(id, 0));
    }
    if (!logs.isEmpty()) {
      addFloorRequests(want);
    }
    logs.request(want, nowMono, retryMillis());
    awaitedEntries = want.gapEntries();
    scheduleNext(!want.isEmpty(), nowMono);
    return want;
  }

  /**
   * Requests the missing parts of a floor first. Until it is complete, the entries that it prunes
   * look like gaps.
   */
  private void addFloorRequests(WantContent want) {
    Ledger ledger = link.context.ledger();
    for (ArrivingFloors.PartRange parts : ledger.floors().awaitedParts()) {
      ledger
          .log(parts.log())
          .held()
          .missing(parts.fromSeq(), parts.toSeq(), want.rangesLeft() / 2)
          .forEach(
              gap -> want.addRange(new Message.Want.LogRange(parts.log(), gap.from(), gap.to())));
    }
  }

  private int capacityBytes() {
    return link.limits.frameBytesMax() - link.context.codec().overheadBytes() - WANT_BYTES;
  }

  private void scheduleNext(boolean requestSent, long nowMono) {
    // Suspending is safe: a peer that holds the data lists it while the digests differ, which
    // resumes the requests.
    suspended = logs.allUnanswered() && ids.allUnanswered(WantedLogs.UNANSWERED_MAX);
    if (nothingWanted() || suspended) {
      dueMono = NEVER;
    } else {
      long next = ids.isEmpty() ? logs.nextMono() : nowMono;
      dueMono = Math.max(next, nowMono + retryMillis());
    }
    answeredBytes = 0;
    longestFrameGapMillis = 0;
    awaitingAnswer = !nothingWanted();
    postponed = false;
    lastRequestMono = requestSent ? nowMono : lastRequestMono;
  }
}
