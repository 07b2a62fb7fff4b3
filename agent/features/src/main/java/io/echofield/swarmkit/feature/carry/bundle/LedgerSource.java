package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import java.io.IOException;
import java.util.List;

/** A ledger whose entries are written to files. */
public interface LedgerSource {
  /** Maximum number of entries read in one step. */
  int PAGE_ENTRIES = 512;

  /** Returns the state of each log, in any order. */
  List<LogState> logs() throws IOException;

  /** Returns how many of the entries counted in the logs have been deleted by retention. */
  default long forgottenEntries() throws IOException {
    return 0;
  }

  /**
   * Returns the next entries in the order of arrival, at most {@value #PAGE_ENTRIES}; none after
   * the last.
   */
  List<StoredEntry> entriesAfter(long arrival) throws IOException;
}
