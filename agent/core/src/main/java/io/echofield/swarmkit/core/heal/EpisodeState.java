package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.id.TaskKey;
import java.util.Locale;
import java.util.Optional;

/**
 * The stored state of a rule's episode. Times are running time.
 *
 * @param rule the rule's name
 * @param text the rule's full text; the state is discarded if the configured rule differs
 * @param task this episode's task; in phase CALM, the previous episode's task if its repair
 *     succeeded
 * @param step index of the action that runs now or next
 * @param failures number of consecutive actions that did not fix the problem
 * @param flaps number of consecutive episodes that ended without a repair
 * @param notBefore earliest start of the next action or episode
 * @param lastActionMillis when the latest action ended, or when it started if it is still running
 * @param lastEndMillis when the newest episode ended
 * @param bootId the machine's boot ID when the latest action started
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
    long lastActionMillis,
    long lastEndMillis,
    long bootId) {
  /** The phase of a remediation episode. */
  public enum Phase {
    /** There is no problem, or it has not lasted long enough. */
    CALM,
    /** The rule fired, and its next action runs as soon as nothing holds it back. */
    OPEN,
    /** An action is running. */
    ACTS,
    /** An action ended, and its effect is awaited. */
    VERIFIES,
    /**
     * All actions are done or the task was closed. The rule stays inactive until the problem ends.
     */
    FINISHED;

    /** Returns the phase's name in JSON. {@link #FINISHED} is "told", for compatibility. */
    public String word() {
      return this == FINISHED ? "told" : name().toLowerCase(Locale.ROOT);
    }
  }

  static EpisodeState initial(Rule rule) {
    return new EpisodeState(
        rule.name(), rule.text(), Phase.CALM, Optional.empty(), 0, 0, 0, 0, 0, 0, 0);
  }

  EpisodeState withPhase(Phase next) {
    return new EpisodeState(
        rule,
        text,
        next,
        task,
        step,
        failures,
        flaps,
        notBefore,
        lastActionMillis,
        lastEndMillis,
        bootId);
  }

  EpisodeState afterFiring(TaskKey key) {
    return new EpisodeState(
        rule,
        text,
        Phase.OPEN,
        Optional.of(key),
        0,
        0,
        flaps,
        0,
        lastActionMillis,
        lastEndMillis,
        bootId);
  }

  EpisodeState afterActionStart(long runMillis, long currentBootId) {
    return new EpisodeState(
        rule,
        text,
        Phase.ACTS,
        task,
        step,
        failures,
        flaps,
        notBefore,
        runMillis,
        lastEndMillis,
        currentBootId);
  }

  EpisodeState afterActionEnd(long runMillis) {
    return new EpisodeState(
        rule,
        text,
        Phase.VERIFIES,
        task,
        step,
        failures,
        flaps,
        notBefore,
        runMillis,
        lastEndMillis,
        bootId);
  }

  /**
   * Returns a copy advanced to the given step, which must not start before {@code notBeforeRun}.
   */
  EpisodeState withNextStep(int nextStep, int failed, long notBeforeRun) {
    return new EpisodeState(
        rule,
        text,
        Phase.OPEN,
        task,
        nextStep,
        failed,
        flaps,
        notBeforeRun,
        lastActionMillis,
        lastEndMillis,
        bootId);
  }

  /** Ends the episode, but remembers the step in case the problem returns soon. */
  EpisodeState afterRepair(long runMillis) {
    return new EpisodeState(
        rule, text, Phase.CALM, task, step, failures, 0, 0, lastActionMillis, runMillis, bootId);
  }

  /** Continues where the last episode ended, because the problem returned. */
  EpisodeState afterRelapse(TaskKey key) {
    return new EpisodeState(
        rule,
        text,
        Phase.OPEN,
        Optional.of(key),
        step,
        failures,
        0,
        0,
        lastActionMillis,
        lastEndMillis,
        bootId);
  }

  /** Ends the episode; the next one may begin at {@code notBeforeRun}. */
  EpisodeState afterEpisodeEnd(int flapCount, long notBeforeRun, long runMillis) {
    return new EpisodeState(
        rule,
        text,
        Phase.CALM,
        Optional.empty(),
        0,
        0,
        flapCount,
        notBeforeRun,
        lastActionMillis,
        runMillis,
        bootId);
  }
}
