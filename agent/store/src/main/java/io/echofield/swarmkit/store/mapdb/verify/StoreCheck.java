package io.echofield.swarmkit.store.mapdb.verify;

import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.store.Progress;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Checks a store for consistency: checksums, entries and their IDs, indexes, logs and their hash
 * chains, live lists, digests. Changes nothing.
 */
public final class StoreCheck {
  /** Maximum number of errors listed in a report. Further ones are only counted. */
  public static final int FAULTS_MAX = 1_000;

  private StoreCheck() {}

  /**
   * The result of a check.
   *
   * @param faults the first {@value StoreCheck#FAULTS_MAX} faults
   * @param faultCount the number of all faults
   * @param missing entries that must exist, because later ones of their logs are stored; not a
   *     fault: peers or a snapshot may supply them
   * @param compared whether the content was checked; false if damaged files prevented that
   */
  public record Report(
      long entries,
      long tasks,
      long logs,
      int runs,
      long batches,
      long missing,
      List<StoreFault> faults,
      long faultCount,
      boolean compared) {
    public boolean isClean() {
      return faultCount == 0;
    }
  }

  /** Collects faults, up to a limit. */
  static final class Faults {
    private final List<StoreFault> listedFaults = new ArrayList<>();
    private long count;

    void add(String location, String description) {
      count++;
      if (listedFaults.size() < FAULTS_MAX) {
        listedFaults.add(new StoreFault(location, description));
      }
    }

    /** Runs a step; if damage stops it, records one more fault. */
    void guard(String location, Runnable step) {
      try {
        step.run();
      } catch (UncheckedIOException e) {
        add(location, e.getCause().getMessage());
      }
    }
  }

  /** Checks everything; takes about 20 s for a million entries. */
  public static Report check(StoreView view, SwarmHash hash, Verifier verifier, Progress progress) {
    Faults faults = new Faults();
    view.faults().forEach(fault -> faults.add(fault.place(), fault.what()));
    boolean compare = view.faults().isEmpty();
    EntriesCheck entries = new EntriesCheck(view, faults, progress);
    LogsCheck logs = new LogsCheck(view, hash, verifier, faults, progress);
    LiveCheck live = new LiveCheck(view, faults, progress);
    if (compare) {
      faults.guard(
          "the state of the node",
          () -> {
            Restored state = view.restored();
            faults.guard("the entries", () -> entries.check(state.arrivals()));
            faults.guard(
                "the logs", () -> logs.check(state.logs(), state.floor().floor(), entries.count()));
            faults.guard("the live lists", () -> live.check(state.live(), entries.count()));
          });
    }
    return new Report(
        entries.count(),
        live.taskCount(),
        logs.count(),
        view.runs(),
        view.lastBatch(),
        logs.missingCount(),
        Collections.unmodifiableList(faults.listedFaults),
        faults.count,
        compare);
  }
}
