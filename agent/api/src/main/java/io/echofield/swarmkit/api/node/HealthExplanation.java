package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.ReasonParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The answer of {@code why.health}.
 *
 * @param faults the checks that failed
 * @param week a sentence about the repairs of the last week
 */
public record HealthExplanation(
    String node, String state, List<Trouble> troubles, List<String> faults, String week) {
  /**
   * A reading that is unhealthy, or on which a rule is about to act.
   *
   * @param rules the rules that watch the reading; absent for a reading about the repairs
   *     themselves
   * @param elsewhere the repairs that helped on other nodes
   */
  public record Trouble(
      ReadingRow reading,
      Optional<List<Watcher>> rules,
      Optional<List<String>> elsewhere,
      Optional<String> since) {}

  /** A rule that watches a reading, with its current state and earlier repair attempts. */
  public record Watcher(
      String rule,
      String phase,
      Optional<String> task,
      String text,
      ReasonParts reason,
      List<String> tried,
      Optional<String> often,
      String next) {}

  /**
   * Returns a copy with the times at which readings became unhealthy. {@code times} is keyed by
   * reading name.
   */
  public HealthExplanation since(Map<String, String> times) {
    List<Trouble> dated = new ArrayList<>();
    for (Trouble one : troubles) {
      Optional<String> since = Optional.ofNullable(times.get(one.reading.name()));
      dated.add(new Trouble(one.reading, one.rules, one.elsewhere, since));
    }
    return new HealthExplanation(node, state, dated, faults, week);
  }
}
