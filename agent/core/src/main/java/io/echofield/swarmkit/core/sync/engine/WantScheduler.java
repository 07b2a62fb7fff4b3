package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.time.Backoff;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Schedules requests for missing log entries: which log is next, where to start, and when to retry.
 * Unanswered requests back off, so that they do not block other requests.
 *
 * <p>Logs are served round-robin. If only part of a log fits in a request, its next turn continues
 * from there. A complete pass over a log that brings no entry counts towards {@link
 * #unansweredCount}. Not thread-safe. Times are monotonic milliseconds.
 */
final class WantScheduler {
  private static final int BACKOFF_FACTOR_MAX = 32;

  /** Shared state for all logs that have not been requested yet. Never modified. */
  private static final RequestState INITIAL_STATE = new RequestState();

  private final NavigableMap<LogId, RequestState> stateByLog = new TreeMap<>();
  private Optional<LogId> lastServed = Optional.empty();

  /** The position and due time of the next request for one log. */
  private static final class RequestState {
    private long nextGapSeq = 1;
    private long forksBelowSeq;
    private boolean allGapsRequested;
    private boolean allForksRequested;
    private int unansweredCount;
    private long nextMono = -MessageSender.NEVER;
  }

  /** Returns the wanted logs in round-robin order, starting after the one served last. */
  <T> List<Map.Entry<LogId, T>> inRoundRobinOrder(NavigableMap<LogId, T> wanted) {
    List<Map.Entry<LogId, T>> turn = new ArrayList<>();
    if (lastServed.isPresent()) {
      turn.addAll(wanted.tailMap(lastServed.get(), false).entrySet());
      turn.addAll(wanted.headMap(lastServed.get(), true).entrySet());
    } else {
      turn.addAll(wanted.entrySet());
    }
    return turn;
  }

  /** Returns the log that was most recently requested in the round-robin, if any. */
  Optional<LogId> lastServed() {
    return lastServed;
  }

  void markServed(LogId log) {
    lastServed = Optional.of(log);
  }

  /** Discards the state of all logs except the given ones. */
  void retain(Collection<LogId> wanted) {
    stateByLog.keySet().retainAll(wanted);
  }

  /** Returns the sequence number at which the next request for a log's gaps starts. */
  long nextGapSeq(LogId log) {
    return peek(log).nextGapSeq;
  }

  /** Sets the sequence number at which the next request for a log's gaps starts. */
  void setNextGapSeq(LogId log, long seq) {
    stateOf(log).nextGapSeq = seq;
  }

  /** Records that the last gap was requested; the next request begins with the first one. */
  void markAllGapsRequested(LogId log) {
    stateOf(log).nextGapSeq = 1;
    stateOf(log).allGapsRequested = true;
  }

  /**
   * Returns the sequence number below which forks are requested next; empty to start at the newest
   * entry.
   */
  Optional<Long> forksBelowSeq(LogId log) {
    return Optional.of(peek(log).forksBelowSeq).filter(seq -> seq > 0);
  }

  /**
   * Records that forks were requested down to a sequence number. The next request continues below
   * it, wrapping from 1 to the newest entry.
   */
  void markForksRequested(LogId log, long seq) {
    stateOf(log).forksBelowSeq = seq > 1 ? seq : 0;
    stateOf(log).allForksRequested |= seq == 1;
  }

  /** Records that no branch of a log seems to be missing now. */
  void markNoForkMissing(LogId log) {
    stateOf(log).allForksRequested = true;
  }

  /** Returns whether a log may be requested. */
  boolean isDue(LogId log, long nowMono) {
    return peek(log).nextMono <= nowMono;
  }

  /**
   * Records a request. The log's next part is due after the given pause; repeating the entire log
   * uses an exponential backoff.
   */
  void recordRequest(LogId log, long nowMono, long pauseMillis) {
    RequestState state = stateOf(log);
    if (state.allGapsRequested && state.allForksRequested) {
      state.allGapsRequested = false;
      state.allForksRequested = false;
      state.unansweredCount++;
      state.nextMono =
          nowMono
              + Backoff.delayMillis(
                  state.unansweredCount, pauseMillis, BACKOFF_FACTOR_MAX * pauseMillis);
    } else {
      state.nextMono = nowMono + pauseMillis;
    }
  }

  /**
   * Returns the number of complete request passes over a log since one of its entries last arrived.
   */
  int unansweredCount(LogId log) {
    return peek(log).unansweredCount;
  }

  /**
   * Returns whether each of these logs was requested at least {@code times} times without an
   * answer.
   */
  boolean allUnanswered(Collection<LogId> wanted, int times) {
    return wanted.stream().allMatch(log -> unansweredCount(log) >= times);
  }

  /** Resets a log's backoff, because one of its entries arrived or a peer listed more of it. */
  void resetBackoff(LogId log) {
    Optional.ofNullable(stateByLog.get(log)).ifPresent(WantScheduler::reset);
  }

  /** Resets the backoff of all logs: a new peer may have any of them. */
  void resetAllBackoffs() {
    stateByLog.values().forEach(WantScheduler::reset);
  }

  private static void reset(RequestState state) {
    state.unansweredCount = 0;
    state.nextMono = -MessageSender.NEVER;
  }

  /**
   * Clears the backoff of logs requested only once, because an answer is arriving and may cover
   * them too.
   */
  void onAnswerArriving() {
    for (RequestState state : stateByLog.values()) {
      state.nextMono = state.unansweredCount <= 1 ? -MessageSender.NEVER : state.nextMono;
    }
  }

  /**
   * Returns when the first of these logs may be requested; a time in the past if one has never been
   * requested.
   */
  long nextMono(Collection<LogId> wanted) {
    long next = MessageSender.NEVER;
    for (LogId log : wanted) {
      next = Math.min(next, peek(log).nextMono);
    }
    return next;
  }

  private RequestState stateOf(LogId log) {
    return stateByLog.computeIfAbsent(log, key -> new RequestState());
  }

  /** Returns a log's request state without creating it. The result must not be modified. */
  private RequestState peek(LogId log) {
    return stateByLog.getOrDefault(log, INITIAL_STATE);
  }
}
