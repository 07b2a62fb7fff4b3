package io.echofield.swarmkit.tools.sim;

import java.util.ArrayList;
import java.util.List;

/**
 * Shortens a failing scenario: leaves out parts of it, large ones first, as long as it violates the
 * same invariant. Source: Zeller and Hildebrandt 2002, "Simplifying and Isolating Failure-Inducing
 * Input".
 */
final class Shrinker {
  private final SimRun runner;
  private int runsLeft;

  /**
   * Creates a shrinker.
   *
   * @param runsMax limit of runs; then it returns the shortest scenario so far
   */
  Shrinker(SimRun runner, int runsMax) {
    this.runner = runner;
    this.runsLeft = runsMax;
  }

  /** Returns the shortest scenario found that violates this invariant. */
  Scenario shrink(Scenario failing, String invariant) {
    Scenario shortest = failing;
    int chunkSize = Math.max(1, failing.events().size() / 2);
    while (chunkSize > 0 && runsLeft > 0) {
      Scenario shorter = round(shortest, invariant, chunkSize);
      boolean progress = shorter.events().size() < shortest.events().size();
      shortest = shorter;
      chunkSize = progress && chunkSize == 1 ? 1 : chunkSize / 2;
    }
    return shortest;
  }

  private Scenario round(Scenario failing, String invariant, int chunkSize) {
    Scenario shortest = failing;
    int from = 0;
    while (from < shortest.events().size() && runsLeft > 0) {
      List<Statement> fewer = new ArrayList<>(shortest.events());
      fewer.subList(from, Math.min(from + chunkSize, fewer.size())).clear();
      Scenario candidate = shortest.withEvents(fewer);
      if (fails(candidate, invariant)) {
        shortest = candidate;
      } else {
        from += chunkSize;
      }
    }
    return shortest;
  }

  private boolean fails(Scenario scenario, String invariant) {
    runsLeft--;
    try {
      return runner.run(scenario).violations().stream()
          .anyMatch(violation -> violation.invariant().equals(invariant));
    } catch (ScenarioException invalidCandidate) {
      return false;
    }
  }
}
