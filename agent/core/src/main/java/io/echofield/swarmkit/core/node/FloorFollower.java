package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.FloorChange;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogWalk;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.StoredFloor;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.LinkView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Applies each fully received floor (the ledger's pruning boundary) and removes the entries that it
 * covers, both incrementally (O-4).
 *
 * <p>Only the floor is persisted, so each process scans once for entries that remain to be removed.
 * Not thread-safe.
 */
final class FloorFollower {
  /** Number of entries scanned per removal step, which takes about 10 ms. */
  private static final int STEP_SEQS = 128;

  private final NodeContext node;
  private final LedgerWriter writer;
  private final UndeliveredEntries undeliveredEntries;

  // Persisted state.
  private StoredFloor currentFloor;

  private Optional<LogWalk> removal = Optional.empty();

  FloorFollower(NodeContext node, LedgerWriter writer, StoredFloor restored) {
    this.node = node;
    this.writer = writer;
    this.undeliveredEntries = new UndeliveredEntries(node, writer);
    this.currentFloor = restored;
    beginRemoval();
  }

  /** Whether {@link #step} has work to do. */
  boolean isBusy() {
    return removal.isPresent() || node.ledger.floorChange().isPresent();
  }

  void step() {
    if (removal.isPresent()) {
      removeNext(removal.get());
    } else {
      node.ledger.floorChange().filter(FloorChange::readNextPage).ifPresent(this::raise);
    }
  }

  private void raise(FloorChange change) {
    Ledger ledger = node.ledger;
    List<LogId> ownLogs =
        change.changedLogs().stream().filter(log -> log.author().equals(node.self)).toList();
    List<LogId> diverged =
        ownLogs.stream()
            .filter(log -> !change.newState(ledger.log(log)).sum().equals(ledger.log(log).sum()))
            .toList();
    long confirmed = node.engine.views().stream().mapToLong(LinkView::cursor).max().orElse(0);
    // A peer may have confirmed a fork that the floor's author did not have yet.
    for (LogId log : diverged) {
      confirmed = Math.min(confirmed, change.forkArrival(log) - 1);
    }
    long ownSeq = change.floor().mark(node.ownLog.id()).seq();
    if (diverged.contains(node.ownLog.id()) || node.ownLog.lastSeq() < ownSeq) {
      // Open a new epoch, because the floor would cover this node's next entries in the current
      // log.
      node.incarnations.onLogConflict(ownSeq, node.now);
      writer.openEpoch(Body.EpochStart.Cause.SEEN, Optional.empty());
    }
    ledger.applyFloor(change);
    long delivered = diverged.isEmpty() ? ledger.arrivals() : confirmed;
    for (LogId log : ownLogs) {
      delivered = Math.min(delivered, change.disputedArrival(log) - 1);
    }
    currentFloor = new StoredFloor(change.floor(), ledger.arrivals(), delivered);
    node.out.floor(new Write.PutFloor(currentFloor));
    for (LogId log : change.changedLogs()) {
      node.proofs.onFloorRaised(log);
      node.out.log(new Write.Log(ledger.log(log)));
    }
    node.engine.onPruned(change.changedLogs(), node.now.monoMillis());
    writer.runner().waitingTasks().recheckAll();
    beginRemoval();
  }

  private void beginRemoval() {
    SortedMap<LogId, Long> ends = new TreeMap<>();
    currentFloor.floor().marks().forEach((log, mark) -> ends.put(log, mark.seq()));
    removal =
        Optional.of(new LogWalk(node.ledger.reader(), ends, STEP_SEQS))
            .filter(walk -> !walk.isFinished());
  }

  private void removeNext(LogWalk walk) {
    SortedSet<TaskKey> tasks = new TreeSet<>();
    List<Long> removed = new ArrayList<>();
    for (StoredEntry stored : walk.next()) {
      if (currentFloor.floor().forgets(stored.entry()) && stored.entry().key().isPresent()) {
        tasks.add(stored.entry().key().get());
      } else if (currentFloor.floor().forgets(stored.entry())) {
        node.ledger.remove(stored);
        removed.add(stored.arrival());
      }
    }
    tasks.forEach(task -> remove(task, removed));
    if (!removed.isEmpty()) {
      node.out.remove(new Write.Remove(removed));
      node.out.digest(new Write.Digest(node.ledger.live()));
    }
    if (walk.isFinished()) {
      removal = Optional.empty();
      node.engine.onPruned(List.of(), node.now.monoMillis());
    }
  }

  /**
   * Removes a task's pruned entries in one commit, because a leftover create entry would make the
   * task look open.
   */
  private void remove(TaskKey key, List<Long> removed) {
    List<StoredEntry> history = node.ledger.reader().history(key, 0, Integer.MAX_VALUE);
    history.stream()
        .filter(stored -> currentFloor.floor().forgets(stored.entry()))
        .forEach(stored -> removed.add(stored.arrival()));
    Runnable rescue = undeliveredEntries.rescue(history, currentFloor);
    node.out.live(new Write.Live(key, node.ledger.remove(key, history)));
    rescue.run();
    writer.runner().onTaskChanged(key);
  }
}
