package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.LogId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides which log to request next, from which entry on, and when again. Entries that nobody can
 * send must not hold others back, and are requested less and less often.
 *
 * <p>Logs are served round-robin. If only part of a log fits in a request, its next turn continues
 * from there. A complete pass over a log that brings no entry counts towards {@link #vain}. Not
 * thread-safe. Times are monotonic milliseconds.
 */
final class WantScheduler {
  private static final int DOUBLINGS_MAX = 5;

  /** Shared state for all logs that have not been requested yet. Never modified. */
  private static final Place UNASKED = new Place();

  private final NavigableMap<LogId, Place> places = new TreeMap<>();
  private Optional<LogId> last = Optional.empty();

  /** Where and when the requests of a log continue. */
  private static final class Place {
    private long gapsFrom = 1;
    private long branchesBelow;
    private boolean allGaps;
    private boolean allBranches;
    private int vain;
    private long nextMono = -MessageSender.NEVER;
  }

  /** Returns the wanted logs in round-robin order, starting after the one served last. */
  <T> List<Map.Entry<LogId, T>> inTurn(NavigableMap<LogId, T> wanted) {
    List<Map.Entry<LogId, T>> turn = new ArrayList<>();
    if (last.isPresent()) {
      turn.addAll(wanted.tailMap(last.get(), false).entrySet());
      turn.addAll(wanted.headMap(last.get(), true).entrySet());
    } else {
      turn.addAll(wanted.entrySet());
    }
    return turn;
  }

  /** Returns the log that had its turn last; empty if none had. */
  Optional<LogId> last() {
    return last;
  }

  void turnOver(LogId log) {
    last = Optional.of(log);
  }

  /** Discards the state of all logs except the given ones. */
  void retain(Collection<LogId> wanted) {
    places.keySet().retainAll(wanted);
  }

  /** Returns the sequence number at which the next request for a log's gaps starts. */
  long gapsFrom(LogId log) {
    return peek(log).gapsFrom;
  }

  /** Sets the sequence number at which the next request for a log's gaps starts. */
  void gapsGoOnFrom(LogId log, long seq) {
    place(log).gapsFrom = seq;
  }

  /** Notes that the last gap was requested; the next request begins with the first one. */
  void allGapsAsked(LogId log) {
    place(log).gapsFrom = 1;
    place(log).allGaps = true;
  }

  /**
   * Returns the sequence number below which forks are requested next; empty to start at the newest
   * entry.
   */
  Optional<Long> branchesBelow(LogId log) {
    return Optional.of(peek(log).branchesBelow).filter(seq -> seq > 0);
  }

  /**
   * Records that forks were requested down to a sequence number. The next request continues below
   * it, wrapping from 1 to the newest entry.
   */
  void branchesAskedFrom(LogId log, long seq) {
    place(log).branchesBelow = seq > 1 ? seq : 0;
    place(log).allBranches |= seq == 1;
  }

  /** Notes that no branch of a log seems to be missing now. */
  void noBranchMissing(LogId log) {
    place(log).allBranches = true;
  }

  /** Returns whether a log may be requested. */
  boolean isDue(LogId log, long nowMono) {
    return peek(log).nextMono <= nowMono;
  }

  /**
   * Records a request. The log's next part is due after the given pause; repeating the entire log
   * uses an exponential backoff.
   */
  void asked(LogId log, long nowMono, long pauseMillis) {
    Place place = place(log);
    if (place.allGaps && place.allBranches) {
      place.allGaps = false;
      place.allBranches = false;
      place.nextMono = nowMono + (pauseMillis << Math.min(DOUBLINGS_MAX, place.vain));
      place.vain++;
    } else {
      place.nextMono = nowMono + pauseMillis;
    }
  }

  /**
   * Returns the number of complete request passes over a log since one of its entries last arrived.
   */
  int vain(LogId log) {
    return peek(log).vain;
  }

  /**
   * Returns whether each of these logs was requested at least {@code times} times without an
   * answer.
   */
  boolean allVain(Collection<LogId> wanted, int times) {
    return wanted.stream().allMatch(log -> vain(log) >= times);
  }

  /** Resets a log's backoff, because one of its entries arrived or a peer listed more of it. */
  void news(LogId log) {
    Optional.ofNullable(places.get(log)).ifPresent(WantScheduler::reset);
  }

  /** Resets the backoff of all logs: a new peer may have any of them. */
  void newsOfAll() {
    places.values().forEach(WantScheduler::reset);
  }

  private static void reset(Place place) {
    place.vain = 0;
    place.nextMono = -MessageSender.NEVER;
  }

  /**
   * Ends the pause of logs that were requested once: an answer is arriving, and theirs may follow.
   */
  void answerComes() {
    for (Place place : places.values()) {
      place.nextMono = place.vain <= 1 ? -MessageSender.NEVER : place.nextMono;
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

  private Place place(LogId log) {
    return places.computeIfAbsent(log, key -> new Place());
  }

  /** Returns a log's request state without creating it. The result must not be modified. */
  private Place peek(LogId log) {
    return places.getOrDefault(log, UNASKED);
  }
}
