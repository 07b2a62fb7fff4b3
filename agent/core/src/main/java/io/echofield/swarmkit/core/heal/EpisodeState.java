package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.id.TaskKey;
import java.util.Locale;
import java.util.Optional;

/**
 * The stored state of a rule's episode. Times are running time.
 *
 * @param rule its name
 * @param text the whole rule; the state is void if the configured rule differs
 * @param task the one task of this episode; in phase CALM that of the last one, if it was cured
 * @param step index of the action that runs now or next
 * @param failures actions in a row that did not help
 * @param flaps episodes in a row that ended without a repair
 * @param notBefore earliest start of the next action or episode
 * @param acted when the newest action started, or ended if it has
 * @param ended when the newest episode ended
 * @param boot identifies the machine's start before the newest action
 */
public record EpisodeState(
    String rule,
    String text,
    Phase phase,
    Optional<TaskKey> task,
    int step,
    int failures,
    int flaps,
    long notBefore,
    long acted,
    long ended,
    long boot) {
  /** How far an episode has got. */
  public enum Phase {
    /** There is no trouble, or not for long enough. */
    CALM,
    /** The rule fired, and its next action runs as soon as nothing holds it back. */
    OPEN,
    /** An action runs. */
    ACTS,
    /** An action ended, and its effect is awaited. */
    VERIFIES,
    /**
     * All actions are done or the task was settled; nothing more happens until the trouble ends.
     */
    FINISHED;

    /** Returns the name in JSON, where the last one was released as "told". */
    public String word() {
      return this == FINISHED ? "told" : name().toLowerCase(Locale.ROOT);
    }
  }

  static EpisodeState calm(Rule rule) {
    return new EpisodeState(
        rule.name(), rule.text(), Phase.CALM, Optional.empty(), 0, 0, 0, 0, 0, 0, 0);
  }

  EpisodeState in(Phase next) {
    return new EpisodeState(
        rule, text, next, task, step, failures, flaps, notBefore, acted, ended, boot);
  }

  EpisodeState begun(TaskKey key) {
    return new EpisodeState(
        rule, text, Phase.OPEN, Optional.of(key), 0, 0, flaps, 0, acted, ended, boot);
  }

  EpisodeState acts(long run, long ofBoot) {
    return new EpisodeState(
        rule, text, Phase.ACTS, task, step, failures, flaps, notBefore, run, ended, ofBoot);
  }

  EpisodeState verifies(long run) {
    return new EpisodeState(
        rule, text, Phase.VERIFIES, task, step, failures, flaps, notBefore, run, ended, boot);
  }

  /** Moves to an action that must not start before this time. */
  EpisodeState next(int nextStep, int failed, long notBeforeRun) {
    return new EpisodeState(
        rule, text, Phase.OPEN, task, nextStep, failed, flaps, notBeforeRun, acted, ended, boot);
  }

  /** Ends the episode, but remembers the step in case the trouble returns soon. */
  EpisodeState cured(long run) {
    return new EpisodeState(rule, text, Phase.CALM, task, step, failures, 0, 0, acted, run, boot);
  }

  /** Continues where the last episode ended, because the trouble returned. */
  EpisodeState relapsed(TaskKey key) {
    return new EpisodeState(
        rule, text, Phase.OPEN, Optional.of(key), step, failures, 0, 0, acted, ended, boot);
  }

  /** Ends the episode; the next one may begin at {@code notBeforeRun}. */
  EpisodeState over(int flapped, long notBeforeRun, long run) {
    return new EpisodeState(
        rule, text, Phase.CALM, Optional.empty(), 0, 0, flapped, notBeforeRun, acted, run, boot);
  }
}
