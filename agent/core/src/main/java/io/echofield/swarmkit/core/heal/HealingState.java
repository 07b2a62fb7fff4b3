package io.echofield.swarmkit.core.heal;

import java.util.List;

/**
 * The stored state of a node's remediation rules, so that a restart resets no limit.
 *
 * @param runMillis when the state was written, in running time (see {@link RunningTime}), in
 *     milliseconds
 * @param wallMillis when the state was written, by the wall clock
 * @param actionRuns the recent action runs, oldest first
 */
public record HealingState(
    long runMillis, long wallMillis, List<EpisodeState> episodes, List<ActionRun> actionRuns) {
  public static final HealingState EMPTY = new HealingState(0, 0, List.of(), List.of());

  public HealingState {
    episodes = List.copyOf(episodes);
    actionRuns = List.copyOf(actionRuns);
  }
}
