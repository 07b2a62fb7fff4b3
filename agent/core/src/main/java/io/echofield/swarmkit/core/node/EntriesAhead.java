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
  public record FutureEntries(long count, Entry last, long arrivedWallMillis) {
    public long aheadMillis() {
      return last.hlc().wallMillis() - arrivedWallMillis;
    }
  }

  private final NodeContext node;
  private final Map<Author, FutureEntries> entriesByAuthor = BoundedMap.fifo(AUTHORS_MAX);

  EntriesAhead(NodeContext node) {
    this.node = node;
  }

  /** Records whether a new entry from another process has a timestamp in the future. */
  void onEntry(Entry entry, HybridClock.Admission admission) {
    FutureEntries previous = entriesByAuthor.get(entry.author());
    if (admission == HybridClock.Admission.SUSPECT) {
      entriesByAuthor.put(
          entry.author(),
          new FutureEntries(
              previous == null ? 1 : previous.count() + 1, entry, node.now.wallMillis()));
    } else if (previous != null
        && (!entry.log().equals(previous.last().log()) || entry.seq() > previous.last().seq())) {
      entriesByAuthor.remove(entry.author());
    }
  }

  /**
   * Clears all records after this node's clock was set, since they were measured against a wrong
   * clock.
   */
  void onClockStep() {
    entriesByAuthor.clear();
  }

  /**
   * Returns the future entries of each peer, except peers that were removed or have since reported
   * the correct time.
   */
  List<FutureEntries> current() {
    return entriesByAuthor.values().stream()
        .filter(entries -> !entries.last().author().equals(node.self))
        .filter(entries -> node.ledger.mayWrite(entries.last().author()) && !isCorrected(entries))
        .toList();
  }

  private boolean isCorrected(FutureEntries entries) {
    return node.board
        .peer(entries.last().author())
        .filter(peer -> peer.lastSeenWallMillis() > entries.arrivedWallMillis())
        .flatMap(peer ->
            peer.report()
                .filter(report ->
                    report.time().wallMillis()
                        <= peer.lastSeenWallMillis() + HybridClock.AHEAD_MAX_MILLIS))
        .isPresent();
  }
}
