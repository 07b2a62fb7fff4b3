package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.LiveIndex;
import io.echofield.swarmkit.core.ledger.tree.FingerprintTree;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.Message.Ranges.Range;
import io.echofield.swarmkit.core.sync.Message.Ranges.Space;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reconciles one set (HEADS or LIVE) with a link's peers using RANGES messages. Starts when a
 * digest mismatch persists, and answers peers' range summaries.
 *
 * <p>Nothing depends on an answer: after a loss the next beacon starts again. Not thread-safe;
 * times are monotonic milliseconds.
 */
final class Reconciler implements MessageSender {
  /**
   * Maximum number of frames per answer on a LAN. The next beacon restarts reconciliation for the
   * rest.
   */
  private static final int LAN_FRAMES_MAX = 4;

  /** Maximum number of frames per answer on a radio link. */
  private static final int RADIO_FRAMES_MAX = 2;

  /** Maximum number of ranges per frame; readers refuse more than twice as many. */
  private static final int FRAME_RANGES_MAX = 2_048;

  /** Maximum number of remembered salts of reconciliations that this node started or joined. */
  private static final int OWN_SALTS_MAX = 64;

  /**
   * Maximum number of remembered salts of other members' beacons. Answers to a beacon carry its
   * salt.
   */
  private static final int PEER_SALTS_MAX = 1_024;

  /**
   * Time without new entries before reconciliation starts, since entries in flight may resolve the
   * difference.
   */
  private static final long QUIET_MILLIS = 300;

  private static final long START_DELAY_MILLIS = 1_500;
  private static final long START_JITTER_MILLIS = 250;
  private static final long INDEX_POLL_MILLIS = 20;

  /** Maximum time to wait for a quiet period before reconciling anyway. */
  private static final long QUIET_WAIT_MILLIS_MAX = 5_000;

  /**
   * Maximum wait for a quiet period as a multiple of that period. Applies if it exceeds {@link
   * #QUIET_WAIT_MILLIS_MAX}.
   */
  private static final long QUIET_WAIT_FACTOR = 6;

  /**
   * Maximum time for which a radio reconciliation blocks new ones, as a multiple of the maximum
   * backoff.
   */
  private static final long ACTIVE_BACKOFFS_MAX = 10;

  /**
   * Maximum time after the last comparison for which radio traffic blocks a new reconciliation. A
   * radio backlog can last for hours.
   */
  private static final long AIR_ACTIVE_MILLIS_MAX = 3_600_000;

  /** A peer's digest that differs from this node's digest. */
  private record Mismatch(Author sender, long salt, Digests.Digest digest) {}

  // Set at construction.
  private final LinkSession link;
  private final Space space;
  // State of the current connection.
  private final Set<Long> ownSalts = BoundedMap.recentSet(OWN_SALTS_MAX);
  private final Set<Long> joinedSalts = BoundedMap.recentSet(OWN_SALTS_MAX);
  private final Set<Long> peerSalts = BoundedMap.recentSet(PEER_SALTS_MAX);
  private Optional<Mismatch> mismatch = Optional.empty();
  private long startMono = NEVER;
  private long startDeadlineMono = NEVER;
  private final Deque<List<Range>> outgoing = new ArrayDeque<>();
  private long outgoingSalt;
  private long sendMono = NEVER;
  // The times of the last and the first message of the current reconciliation.
  private long lastActivityMono = -NEVER / 2;
  private long firstActivityMono = -NEVER / 2;
  // The time of the last RANGES message or equal digest.
  private long comparedMono;
  // The latest summary that arrived before the index was built.
  private Optional<Message.Ranges> deferredSummary = Optional.empty();
  private long deferredRetryMono = NEVER;

  Reconciler(LinkSession link, Space space) {
    this.link = link;
    this.space = space;
  }

  @Override
  public void linkUp(long nowMono) {
    comparedMono = nowMono;
    ownSalts.clear();
    joinedSalts.clear();
    peerSalts.clear();
    giveUp();
    dropOutgoing();
  }

  private void clearMismatch() {
    mismatch = Optional.empty();
    startMono = NEVER;
    startDeadlineMono = NEVER;
  }

  /** Records the salt of a beacon sent by this node, so that answers to it can be recognised. */
  void onOwnBeacon(long salt) {
    ownSalts.add(salt);
  }

  /** Records the salt of a peer's beacon, so that answers to it can be recognised. */
  void onPeerBeacon(long salt) {
    peerSalts.add(salt);
  }

  /**
   * Returns whether a summary with this salt is for this node. Beacons of several members can have
   * the same counter. In a large group a shared salt is not treated as this node's, or many members
   * would answer together.
   */
  private boolean isAddressedToSelf(long salt) {
    return joinedSalts.contains(salt)
        || (ownSalts.contains(salt) && (link.isSmallGroup() || !peerSalts.contains(salt)));
  }

  /** Returns whether a beacon's digest of this space equals this node's. */
  boolean hasEqualDigest(Message.Beacon beacon) {
    return hasEqualDigest(beacon.stamp().counter(), beacon.digests().of(space));
  }

  private boolean hasEqualDigest(long salt, Digests.Digest digest) {
    return digest.equals(link.context.digest(space, salt));
  }

  /** Cancels a scheduled reconciliation with a member that is now in sync. */
  void onPeerInSync(Author sender, long nowMono) {
    comparedMono = nowMono;
    if (mismatch.filter(d -> d.sender().equals(sender)).isPresent()) {
      clearMismatch();
    }
  }

  /**
   * Schedules a reconciliation with a member whose digest differs, unless the difference
   * disappears.
   */
  void onMismatch(Author sender, Message.Beacon beacon, long nowMono) {
    if (space == Space.LIVE && (beacon.liveOnly() || link.context.settings().liveOnly())) {
      link.context.ledger().liveIndex().allowAnySize();
    } else if (space == Space.LIVE && (isTooLargeForLive(beacon) || skipsEntries())) {
      link.head.onMismatch(nowMono);
      link.headsReconciler.onMismatch(sender, beacon, nowMono);
      return;
    }
    boolean other = mismatch.filter(d -> !d.sender().equals(sender)).isPresent();
    if (!other && !isActiveOnRadio(nowMono)) {
      mismatch =
          Optional.of(new Mismatch(sender, beacon.stamp().counter(), beacon.digests().of(space)));
      startMono = Math.min(startMono, nowMono + startDelayMillis() + link.backoffMillis());
      startDeadlineMono =
          Math.min(
              startDeadlineMono,
              startMono + Math.max(QUIET_WAIT_MILLIS_MAX, QUIET_WAIT_FACTOR * quietMillis()));
    }
  }

  /** Returns the quiet period after which a digest mismatch counts as persistent. */
  private long quietMillis() {
    return link.isSmallGroup() || link.limits.radio() ? QUIET_MILLIS : link.backoffMaxMillis();
  }

  private boolean isTooLargeForLive(Message.Beacon beacon) {
    long entries = Math.max(beacon.digests().live().count(), link.context.ledger().live().count());
    return entries > LiveIndex.ENTRIES_MAX;
  }

  /**
   * Returns the delay before starting a reconciliation. It is random, so that two nodes do not both
   * start one.
   */
  private long startDelayMillis() {
    return link.limits.radio()
        ? 0
        : START_DELAY_MILLIS + link.context.random().nextLong(START_JITTER_MILLIS);
  }

  /**
   * Returns whether a reconciliation is under way by radio. Then entries that differ are arriving,
   * and the next beacon shows the rest. This state times out, so that a steady stream of entries
   * cannot block the next reconciliation.
   */
  boolean isActiveOnRadio(long nowMono) {
    long waitMillis = link.backoffMaxMillis();
    if (link.limits.onAir()) {
      boolean busy =
          link.answers.isBusy() || link.outbox.hasNewEntries() || link.reports.dueMono() != NEVER;
      return (busy || nowMono - lastActivityMono < waitMillis)
          && nowMono - comparedMono < AIR_ACTIVE_MILLIS_MAX;
    }
    return link.limits.radio()
        && (link.answers.isBusy() || nowMono - lastActivityMono < waitMillis)
        && nowMono - firstActivityMono < ACTIVE_BACKOFFS_MAX * waitMillis;
  }

  /** Records reconciliation traffic or the arrival of entries. */
  void recordActivity(long nowMono) {
    if (nowMono - lastActivityMono >= link.backoffMaxMillis()) {
      firstActivityMono = nowMono;
    }
    lastActivityMono = nowMono;
  }

  /** Handles a peer's range summary. */
  void onSummary(Message.Ranges theirs, long nowMono) {
    if (!isIndexAllowed() || link.isCrowded(nowMono)) {
      giveUp();
      return;
    } else if (!ensureIndex()) {
      deferredSummary = Optional.of(theirs);
      deferredRetryMono = nowMono + INDEX_POLL_MILLIS;
      return;
    }
    deferredSummary = Optional.empty();
    deferredRetryMono = NEVER;
    clearMismatch();
    recordActivity(nowMono);
    comparedMono = nowMono;
    boolean addressedToSelf = isAddressedToSelf(theirs.salt());
    boolean maybeForSelf = addressedToSelf || ownSalts.contains(theirs.salt());
    if (!outgoing.isEmpty() && outgoingSalt == theirs.salt() && !maybeForSelf) {
      // Another member is answering already.
      dropOutgoing();
      return;
    }
    RangesAnswer answer = RangesAnswer.inReplyTo(link.context, theirs, tree(), fanout());
    link.wants.addMissingIds(answer.missingIds(), nowMono);
    link.answers.push(answer.entriesToPush(), addressedToSelf, nowMono);
    answer.spansToReport().forEach(span -> link.reports.report(span, nowMono));
    send(answer.ranges(), theirs.salt(), nowMono + (addressedToSelf ? 0 : link.backoffMillis()));
  }

  private void send(List<Range> ranges, long salt, long atMono) {
    dropOutgoing();
    if (!ranges.isEmpty()) {
      outgoing.addAll(splitIntoFrames(ranges));
      outgoingSalt = salt;
      sendMono = atMono;
    }
  }

  private void dropOutgoing() {
    outgoing.clear();
    sendMono = NEVER;
  }

  @Override
  public long dueMono() {
    return Math.min(deferredRetryMono, Math.min(startMono, sendMono));
  }

  @Override
  public void sendDue(long nowMono) {
    if (link.isCrowded(nowMono)) {
      giveUp();
      dropOutgoing();
    } else if (sendMono <= nowMono) {
      sendNext(nowMono);
    } else if (!isIndexAllowed()) {
      giveUp();
    } else if (deferredRetryMono <= nowMono) {
      onSummary(deferredSummary.orElseThrow(), nowMono);
    } else if (nowMono - link.lastEntryMono < quietMillis() && nowMono < startDeadlineMono) {
      startMono =
          Math.min(link.lastEntryMono + quietMillis() + link.staggerMillis(), startDeadlineMono);
    } else if (!ensureIndex()) {
      startMono = nowMono + INDEX_POLL_MILLIS;
    } else {
      start(nowMono);
    }
  }

  private void sendNext(long nowMono) {
    List<Range> ranges = outgoing.removeFirst();
    Message.Stamp stamp = link.context.sessions().nextStamp();
    joinedSalts.add(outgoingSalt);
    comparedMono = nowMono;
    recordActivity(nowMono);
    link.send(Channel.SYNC, 0, new Message.Ranges(space, stamp, outgoingSalt, ranges), nowMono);
    sendMono = outgoing.isEmpty() ? NEVER : nowMono;
  }

  private void start(long nowMono) {
    Mismatch theirs = mismatch.orElseThrow();
    clearMismatch();
    if (!hasEqualDigest(theirs.salt(), theirs.digest())) {
      RangesAnswer opening =
          RangesAnswer.opening(link.context, space, tree(), theirs.salt(), fanout());
      opening.spansToReport().forEach(span -> link.reports.report(span, nowMono));
      send(opening.ranges(), theirs.salt(), nowMono);
    }
  }

  private boolean isIndexAllowed() {
    return space == Space.HEADS
        || (link.context.ledger().liveIndex().isAllowed() && !skipsEntries());
  }

  /** Whether a comparison of LIVE would only make the peer push the same unwanted entries again. */
  private boolean skipsEntries() {
    return link.context.ledger().skipped().hasEntries() && !link.context.settings().liveOnly();
  }

  /**
   * Abandons the reconciliation. The next differing beacon starts a new one, on HEADS if LIVE is
   * too large.
   */
  private void giveUp() {
    clearMismatch();
    deferredSummary = Optional.empty();
    deferredRetryMono = NEVER;
  }

  /** Returns whether the index of the space is built; if not, requests that it be built. */
  private boolean ensureIndex() {
    if (space == Space.HEADS) {
      return true;
    }
    link.context.ledger().liveIndex().request();
    return link.context.ledger().liveIndex().isReady();
  }

  private FingerprintTree tree() {
    return space == Space.HEADS
        ? link.context.heads().tree()
        : link.context.ledger().liveIndex().tree();
  }

  private int fanout() {
    return link.limits.radio() ? RangesAnswer.RADIO_FANOUT : RangesAnswer.LAN_FANOUT;
  }

  /**
   * Splits a summary into frames, each skipping the ranges covered by earlier frames. If there are
   * too many for one answer, picks either the newest frames or a random run of them, with equal
   * probability: old differences that cannot be settled then neither hold back the others nor wait
   * for ever.
   */
  private List<List<Range>> splitIntoFrames(List<Range> ranges) {
    int room = link.limits.frameBytesMax() - link.context.codec().rangesOverheadBytes();
    int framesMax = link.limits.radio() ? RADIO_FRAMES_MAX : LAN_FRAMES_MAX;
    List<List<Range>> frames = new ArrayList<>();
    List<Range> frame = new ArrayList<>();
    int bytes = 0;
    Bytes before = Bytes.EMPTY;
    for (Range range : ranges) {
      int cost = link.context.codec().rangeBytes(before, range);
      boolean full =
          bytes + cost > room
              || frame.size() >= FRAME_RANGES_MAX
              || mixesIdLengths(frame, range.content());
      if (full && hasContent(frame)) {
        frames.add(frame);
        frame = new ArrayList<>();
        Range skipped = new Range(before, new Message.Ranges.Content.Skip());
        frame.add(skipped);
        bytes = link.context.codec().rangeBytes(Bytes.EMPTY, skipped);
      }
      frame.add(range);
      bytes += cost;
      before = range.upper();
    }
    frames.add(frame);
    frames.removeIf(part -> !hasContent(part));
    int from = Math.max(0, frames.size() - framesMax);
    if (from > 0 && link.context.random().nextBoolean()) {
      from = link.context.random().nextInt(from + 1);
    }
    return frames.subList(from, Math.min(from + framesMax, frames.size()));
  }

  /** Returns whether IDs in one frame would differ in length, which readers refuse. */
  private static boolean mixesIdLengths(List<Range> frame, Message.Ranges.Content content) {
    return frame.stream()
        .anyMatch(range ->
            range.content() instanceof Message.Ranges.Content.Items before
                && content instanceof Message.Ranges.Content.Items after
                && !before.ids().isEmpty()
                && !after.hasIdLength(before.ids().getFirst().size()));
  }

  private static boolean hasContent(List<Range> frame) {
    return frame.stream()
        .anyMatch(range -> !(range.content() instanceof Message.Ranges.Content.Skip));
  }
}
