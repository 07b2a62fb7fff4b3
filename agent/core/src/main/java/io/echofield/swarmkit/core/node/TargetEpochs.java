package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Determines a node's current log epoch from the ledger: the epoch that no other epoch lists as a
 * predecessor. Has no side effects.
 */
final class TargetEpochs {
  private TargetEpochs() {}

  /**
   * Returns an author's current epoch, choosing the newest if there are several candidates; 0 if
   * none is known.
   */
  static int newest(Ledger ledger, Author author) {
    List<LogId> logs = LogState.of(author, ledger.logs()).stream().map(LogState::log).toList();
    SortedSet<Integer> earlier = new TreeSet<>();
    for (LogId log : logs) {
      if (firstEntry(ledger, log).map(Entry::body).orElse(null) instanceof Body.EpochStart start) {
        start.earlier().forEach(one -> earlier.add(one.epoch()));
      }
    }
    int newest = 0;
    HybridTime newestStart = HybridTime.ZERO;
    for (LogId log : logs) {
      HybridTime time = firstEntry(ledger, log).map(Entry::hlc).orElse(HybridTime.ZERO);
      if (!earlier.contains(log.epoch()) && (newest == 0 || time.compareTo(newestStart) > 0)) {
        newest = log.epoch();
        newestStart = time;
      }
    }
    return newest;
  }

  private static Optional<Entry> firstEntry(Ledger ledger, LogId log) {
    return ledger.reader().log(log, 1, 1, 1).stream().findFirst().map(stored -> stored.entry());
  }
}
