package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.FloorNotes;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.LogWalk;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.core.node.Cancelling;
import io.echofield.swarmkit.core.node.ScheduleNote;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Computes a retention floor in steps (O-9): first which tasks to delete, then the mark of each
 * log. Each step returns the entries that must be archived. Confined to the driver thread.
 */
final class FloorDraft {
  private static final int STEP_TASKS = 64;
  private static final int STEP_SEQS = 512;

  /** Builds a log's floor mark while the log is read. */
  private static final class Growing {
    final long end;
    final SortedMap<EntryId, Long> kept;

    /** The chain hash at the end of the mark. Known in advance only for a forked log. */
    final Optional<Bytes> endChain;

    long seq;
    long count;
    Bytes chain;
    IdSum sum;
    HybridTime time;

    Growing(Floor.Mark from, long end, Optional<Bytes> endChain) {
      this.end = end;
      this.endChain = endChain;
      this.kept = new TreeMap<>(from.kept());
      this.seq = from.seq();
      this.count = from.count();
      this.chain = from.chain();
      this.sum = from.sum();
      this.time = from.time();
    }

    void add(Entry entry, SwarmHash hash) {
      if (entry.seq() != seq + 1 && (endChain.isEmpty() || entry.seq() != seq)) {
        throw new LedgerChanged();
      }
      seq = entry.seq();
      count++;
      chain = hash.chain(chain, entry.id());
      sum = sum.plus(entry.id());
      time = entry.hlc().compareTo(time) > 0 ? entry.hlc() : time;
    }

    Floor.Mark mark() {
      return new Floor.Mark(seq, endChain.orElse(chain), count, sum, time, kept);
    }
  }

  // Set at construction.
  private final Floor from;
  private final long lastArrival;
  private final Set<TaskKey> needed;
  private final Set<TaskKey> forgotten;
  private final SortedMap<LogId, Growing> marks = new TreeMap<>();

  private final Set<TaskKey> old;
  private final Iterator<TaskKey> undecided;
  private final Set<TaskKey> going = new HashSet<>();
  private final LogWalk walk;
  private long goingTasks;
  private int keptEntries;

  /**
   * Begins a floor.
   *
   * @param needed the finished tasks that must be kept
   * @param forgotten tasks whose creation entry an earlier floor deleted, so that their late
   *     entries may be deleted too
   */
  FloorDraft(SwarmNode node, FloorSurvey survey, Set<TaskKey> needed, Set<TaskKey> forgotten) {
    Ledger ledger = node.ledger();
    this.from = ledger.floor();
    this.lastArrival = ledger.arrivals();
    this.needed = new HashSet<>(needed);
    this.forgotten = forgotten;
    this.old = survey.keys.keySet();
    this.undecided = old.iterator();
    from.marks()
        .forEach((log, mark) -> marks.put(log, new Growing(mark, mark.seq(), Optional.empty())));
    survey.ends.forEach((log, end) -> raise(node, ledger.log(log), end));
    SortedMap<LogId, Long> ends = new TreeMap<>();
    marks.forEach((log, mark) -> ends.put(log, mark.end));
    this.walk = new LogWalk(ledger.reader(), ends, STEP_SEQS);
  }

  /**
   * Raises a log's mark towards {@code wanted}. A mark covers only verified entries with no gap
   * before them.
   */
  private void raise(SwarmNode node, LogState log, long wanted) {
    Floor.Mark before = from.mark(log.log());
    long end = log.held().contiguousEndAfter(before.seq(), Math.min(wanted, log.verifiedSeq()));
    if (end > before.seq()) {
      Optional<Bytes> chain =
          log.isForked() ? node.verifiedChain(log.log(), end) : Optional.empty();
      if (chain.isPresent() || !log.isForked()) {
        marks.put(log.log(), new Growing(before, end, chain));
      }
    }
  }

  boolean isOver() {
    return walk.isFinished() || listsTooMany();
  }

  boolean listsTooMany() {
    return keptEntries > Floor.KEPT_MAX;
  }

  long goingTasks() {
    return goingTasks;
  }

  /** Whether a task is in the ledger and this floor would keep it. */
  boolean keeps(SwarmNode node, TaskKey key) {
    List<StoredEntry> history = node.ledger().reader().history(key, 0, Integer.MAX_VALUE);
    boolean isFree =
        old.contains(key) && !needed.contains(key) && history.stream().allMatch(this::isCovered);
    return node.ledger().taskOf(history).filter(task -> !isFree || !isOver(node, task)).isPresent();
  }

  /** Marks additional tasks to be kept. Call before the first step. */
  void keep(List<TaskKey> tasks) {
    needed.addAll(tasks);
  }

  /** Takes the next step; returns entries for the archive. */
  List<Entry> next(SwarmNode node) {
    List<StoredEntry> gone = new ArrayList<>();
    if (undecided.hasNext()) {
      for (int i = 0; i < STEP_TASKS && undecided.hasNext(); i++) {
        decide(node, undecided.next(), gone);
      }
    } else {
      walk.next().forEach(stored -> cover(node, stored, gone));
    }
    // Omit unverified entries, because readers of the archive do not check signatures.
    return gone.stream()
        .filter(
            stored ->
                !stored.entry().body().requiresSignature()
                    || node.ledger().hasValidSignature(stored))
        .map(StoredEntry::entry)
        .toList();
  }

  private void decide(SwarmNode node, TaskKey key, List<StoredEntry> gone) {
    if (needed.contains(key)) {
      return;
    }
    List<StoredEntry> history = node.ledger().reader().history(key, 0, Integer.MAX_VALUE);
    Optional<TaskView> task = node.ledger().taskOf(history);
    // Keep a task's final entry if it arrived before the creation entry, or the task would run
    // again.
    boolean over = task.map(one -> isOver(node, one)).orElseGet(() -> forgotten.contains(key));
    if (over && history.stream().allMatch(this::isCovered)) {
      going.add(key);
      goingTasks += task.isPresent() ? 1 : 0;
      gone.addAll(history);
    }
  }

  private static boolean isOver(SwarmNode node, TaskView task) {
    return !task.accepted()
        || (task.isSettled()
            && !Cancelling.isInProgress(task, node.roster(), node.now().wallMillis())
            && !(task.status() == TaskStatus.FAILED && ScheduleNote.isFailing(node, task)));
  }

  private boolean isCovered(StoredEntry stored) {
    Growing mark = marks.get(stored.entry().log());
    return mark != null && stored.entry().seq() <= mark.end && stored.arrival() <= lastArrival;
  }

  private void cover(SwarmNode node, StoredEntry stored, List<StoredEntry> gone) {
    Entry entry = stored.entry();
    Growing mark = marks.get(entry.log());
    if (entry.seq() > from.mark(entry.log()).seq()) {
      mark.add(entry, node.hash());
    }
    boolean ofTask = isCovered(stored) && entry.key().filter(going::contains).isPresent();
    // Drop a removed author's rejected entries: below a floor, nodes can no longer tell which side
    // of a fork is accepted.
    boolean refused =
        node.roster().revoked().containsKey(entry.author()) && !node.ledger().isAccepted(entry);
    if (refused && !ofTask) {
      gone.add(stored);
    }
    // The notes of earlier floors are dropped too, because this floor supersedes them.
    if (ofTask || refused || (FloorNotes.isFloorNote(entry) && isCovered(stored))) {
      mark.kept.remove(entry.id());
    } else {
      mark.kept.put(entry.id(), entry.seq());
      keptEntries++;
    }
  }

  Floor floor(long number) {
    SortedMap<LogId, Floor.Mark> all = new TreeMap<>();
    marks.forEach((log, mark) -> all.put(log, mark.mark()));
    return new Floor(number, all);
  }
}
