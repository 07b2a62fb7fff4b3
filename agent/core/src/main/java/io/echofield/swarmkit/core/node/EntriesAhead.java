package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.time.HybridClock;
import java.util.List;
import java.util.Map;

/** Finds the peers whose entries show that their clock is far ahead (H-2). One thread. */
public final class EntriesAhead {
  /** Most authors that are remembered; the one noticed first is dropped. */
  private static final int AUTHORS_MAX = 1_024;

  /**
   * An author's entries from the future.
   *
   * @param last the latest of them to arrive
   * @param arrivedWallMillis when it did
   */
  public record Found(long count, Entry last, long arrivedWallMillis) {
    public long aheadMillis() {
      return last.hlc().wallMillis() - arrivedWallMillis;
    }
  }

  private final NodeContext node;
  private final Map<Author, Found> found = BoundedMap.fifo(AUTHORS_MAX);

  EntriesAhead(NodeContext node) {
    this.node = node;
  }

  /** Takes a new entry of another process. */
  void witnessed(Entry entry, HybridClock.Admission admission) {
    Found before = found.get(entry.author());
    if (admission == HybridClock.Admission.SUSPECT) {
      found.put(
          entry.author(),
          new Found(before == null ? 1 : before.count() + 1, entry, node.now.wallMillis()));
    } else if (before != null
        && (!entry.log().equals(before.last().log()) || entry.seq() > before.last().seq())) {
      found.remove(entry.author());
    }
  }

  /** Forgets all, because it was this node's clock that was wrong. */
  void clockSet() {
    found.clear();
  }

  /** Leaves out the authors that were removed, or have reported the right time since. */
  List<Found> current() {
    return found.values().stream()
        .filter(one -> !one.last().author().equals(node.self))
        .filter(one -> node.ledger.mayWrite(one.last().author()) && !isCorrected(one))
        .toList();
  }

  private boolean isCorrected(Found one) {
    return node.board
        .peer(one.last().author())
        .filter(peer -> peer.heardWallMillis() > one.arrivedWallMillis())
        .flatMap(
            peer ->
                peer.report()
                    .filter(
                        report ->
                            report.time().wallMillis()
                                <= peer.heardWallMillis() + HybridClock.AHEAD_MAX_MILLIS))
        .isPresent();
  }
}
