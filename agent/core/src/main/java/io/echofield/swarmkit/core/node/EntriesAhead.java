package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.time.HybridClock;
import java.util.List;
import java.util.Map;

/** Finds the peers whose entries show that their clock is far ahead (H-2). Not thread-safe. */
public final class EntriesAhead {
  /** Maximum number of tracked authors. The oldest is evicted. */
  private static final int AUTHORS_MAX = 1_024;

  /**
   * Summary of an author's entries whose timestamps are in the future.
   *
   * @param last the most recently received such entry
   * @param arrivedWallMillis when that entry was received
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

  /** Records whether a new entry from another process has a timestamp in the future. */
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

  /**
   * Clears all records after this node's clock was set, since they were measured against a wrong
   * clock.
   */
  void clockSet() {
    found.clear();
  }

  /**
   * Returns the future entries of each peer, except peers that were removed or have since reported
   * the correct time.
   */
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
