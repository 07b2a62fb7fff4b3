package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.TaskKey;
import java.util.List;
import java.util.stream.Stream;

/** Reads the entries of one task in the order of their arrival. */
public interface HistoryReader {
  /** Number of entries that {@link #streamHistory} reads per page. */
  int HISTORY_PAGE_ENTRIES = 512;

  /** Returns all entries of a task in the order of arrival, after {@code afterArrival}. */
  List<StoredEntry> history(TaskKey key, long afterArrival, int max);

  /** Returns all entries of a task that arrived after {@code afterArrival}, read page by page. */
  default Stream<StoredEntry> streamHistory(TaskKey key, long afterArrival) {
    return Stream.iterate(
            history(key, afterArrival, HISTORY_PAGE_ENTRIES),
            page -> !page.isEmpty(),
            page -> history(key, page.getLast().arrival(), HISTORY_PAGE_ENTRIES))
        .flatMap(List::stream);
  }
}
