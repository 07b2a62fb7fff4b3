package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Roster;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.text.Reason;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Port: decides whether this node may run a task now. Equal inputs give equal answers. Called on
 * the driver thread.
 */
public interface ExecutionGate {
  /**
   * Decides whether a task may run, must wait or is refused.
   *
   * @param wallMillis the time by the clock of the task's creator; an invalid time if unknown
   */
  Verdict judge(Request request, Author self, Roster roster, long wallMillis);

  /**
   * Decides whether a run without a task may start. It is treated like a task of this node with no
   * approval and no expiry.
   */
  default Verdict judgeWithoutTask(
      ActionName action,
      SortedMap<String, String> parameters,
      boolean parallel,
      Author self,
      Roster roster) {
    return new Refuse("this node cannot run an action without a task");
  }

  /**
   * Whether a task is an order. Orders run sequentially in their own lane, so that a long one does
   * not block repairs.
   */
  default boolean isOrder(TaskView task) {
    return false;
  }

  /** Whether an action may change a machine. An unknown one may be a script of another node. */
  default boolean mayChangeMachine(ActionName action) {
    return precautions(action).makesChanges();
  }

  /**
   * Returns jobs that resume the latest attempts run by detached processes, which survive an agent
   * restart. The attempts may have ended long ago.
   */
  default List<Job.RunAction> resumableJobs() {
    return List.of();
  }

  /** Returns the precautions for an action that a rule of this node starts. */
  default Precautions precautions(ActionName action) {
    return Precautions.REPAIR;
  }

  /** Whether each action of this rule needs its own approval. */
  default boolean needsApprovalPerAction(String rule) {
    return false;
  }

  /**
   * Returns why a rule's action is limited to a dry run at most, and how to change that; empty if
   * it may make changes.
   */
  default Optional<Reason> whyPassive(String rule, ActionName action) {
    return Optional.empty();
  }

  /**
   * A request to run an action for a task.
   *
   * @param action the task's own action, or another step of its rule
   * @param approved whether this generation has a valid approval
   * @param rule the name of the task's rule; empty if it has none
   */
  record Request(
      TaskView task,
      ActionName action,
      SortedMap<String, String> parameters,
      boolean approved,
      Optional<String> rule) {
    public Request {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }

    /** Returns a request for the task's own action. */
    public static Request of(TaskView task) {
      return new Request(
          task, task.body().action(), task.spec().parameters(), task.approved(), Optional.empty());
    }

    /** Returns a request for one step of the named rule. */
    public static Request step(TaskView task, String rule, ActionName action) {
      return new Request(task, action, new TreeMap<>(), task.approved(), Optional.of(rule));
    }

    public Request asApproved() {
      return new Request(task, action, parameters, true, rule);
    }
  }

  /** The gate's decision on a request. */
  sealed interface Verdict {}

  /** The action may run with these parameters. For {@code order}, see {@link #isOrder}. */
  record Run(SortedMap<String, String> parameters, boolean dryRun, boolean order)
      implements Verdict {
    /** Creates the verdict for an action that is not an order. */
    public Run(SortedMap<String, String> parameters, boolean dryRun) {
      this(parameters, dryRun, false);
    }
  }

  /**
   * The action can never run on this node. A targeted task fails, and the ledger stores the reason.
   */
  record Refuse(String reason) implements Verdict {}

  /** The action may not run now; the gate is asked again when something changes. */
  record Wait(Reason reason) implements Verdict {}

  /** Whether a task is for a script that may run for ever, and so must not hold up other orders. */
  default boolean isEndless(TaskView task) {
    return false;
  }

  /**
   * Returns an action's input folder, if any. The action waits for pending uploads to that folder.
   */
  default Optional<String> inputFolder(ActionName action) {
    return Optional.empty();
  }
}
