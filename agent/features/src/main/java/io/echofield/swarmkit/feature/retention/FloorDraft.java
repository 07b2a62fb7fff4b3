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
  private static final int TASKS_PER_STEP = 64;
  private static final int SEQS_PER_STEP = 512;

  /** Builds a log's floor mark while the log is read. */
  private static final class MarkBuilder {
    final long end;
    final SortedMap<EntryId, Long> kept;

    /** The chain hash at the end of the mark. Known in advance only for a forked log. */
    final Optional<Bytes> endChain;

    long seq;
    long count;
    Bytes chain;
    IdSum sum;
    HybridTime time;

    MarkBuilder(Floor.Mark previous, long end, Optional<Bytes> endChain) {
      this.end = end;
      this.endChain = endChain;
      this.kept = new TreeMap<>(previous.kept());
      this.seq = previous.seq();
      this.count = previous.count();
      this.chain = previous.chain();
      this.sum = previous.sum();
      this.time = previous.time();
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
  private final Floor previous;
  private final long lastArrival;
  private final Set<TaskKey> tasksToKeep;
  private final Set<TaskKey> forgotten;
  private final SortedMap<LogId, MarkBuilder> marks = new TreeMap<>();

  private final Set<TaskKey> candidates;
  private final Iterator<TaskKey> undecided;
  private final Set<TaskKey> tasksToDelete = new HashSet<>();
  private final LogWalk walk;
  private long deletedTaskCount;
  private int keptEntries;

  /**
   * Starts computing a retention floor.
   *
   * @param tasksToKeep the finished tasks that must be kept
   * @param forgotten tasks whose creation entry an earlier floor deleted, so that their late
   *     entries may be deleted too
   */
  FloorDraft(SwarmNode node, FloorSurvey survey, Set<TaskKey> tasksToKeep, Set<TaskKey> forgotten) {
    Ledger ledger = node.ledger();
    this.previous = ledger.floor();
    this.lastArrival = ledger.arrivals();
    this.tasksToKeep = new HashSet<>(tasksToKeep);
    this.forgotten = forgotten;
    this.candidates = survey.hasCreateByTask.keySet();
    this.undecided = candidates.iterator();
    previous
        .marks()
        .forEach(
            (log, mark) -> marks.put(log, new MarkBuilder(mark, mark.seq(), Optional.empty())));
    survey.lastSeqByLog.forEach((log, end) -> raiseMark(node, ledger.log(log), end));
    SortedMap<LogId, Long> ends = new TreeMap<>();
    marks.forEach((log, mark) -> ends.put(log, mark.end));
    this.walk = new LogWalk(ledger.reader(), ends, SEQS_PER_STEP);
  }

  /**
   * Raises a log's mark towards {@code wanted}. A mark covers only verified entries with no gap
   * before them.
   */
  private void raiseMark(SwarmNode node, LogState log, long wanted) {
    Floor.Mark before = previous.mark(log.log());
    long end = log.held().contiguousEndAfter(before.seq(), Math.min(wanted, log.verifiedSeq()));
    if (end > before.seq()) {
      Optional<Bytes> chain =
          log.isForked() ? node.verifiedChain(log.log(), end) : Optional.empty();
      if (chain.isPresent() || !log.isForked()) {
        marks.put(log.log(), new MarkBuilder(before, end, chain));
      }
    }
  }

  boolean isFinished() {
    return walk.isFinished() || exceedsKeptLimit();
  }

  boolean exceedsKeptLimit() {
    return keptEntries > Floor.KEPT_MAX;
  }

  long deletedTaskCount() {
    return deletedTaskCount;
  }

  /** Whether a task is in the ledger and this floor would keep it. */
  boolean wouldKeep(SwarmNode node, TaskKey key) {
    List<StoredEntry> history = node.ledger().reader().history(key, 0, Integer.MAX_VALUE);
    boolean isFree =
        candidates.contains(key)
            && !tasksToKeep.contains(key)
            && history.stream().allMatch(this::isCovered);
    return node.ledger()
        .taskOf(history)
        .filter(task -> !isFree || !isFinished(node, task))
        .isPresent();
  }

  /** Marks additional tasks to be kept. Call before the first step. */
  void keep(List<TaskKey> tasks) {
    tasksToKeep.addAll(tasks);
  }

  /** Takes the next step; returns entries for the archive. */
  List<Entry> next(SwarmNode node) {
    List<StoredEntry> toArchive = new ArrayList<>();
    if (undecided.hasNext()) {
      for (int i = 0; i < TASKS_PER_STEP && undecided.hasNext(); i++) {
        classifyTask(node, undecided.next(), toArchive);
      }
    } else {
      walk.next().forEach(stored -> addToMark(node, stored, toArchive));
    }
    // Omit unverified entries, because readers of the archive do not check signatures.
    return toArchive.stream()
        .filter(stored ->
            !stored.entry().body().requiresSignature() || node.ledger().hasValidSignature(stored))
        .map(StoredEntry::entry)
        .toList();
  }

  private void classifyTask(SwarmNode node, TaskKey key, List<StoredEntry> toArchive) {
    if (tasksToKeep.contains(key)) {
      return;
    }
    List<StoredEntry> history = node.ledger().reader().history(key, 0, Integer.MAX_VALUE);
    Optional<TaskView> task = node.ledger().taskOf(history);
    // Keep a task's final entry if it arrived before the creation entry, or the task would run
    // again.
    boolean over = task.map(one -> isFinished(node, one)).orElseGet(() -> forgotten.contains(key));
    if (over && history.stream().allMatch(this::isCovered)) {
      tasksToDelete.add(key);
      deletedTaskCount += task.isPresent() ? 1 : 0;
      toArchive.addAll(history);
    }
  }

  private static boolean isFinished(SwarmNode node, TaskView task) {
    return !task.accepted()
        || (task.isSettled()
            && !Cancelling.isInProgress(task, node.roster(), node.now().wallMillis())
            && !(task.status() == TaskStatus.FAILED && ScheduleNote.isFailing(node, task)));
  }

  private boolean isCovered(StoredEntry stored) {
    MarkBuilder mark = marks.get(stored.entry().log());
    return mark != null && stored.entry().seq() <= mark.end && stored.arrival() <= lastArrival;
  }

  private void addToMark(SwarmNode node, StoredEntry stored, List<StoredEntry> toArchive) {
    Entry entry = stored.entry();
    MarkBuilder mark = marks.get(entry.log());
    if (entry.seq() > previous.mark(entry.log()).seq()) {
      mark.add(entry, node.hash());
    }
    boolean ofTask = isCovered(stored) && entry.key().filter(tasksToDelete::contains).isPresent();
    // Drop a removed author's rejected entries: below a floor, nodes can no longer tell which side
    // of a fork is accepted.
    boolean refused =
        node.roster().revoked().containsKey(entry.author()) && !node.ledger().isAccepted(entry);
    if (refused && !ofTask) {
      toArchive.add(stored);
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
