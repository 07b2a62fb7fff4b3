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
 * <p>Logs take turns in a circle. If only a part of a log fits a request, its next turn continues
 * there. Each request of all of a log after which nothing of it arrives counts as {@link #vain}.
 * One thread; times are monotonic milliseconds.
 */
final class WantScheduler {
  private static final int DOUBLINGS_MAX = 5;

  /** The place of every log that was not requested yet; never changed. */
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

  /** Returns all that is wanted, beginning after the log that had its turn last. */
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

  /** Keeps only these logs. */
  void retain(Collection<LogId> wanted) {
    places.keySet().retainAll(wanted);
  }

  /** Returns the sequence number from which on gaps of a log are requested. */
  long gapsFrom(LogId log) {
    return peek(log).gapsFrom;
  }

  /** Continues with the gaps from this sequence number on. */
  void gapsGoOnFrom(LogId log, long seq) {
    place(log).gapsFrom = seq;
  }

  /** Notes that the last gap was requested; the next request begins with the first one. */
  void allGapsAsked(LogId log) {
    place(log).gapsFrom = 1;
    place(log).allGaps = true;
  }

  /** Returns the sequence number below which branches are requested; empty: from the newest on. */
  Optional<Long> branchesBelow(LogId log) {
    return Optional.of(peek(log).branchesBelow).filter(seq -> seq > 0);
  }

  /**
   * Notes that branches were requested down to a sequence number. The next request continues below
   * it, and after 1 at the top.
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
   * Notes a request. The next part of the log may follow after the pause; all of it is requested
   * again after a pause that doubles each time.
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

  /** Returns how often all of a log was requested since something of it arrived. */
  int vain(LogId log) {
    return peek(log).vain;
  }

  /** Returns whether each of these logs was requested so often without an answer. */
  boolean allVain(Collection<LogId> wanted, int times) {
    return wanted.stream().allMatch(log -> vain(log) >= times);
  }

  /** Resets the pauses of a log: something of it arrived, or a peer showed more of it. */
  void news(LogId log) {
    Optional.ofNullable(places.get(log)).ifPresent(WantScheduler::reset);
  }

  /** Resets the pauses of all logs: a new peer may have any of them. */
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

  /** Returns when the first of these logs may be requested; long ago if one never was. */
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

  /** Returns the place of a log only to read it. */
  private Place peek(LogId log) {
    return places.getOrDefault(log, UNASKED);
  }
}
