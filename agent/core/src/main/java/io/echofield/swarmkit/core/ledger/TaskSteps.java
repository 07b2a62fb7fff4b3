package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import java.util.Optional;

/**
 * Creates the legal state transitions of a task. None goes back behind the state that its author
 * has seen.
 *
 * <p>An empty result means that the step is not legal now. Has no side effects.
 */
public final class TaskSteps {
  /** Failure reason of a task that was still running when its node stopped. */
  public static final String INTERRUPTED =
      "interrupted: the node stopped while it ran, outcome unknown";

  /** Failure reason of a task whose result may have been in a damaged part of the store. */
  public static final String RESULT_LOST =
      "interrupted: the node's ledger was damaged and the task may have run, outcome unknown";

  private TaskSteps() {}

  /** Claims a free task, also after a failure while attempts are left. */
  public static Optional<Body.Life> claim(TaskView task) {
    return isClaimable(task) ? inNextTerm(task, Phase.CLAIMED) : Optional.empty();
  }

  /**
   * Claims a task from a holder; the caller knows that its lease has expired. Not for a targeted
   * task.
   */
  public static Optional<Body.Life> takeOver(TaskView task) {

    return task.isTaken() && task.target().isEmpty()
        ? inNextTerm(task, Phase.CLAIMED)
        : Optional.empty();
  }

  /**
   * Starts a task. A targeted task is started by its target in a new term; an any-node task only by
   * the node whose claim won the term.
   */
  public static Optional<Body.Life> start(TaskView task, Author self) {
    if (task.target().isPresent()) {
      return task.target().get().equals(self) && isClaimable(task)
          ? inNextTerm(task, Phase.RUNNING)
          : Optional.empty();
    }
    boolean won =
        task.status() == TaskStatus.CLAIMED && task.holder().filter(self::equals).isPresent();
    return won
        ? Optional.of(new Body.Life(task.gen(), task.term(), Phase.RUNNING, ""))
        : Optional.empty();
  }

  /**
   * Marks a run as done. This is legal even if another node has since taken over, because DONE is
   * final.
   */
  public static Body.Life done(int gen, int term) {
    return new Body.Life(gen, term, Phase.DONE, "");
  }

  /** Ends a run as failed. */
  public static Body.Life failed(int gen, int term, String reason) {
    return new Body.Life(gen, term, Phase.FAILED, reason);
  }

  /** Returns the failure step for an attempt that was interrupted because its node stopped. */
  public static Body.Life interrupted(TaskView task) {
    return failed(task.gen(), task.term(), INTERRUPTED);
  }

  /** Returns the failure step for an attempt whose true result may be lost. */
  public static Body.Life resultLost(Body.Life attempt) {
    return failed(attempt.gen(), attempt.term(), RESULT_LOST);
  }

  /** Refuses a task without running it: a new term that fails immediately. */
  public static Optional<Body.Life> refuse(TaskView task, String reason) {
    return isClaimable(task)
        ? inNextTerm(task, Phase.FAILED).map(l -> failed(l.gen(), l.term(), reason))
        : Optional.empty();
  }

  /** Releases a claim. */
  public static Optional<Body.Life> release(TaskView task, Author self) {
    boolean mine =
        task.status() == TaskStatus.CLAIMED && task.holder().filter(self::equals).isPresent();
    return mine ? inNextTerm(task, Phase.OPEN) : Optional.empty();
  }

  public static Optional<Body.Cancel> cancel(TaskView task, String reason) {
    boolean open = task.status() != TaskStatus.DONE && task.status() != TaskStatus.CANCELLED;
    return open ? Optional.of(new Body.Cancel(task.gen(), reason)) : Optional.empty();
  }

  /**
   * Gives a failed task one more attempt. This edits the spec, so the creator or an operator must
   * do it.
   */
  public static Optional<Body.Edit> retry(TaskView task) {
    Spec spec = task.spec();
    boolean legal =
        task.status() == TaskStatus.FAILED
            && task.isSettled()
            && task.attempts() < Spec.ATTEMPTS_MAX
            && spec.version() < Spec.VERSION_MAX;
    return legal
        ? Optional.of(
            new Body.Edit(
                new Spec(
                    spec.version() + 1,
                    spec.priority(),
                    spec.notAfterSeconds(),
                    task.attempts() + 1,
                    spec.parameters())))
        : Optional.empty();
  }

  /** Approves this generation, where tasks need approval. */
  public static Optional<Body.Approve> approve(TaskView task) {
    return task.isSettled() || task.approved()
        ? Optional.empty()
        : Optional.of(new Body.Approve(task.gen()));
  }

  /** Begins a new generation after DONE, a final FAILED or CANCELLED. */
  public static Optional<Body.Reopen> reopen(TaskView task) {
    return task.isSettled() && task.gen() < Body.Life.GEN_MAX
        ? Optional.of(new Body.Reopen(task.gen() + 1))
        : Optional.empty();
  }

  private static boolean isClaimable(TaskView task) {
    return task.status() == TaskStatus.OPEN
        || (task.status() == TaskStatus.FAILED && !task.isSettled());
  }

  private static Optional<Body.Life> inNextTerm(TaskView task, Phase phase) {
    return task.term() < Body.Life.TERM_MAX
        ? Optional.of(new Body.Life(task.gen(), task.term() + 1, phase, ""))
        : Optional.empty();
  }
}
