package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.core.sync.Message;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The logs in which a link's peers are ahead of this node, and the parts of them to request next:
 * gaps, forks and head signatures. Not thread-safe; times are monotonic milliseconds.
 */
final class WantedLogs {
  /**
   * Maximum number of tracked logs. At the limit, the most recently requested log is evicted; the
   * next HEADS message that lists it adds it again.
   */
  static final int TARGETS_MAX = 4_096;

  /**
   * Number of sequence numbers requested at a time when searching for a missing fork. The search
   * starts at the newest entries.
   */
  static final int FORK_WINDOW_SEQS = 256;

  /**
   * Size of the fork search window on a radio or slow line: as many entries as fit in one radio
   * answer.
   */
  static final int RADIO_FORK_WINDOW_SEQS = AnswerPlan.RADIO_FRAMES_MAX;

  private static final int FORK_WINDOW_HALVINGS_MAX = 8;

  /**
   * Maximum number of missing entries for which the head signature is requested along with them.
   * For a gap larger than one answer, it would arrive too early and be sent again.
   */
  static final int SIGNED_GAP_MAX = 1_024;

  /** Number of unanswered requests after which no peer is expected to fill a gap. */
  static final int UNANSWERED_MAX = 3;

  private final LinkSession link;
  private final NavigableMap<LogId, Target> targetByLog = new TreeMap<>();
  private final WantScheduler scheduler = new WantScheduler();

  WantedLogs(LinkSession link) {
    this.link = link;
  }

  /**
   * The highest values that any peer has reported for a log.
   *
   * @param sum the ID sum from the last peer that reported both the highest sequence number and the
   *     highest count
   */
  private record Target(long maxSeq, long count, long signedSeq, IdSum sum) {
    static final Target NOTHING = new Target(0, 0, 0, IdSum.ZERO);

    Target mergedWith(Message.Heads.Item item) {
      boolean most = item.maxSeq() >= maxSeq && item.count() >= count;
      return new Target(
          Math.max(maxSeq, item.maxSeq()),
          Math.max(count, item.count()),
          Math.max(signedSeq, item.signedSeq()),
          most ? item.sum() : sum);
    }

    /**
     * Returns whether this target reveals more missing data than an earlier one, given the log's
     * current state.
     */
    boolean lacksMore(Target before, LogState state) {
      return missingSeqCount(state) > before.missingSeqCount(state)
          || Math.max(state.count(), count) > Math.max(state.count(), before.count)
          || Math.max(state.signedSeq(), signedSeq) > Math.max(state.signedSeq(), before.signedSeq)
          || (hasDivergentFork(state) && !before.hasDivergentFork(state));
    }

    /**
     * Returns how many sequence numbers this node lacks, up to the highest that a peer announced.
     */
    long missingSeqCount(LogState state) {
      return maxSeq - state.held().countTo(maxSeq);
    }

    /**
     * Returns whether each side has a branch that the other lacks: the counts are equal but the
     * entries differ.
     */
    boolean hasDivergentFork(LogState state) {
      return state.maxSeq() == maxSeq && state.count() == count && !state.sum().equals(sum);
    }

    boolean isReached(LogState state) {
      return state.held().missing(1, maxSeq, 1).isEmpty()
          && state.count() >= count
          && !hasDivergentFork(state)
          && state.signedSeq() >= signedSeq;
    }
  }

  /** Returns whether this node lacks part of a log, according to this item and earlier ones. */
  boolean hasMissing(Message.Heads.Item item) {
    return !target(item.log()).mergedWith(item).isReached(state(item.log()));
  }

  /** Returns whether a peer's log summary, taken alone, shows that this node lacks data. */
  boolean revealsMissing(Message.Heads.Item item) {
    LogState state = state(item.log());
    // A peer with the same entries has the same gaps, and cannot fill them.
    boolean same = item.count() == state.count() && item.sum().equals(state.sum());
    return same
        ? item.signedSeq() > state.signedSeq()
        : !Target.NOTHING.mergedWith(item).isReached(state);
  }

  /** Records a peer's log summary; returns whether it reveals more missing data. */
  boolean add(Message.Heads.Item item) {
    if (targetByLog.size() >= TARGETS_MAX && !targetByLog.containsKey(item.log())) {
      makeRoom();
    }
    Target before = target(item.log());
    Target target = before.mergedWith(item);
    targetByLog.put(item.log(), target);
    boolean isNew = target.lacksMore(before, state(item.log()));
    if (isNew) {
      scheduler.resetBackoff(item.log());
    }
    return isNew;
  }

  private Target target(LogId log) {
    return targetByLog.getOrDefault(log, Target.NOTHING);
  }

  private LogState state(LogId log) {
    return link.context.ledger().skipped().seenLog(log);
  }

  private void makeRoom() {
    LogId victim = scheduler.lastServed().map(targetByLog::floorKey).orElse(null);
    targetByLog.remove(victim != null ? victim : targetByLog.firstKey());
  }

  boolean isEmpty() {
    return targetByLog.isEmpty();
  }

  /**
   * Returns how many announced entries are missing.
   *
   * @param hasReachablePeer whether a peer is reachable, in which case logs with repeatedly
   *     unanswered requests are excluded
   */
  long missingEntries(boolean hasReachablePeer) {
    long missing = 0;
    for (Map.Entry<LogId, Target> wanted : targetByLog.entrySet()) {
      LogState state = state(wanted.getKey());
      Target target = wanted.getValue();
      if (!hasReachablePeer || scheduler.unansweredCount(wanted.getKey()) < UNANSWERED_MAX) {
        missing +=
            Math.max(0, Math.max(target.count() - state.count(), target.maxSeq() - state.maxSeq()));
      }
    }
    return missing;
  }

  /** Returns whether this log is the first in the next request. */
  boolean isNext(LogId log) {
    LogId after = scheduler.lastServed().map(targetByLog::higherKey).orElse(null);
    return log.equals(after != null ? after : targetByLog.firstKey());
  }

  /** Returns whether an entry was wanted; if so, its log is requested again without a pause. */
  boolean onEntry(Entry entry) {
    Target target = targetByLog.get(entry.log());
    boolean wanted = target != null && entry.seq() <= target.maxSeq();
    if (wanted) {
      scheduler.resetBackoff(entry.log());
    }
    return wanted;
  }

  /** Clears the backoff of logs requested only once, because an answer is arriving. */
  void onAnswerArriving() {
    scheduler.onAnswerArriving();
  }

  /** Resets all backoffs, because a new peer may have any of the wanted logs. */
  void resetBackoffs() {
    scheduler.resetAllBackoffs();
  }

  /** Returns whether every log was requested {@link #UNANSWERED_MAX} times without an answer. */
  boolean allUnanswered() {
    return scheduler.allUnanswered(targetByLog.keySet(), UNANSWERED_MAX);
  }

  /**
   * Returns when the first log may be requested again; a time in the past if one has never been
   * requested.
   */
  long nextMono() {
    return scheduler.nextMono(targetByLog.keySet());
  }

  long nextMono(LogId log) {
    return scheduler.nextMono(List.of(log));
  }

  /** Stops tracking logs that are now complete. */
  void removeCompleted() {
    targetByLog.entrySet().removeIf(t -> t.getValue().isReached(state(t.getKey())));
    scheduler.retain(targetByLog.keySet());
  }

  /** Adds as many due logs to a request as fit, in round-robin order. */
  void request(WantContent want, long nowMono, long pauseMillis) {
    boolean first = true;
    for (Map.Entry<LogId, Target> wanted : scheduler.inRoundRobinOrder(targetByLog)) {
      LogId log = wanted.getKey();
      // Include every log that is due within half a retry interval, to save requests.
      if (!scheduler.isDue(log, nowMono + pauseMillis / 2)) {
        continue;
      }
      if (want.isFull()) {
        break;
      }
      boolean all = request(wanted.getValue(), state(log), want);
      scheduler.recordRequest(log, nowMono, pauseMillis);
      // A log that did not fit goes first in the next request.
      if (all || first) {
        scheduler.markServed(log);
      }
      first = false;
    }
  }

  /** Adds one log to a request. Returns whether all its remaining gaps fitted. */
  private boolean request(Target target, LogState state, WantContent want) {
    // Request forks first, or a gap that no peer can fill would always use up the space.
    boolean first = scheduler.forksBelowSeq(state.log()).isEmpty();
    boolean branches = requestForks(target, state, want);
    List<SeqRanges.Range> gaps = want.addGaps(state.log(), gaps(target, state, want.rangesLeft()));
    long missing = gaps.stream().mapToLong(gap -> gap.to() - gap.from() + 1).sum();
    boolean signatureDue =
        missing <= SIGNED_GAP_MAX || scheduler.unansweredCount(state.log()) >= UNANSWERED_MAX;
    boolean needsForkSignature = branches && first && mayHaveForkSignature(target, state);
    if (signatureDue && (needsForkSignature || target.signedSeq() > state.signedSeq())) {
      want.addSignature(state.log());
    }
    long next = gaps.isEmpty() ? scheduler.nextGapSeq(state.log()) : gaps.getLast().to() + 1;
    boolean all = state.held().missing(next, target.maxSeq(), 1).isEmpty();
    if (all) {
      scheduler.markAllGapsRequested(state.log());
    } else {
      scheduler.setNextGapSeq(state.log(), next);
    }
    return all;
  }

  /** Returns the next gaps to request, wrapping to the first gap after the last. */
  private List<SeqRanges.Range> gaps(Target target, LogState state, int max) {
    long from = scheduler.nextGapSeq(state.log());
    if (state.held().missing(from, target.maxSeq(), 1).isEmpty()) {
      scheduler.markAllGapsRequested(state.log());
    }
    return state.held().missing(scheduler.nextGapSeq(state.log()), target.maxSeq(), max);
  }

  /**
   * Returns whether a fork may have its own signature that would verify entries here, even if it
   * covers no additional ones.
   */
  private boolean mayHaveForkSignature(Target target, LogState state) {
    boolean own = state.log().author().equals(link.context.self());
    return target.signedSeq() > (own ? 0 : state.verifiedSeq());
  }

  /**
   * Requests the next search window of a log if a fork is missing. Returns whether one is missing.
   */
  private boolean requestForks(Target target, LogState state, WantContent want) {
    boolean missing = isForkMissing(target, state);
    if (!missing) {
      scheduler.markNoForkMissing(state.log());
    } else if (want.rangesLeft() > 0) {
      want.addRange(nextForkWindow(target, state));
    }
    return missing;
  }

  private boolean isForkMissing(Target target, LogState state) {
    long gap = target.missingSeqCount(state);
    return state.maxSeq() > 0
        && (target.hasDivergentFork(state)
            || target.count() > state.count() + gap
            || (target.count() > state.count()
                && (gap == 0 || scheduler.unansweredCount(state.log()) >= UNANSWERED_MAX)));
  }

  /**
   * Returns the next window to search for forks. Windows move from the highest local sequence
   * number down to 1, then wrap: a fork shares its numbers with local entries, and higher numbers
   * may be forged.
   */
  private Message.Want.LogRange nextForkWindow(Target target, LogState state) {
    long to = scheduler.forksBelowSeq(state.log()).orElse(state.maxSeq() + 1) - 1;
    // Shrink the window after unanswered requests, or a truncated answer would keep bringing the
    // same part.
    int halvings = Math.min(FORK_WINDOW_HALVINGS_MAX, unansweredForkRequests(target, state));
    long seqs =
        Math.max(
            1,
            (link.limits.radio() || link.onSlowLine() ? RADIO_FORK_WINDOW_SEQS : FORK_WINDOW_SEQS)
                >> halvings);
    long from = Math.max(1, to - seqs + 1);
    scheduler.markForksRequested(state.log(), from);
    return new Message.Want.LogRange(state.log(), from, to);
  }

  /**
   * Returns the number of unanswered fork requests. If the log has gaps, the first requests were
   * only for those.
   */
  private int unansweredForkRequests(Target target, LogState state) {
    int before = target.missingSeqCount(state) > 0 ? UNANSWERED_MAX : 0;
    return Math.max(0, scheduler.unansweredCount(state.log()) - before);
  }
}
