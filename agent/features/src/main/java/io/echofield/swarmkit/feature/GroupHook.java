package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Tells groups when a machine is ready for an order, and when its success is confirmed. By default
 * a machine is always ready, and a verified result confirms it.
 *
 * <p>Methods that take the core run on the driver thread.
 */
public interface GroupHook {
  /**
   * Whether this hook handles groups that run the given action. At most one hook may return true.
   */
  boolean handles(ActionName action, Map<String, String> parameters, boolean isRoll);

  // Readiness of a machine.

  /**
   * Whether a transfer delivers an input file for the order. A machine gets its task once all input
   * transfers have ended. Retrying the group also retries those transfers.
   */
  default boolean isInput(TaskView transfer, Author machine) {
    return false;
  }

  /** Returns the display name of the order's input file; empty if the order needs no input. */
  default Optional<String> inputName() {
    return Optional.empty();
  }

  /**
   * Whether a machine is reachable, but only through a van or over links that cannot deliver the
   * input.
   */
  default boolean lacksLinkForInput(SwarmNode core, Author machine) {
    return false;
  }

  /**
   * Whether every machine is expected to accept the order. If so, a refusal explains how to enable
   * the order.
   */
  default boolean isForAllMachines() {
    return false;
  }

  // Confirmation of success.

  /** The evidence required to confirm that a machine in a roll has succeeded. */
  enum Proof {
    /** The machine's verified task result. */
    RESULT,

    /** The machine's verified task result, unless there is an {@link #objection}. */
    CHECKED_RESULT,

    /** The machine's verified {@link #report}, regardless of its task's status. */
    REPORT
  }

  default Proof proof() {
    return Proof.RESULT;
  }

  /** Returns the entry by which the task's machine has reported its success. */
  default Optional<Entry> report(TaskView task) {
    return Optional.empty();
  }

  /**
   * Returns a reason to doubt a machine's result, as a phrase to append to the machine's name. Once
   * this returns empty, the roll's leader does not check that machine again.
   */
  default Optional<String> objection(SwarmNode core, Author machine, String result) {
    return Optional.empty();
  }

  /**
   * Returns how long a silent machine may need to roll back; empty if the order has no rollback.
   */
  default Optional<Duration> rollbackTime() {
    return Optional.empty();
  }

  // Display texts.

  /** The progress of a machine whose task has been added. */
  enum Stage {
    NOT_STARTED,
    RUNNING,
    UNCONFIRMED,
    CONFIRMED
  }

  /** Describes machines in {@code task show}. */
  interface Describer {
    /** Returns the machine's status text; empty to use the default text. */
    Optional<String> describe(SwarmNode core, TaskView task, Stage stage);
  }

  /**
   * Returns a describer to use for a single API response. Thread-safe, but must not be called on
   * the driver thread.
   */
  default Describer describer() {
    return (core, task, stage) -> Optional.empty();
  }

  /**
   * Returns the stop reason for machines whose success is unconfirmed, as a phrase to append to
   * their names.
   */
  default String missingProof() {
    return "sent no verified result";
  }
}
