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
  /** Whether this hook is for a group with this order. At most one hook may be. */
  boolean handles(ActionName action, Map<String, String> parameters, boolean isRoll);

  // ready

  /**
   * Whether a transfer brings a file that the order needs. A machine gets its task once these have
   * ended, and a retry of the group also retries them.
   */
  default boolean isInput(TaskView transfer, Author machine) {
    return false;
  }

  /** Returns what people call such a file; empty if the order needs none. */
  default Optional<String> inputName() {
    return Optional.empty();
  }

  /** Whether all machines should accept the order, so that a refusal says how to enable it. */
  default boolean isForAllMachines() {
    return false;
  }

  // confirmed

  /** What shows that a machine of a roll has succeeded. */
  enum Proof {
    /** Its verified result. */
    RESULT,

    /** Its verified result, unless there is an {@link #objection}. */
    CHECKED_RESULT,

    /** Its verified {@link #report}, whatever the status of its task. */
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
   * Returns what contradicts a machine's result, as a phrase that follows its name. Once the leader
   * has seen no objection, it does not ask again.
   */
  default Optional<String> objection(SwarmNode core, Author machine, String result) {
    return Optional.empty();
  }

  /** Returns how long a silent machine may need to undo the order; empty if it never does. */
  default Optional<Duration> rollbackTime() {
    return Optional.empty();
  }

  // for people

  /** How far a machine is that has its task. */
  enum Stage {
    NOT_STARTED,
    RUNNING,
    UNCONFIRMED,
    CONFIRMED
  }

  /** Describes machines in {@code task show}. */
  interface Describer {
    /** Returns empty for the usual text. */
    Optional<String> describe(SwarmNode core, TaskView task, Stage stage);
  }

  /**
   * Returns the describer for one answer. Thread-safe, but must not be called on the driver thread.
   */
  default Describer describer() {
    return (core, task, stage) -> Optional.empty();
  }

  /** Returns why a roll stops at machines without proof, as a phrase that follows their names. */
  default String missingProof() {
    return "sent no verified result";
  }
}
