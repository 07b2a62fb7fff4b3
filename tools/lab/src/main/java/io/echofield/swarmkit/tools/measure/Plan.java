package io.echofield.swarmkit.tools.measure;

import java.util.List;
import java.util.Map;

/**
 * The trials of each round, in this order, and the targets.
 *
 * @param warmUps unrecorded rounds, in which compilers and caches reach the state of a long run
 * @param versions the versions of baselines and helper programs by name, shown in the results
 * @param missing baselines that cannot run here, by name, with the reason and the next step; trials
 *     and targets must not name them
 * @param helpers closed after the last round
 */
public record Plan(
    int warmUps,
    List<Trial> trials,
    List<BenchTarget> targets,
    Map<String, String> versions,
    Map<String, String> missing,
    List<AutoCloseable> helpers) {
  public Plan {
    trials = List.copyOf(trials);
    targets = List.copyOf(targets);
    helpers = List.copyOf(helpers);
  }

  /** A plan with all baselines and no helpers. */
  public Plan(
      int warmUps, List<Trial> trials, List<BenchTarget> targets, Map<String, String> versions) {
    this(warmUps, trials, targets, versions, Map.of(), List.of());
  }
}
