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
 * The logs of which peers on one link hold more than this node, and the parts of them to request
 * next: gaps, forks and head signatures. Not thread-safe; times are monotonic milliseconds.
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
  static final int BRANCH_SEQS = 256;

  /**
   * Size of the fork search window on a radio or slow line: as many entries as fit in one radio
   * answer.
   */
  static final int RADIO_BRANCH_SEQS = AnswerPlan.RADIO_FRAMES_MAX;

  private static final int BRANCH_HALVINGS_MAX = 8;

  /**
   * Maximum number of missing entries for which the head signature is requested along with them.
   * For a gap larger than one answer, it would arrive too early and be sent again.
   */
  static final int SIGNED_GAP_MAX = 1_024;

  /** Number of unanswered requests after which no peer is expected to fill a gap. */
  static final int VAIN_MAX = 3;

  private final LinkSession link;
  private final NavigableMap<LogId, Target> targets = new TreeMap<>();
  private final WantScheduler turns = new WantScheduler();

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

    Target or(Message.Heads.Item item) {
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
      return gap(state) > before.gap(state)
          || Math.max(state.count(), count) > Math.max(state.count(), before.count)
          || Math.max(state.signedSeq(), signedSeq) > Math.max(state.signedSeq(), before.signedSeq)
          || (otherBranch(state) && !before.otherBranch(state));
    }

    /** Returns how many sequence numbers up to the highest shown are missing here. */
    long gap(LogState state) {
      return maxSeq - state.held().countTo(maxSeq);
    }

    /** Returns whether each side has a branch that the other lacks: equal counts, other entries. */
    boolean otherBranch(LogState state) {
      return state.maxSeq() == maxSeq && state.count() == count && !state.sum().equals(sum);
    }

    boolean reached(LogState state) {
      return state.held().missing(1, maxSeq, 1).isEmpty()
          && state.count() >= count
          && !otherBranch(state)
          && state.signedSeq() >= signedSeq;
    }
  }

  /** Returns whether this node lacks part of a log, according to this item and earlier ones. */
  boolean lacks(Message.Heads.Item item) {
    return !target(item.log()).or(item).reached(state(item.log()));
  }

  /** Returns whether this item alone shows something that is missing here. */
  boolean showsMore(Message.Heads.Item item) {
    LogState state = state(item.log());
    // A peer with the same entries has the same gaps, and cannot fill them.
    boolean same = item.count() == state.count() && item.sum().equals(state.sum());
    return same ? item.signedSeq() > state.signedSeq() : !Target.NOTHING.or(item).reached(state);
  }

  /** Adds what a peer holds of a log; returns whether more is missing than was known. */
  boolean add(Message.Heads.Item item) {
    if (targets.size() >= TARGETS_MAX && !targets.containsKey(item.log())) {
      makeRoom();
    }
    Target before = target(item.log());
    Target target = before.or(item);
    targets.put(item.log(), target);
    boolean news = target.lacksMore(before, state(item.log()));
    if (news) {
      turns.news(item.log());
    }
    return news;
  }

  private Target target(LogId log) {
    return targets.getOrDefault(log, Target.NOTHING);
  }

  private LogState state(LogId log) {
    return link.context.ledger().log(log);
  }

  private void makeRoom() {
    LogId victim = turns.last().map(targets::floorKey).orElse(null);
    targets.remove(victim != null ? victim : targets.firstKey());
  }

  boolean isEmpty() {
    return targets.isEmpty();
  }

  /**
   * Returns how many announced entries are missing.
   *
   * @param answerable whether a peer is reachable, in which case logs with repeatedly unanswered
   *     requests are excluded
   */
  long missingEntries(boolean answerable) {
    long missing = 0;
    for (Map.Entry<LogId, Target> wanted : targets.entrySet()) {
      LogState state = state(wanted.getKey());
      Target target = wanted.getValue();
      if (!answerable || turns.vain(wanted.getKey()) < VAIN_MAX) {
        missing +=
            Math.max(0, Math.max(target.count() - state.count(), target.maxSeq() - state.maxSeq()));
      }
    }
    return missing;
  }

  /** Returns whether this log is the first in the next request. */
  boolean isNext(LogId log) {
    LogId after = turns.last().map(targets::higherKey).orElse(null);
    return log.equals(after != null ? after : targets.firstKey());
  }

  /** Returns whether an entry was wanted; if so, its log is requested again without a pause. */
  boolean arrived(Entry entry) {
    Target target = targets.get(entry.log());
    boolean wanted = target != null && entry.seq() <= target.maxSeq();
    if (wanted) {
      turns.news(entry.log());
    }
    return wanted;
  }

  /** An answer is arriving: logs that were requested once need not wait for their pause. */
  void answerComes() {
    turns.answerComes();
  }

  /** Resets all backoffs, because a new peer may have any of the wanted logs. */
  void hurry() {
    turns.newsOfAll();
  }

  /** Returns whether every log was requested {@link #VAIN_MAX} times without an answer. */
  boolean allVain() {
    return turns.allVain(targets.keySet(), VAIN_MAX);
  }

  /**
   * Returns when the first log may be requested again; a time in the past if one has never been
   * requested.
   */
  long nextMono() {
    return turns.nextMono(targets.keySet());
  }

  long nextMono(LogId log) {
    return turns.nextMono(List.of(log));
  }

  /** Forgets logs of which nothing is missing any more. */
  void settle() {
    targets.entrySet().removeIf(t -> t.getValue().reached(state(t.getKey())));
    turns.retain(targets.keySet());
  }

  /** Adds the logs whose turn it is to a request, as far as they fit. */
  void request(WantContent want, long nowMono, long pauseMillis) {
    boolean first = true;
    for (Map.Entry<LogId, Target> wanted : turns.inTurn(targets)) {
      LogId log = wanted.getKey();
      // Include every log that is due within half a retry interval, to save requests.
      if (!turns.isDue(log, nowMono + pauseMillis / 2)) {
        continue;
      }
      if (want.full()) {
        break;
      }
      boolean all = request(wanted.getValue(), state(log), want);
      turns.asked(log, nowMono, pauseMillis);
      // A log that did not fit begins the next request.
      if (all || first) {
        turns.turnOver(log);
      }
      first = false;
    }
  }

  /** Adds one log to a request. Returns whether all its remaining gaps fitted. */
  private boolean request(Target target, LogState state, WantContent want) {
    // Request forks first, or a gap that no peer can fill would always use up the space.
    boolean first = turns.branchesBelow(state.log()).isEmpty();
    boolean branches = requestBranches(target, state, want);
    List<SeqRanges.Range> gaps = want.gaps(state.log(), gaps(target, state, want.rangesLeft()));
    long missing = gaps.stream().mapToLong(gap -> gap.to() - gap.from() + 1).sum();
    boolean soon = missing <= SIGNED_GAP_MAX || turns.vain(state.log()) >= VAIN_MAX;
    boolean another = branches && first && mayProve(target, state);
    if (soon && (another || target.signedSeq() > state.signedSeq())) {
      want.signature(state.log());
    }
    long next = gaps.isEmpty() ? turns.gapsFrom(state.log()) : gaps.get(gaps.size() - 1).to() + 1;
    boolean all = state.held().missing(next, target.maxSeq(), 1).isEmpty();
    if (all) {
      turns.allGapsAsked(state.log());
    } else {
      turns.gapsGoOnFrom(state.log(), next);
    }
    return all;
  }

  /** Returns the next gaps to request, wrapping to the first gap after the last. */
  private List<SeqRanges.Range> gaps(Target target, LogState state, int max) {
    long from = turns.gapsFrom(state.log());
    if (state.held().missing(from, target.maxSeq(), 1).isEmpty()) {
      turns.allGapsAsked(state.log());
    }
    return state.held().missing(turns.gapsFrom(state.log()), target.maxSeq(), max);
  }

  /**
   * Returns whether a fork may have its own signature that would verify entries here, even if it
   * covers no additional ones.
   */
  private boolean mayProve(Target target, LogState state) {
    boolean own = state.log().author().equals(link.context.self());
    return target.signedSeq() > (own ? 0 : state.provenSeq());
  }

  /**
   * Requests the next search window of a log if a fork is missing. Returns whether one is missing.
   */
  private boolean requestBranches(Target target, LogState state, WantContent want) {
    boolean missing = branchMissing(target, state);
    if (!missing) {
      turns.noBranchMissing(state.log());
    } else if (want.rangesLeft() > 0) {
      want.range(nextBranches(target, state));
    }
    return missing;
  }

  private boolean branchMissing(Target target, LogState state) {
    long gap = target.gap(state);
    return state.maxSeq() > 0
        && (target.otherBranch(state)
            || target.count() > state.count() + gap
            || (target.count() > state.count()
                && (gap == 0 || turns.vain(state.log()) >= VAIN_MAX)));
  }

  /**
   * Returns the next window to search for forks. Windows move from the highest local sequence
   * number down to 1, then wrap: a fork shares its numbers with local entries, and higher numbers
   * may be forged.
   */
  private Message.Want.LogRange nextBranches(Target target, LogState state) {
    long to = turns.branchesBelow(state.log()).orElse(state.maxSeq() + 1) - 1;
    // Shrink the window after unanswered requests, or a truncated answer would keep bringing the
    // same part.
    int halvings = Math.min(BRANCH_HALVINGS_MAX, branchVain(target, state));
    long seqs =
        Math.max(
            1,
            (link.limits.radio() || link.onSlowLine() ? RADIO_BRANCH_SEQS : BRANCH_SEQS)
                >> halvings);
    long from = Math.max(1, to - seqs + 1);
    turns.branchesAskedFrom(state.log(), from);
    return new Message.Want.LogRange(state.log(), from, to);
  }

  /**
   * Returns the number of unanswered fork requests. If the log has gaps, the first requests were
   * only for those.
   */
  private int branchVain(Target target, LogState state) {
    int before = target.gap(state) > 0 ? VAIN_MAX : 0;
    return Math.max(0, turns.vain(state.log()) - before);
  }
}
