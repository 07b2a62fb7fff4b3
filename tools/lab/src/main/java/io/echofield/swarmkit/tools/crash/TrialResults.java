package io.echofield.swarmkit.tools.crash;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The results of an experiment. Thread-safe. */
final class TrialResults {
  /** Number of failures after which an experiment stops; more would add no information. */
  static final int FAILURES_MAX = 3;

  @GuardedBy("this")
  private final Map<String, Long> counts = new LinkedHashMap<>();

  @GuardedBy("this")
  private final List<Failure> failures = new ArrayList<>();

  @GuardedBy("this")
  private long opens;

  @GuardedBy("this")
  private long openMicrosSum;

  @GuardedBy("this")
  private long openMicrosMax;

  /**
   * A violated invariant.
   *
   * @param seed the seed of the trial
   * @param replay the command line that repeats it
   * @param keptFolder the saved copy of the trial's folder, if any
   */
  record Failure(long seed, String description, String replay, Optional<Path> keptFolder) {}

  synchronized void count(String description) {
    count(description, 1);
  }

  synchronized void count(String description, long amount) {
    counts.merge(description, amount, Long::sum);
  }

  /** Records the duration and the findings of one store open. */
  synchronized void recordOpen(Inspection inspection) {
    opens++;
    openMicrosSum += inspection.openMicros();
    openMicrosMax = Math.max(openMicrosMax, inspection.openMicros());
    if (inspection.hasTruncatedBatch()) {
      count("unfinished batch cut");
    }
  }

  synchronized void fail(Failure failure) {
    failures.add(failure);
  }

  synchronized boolean hasReachedFailureLimit() {
    return failures.size() >= FAILURES_MAX;
  }

  synchronized List<Failure> failures() {
    return List.copyOf(failures);
  }

  /** Returns the counters, in the order in which they were first incremented. */
  synchronized Map<String, Long> counts() {
    return new LinkedHashMap<>(counts);
  }

  synchronized long opens() {
    return opens;
  }

  synchronized long openMicrosMax() {
    return openMicrosMax;
  }

  synchronized long openMicrosMean() {
    return opens == 0 ? 0 : openMicrosSum / opens;
  }
}
