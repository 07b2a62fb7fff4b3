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
 * the node's thread.
 */
public interface ExecutionGate {
  /**
   * Decides about a task.
   *
   * @param wallMillis the time by the clock of the task's creator; an impossible one if it is
   *     unknown
   */
  Verdict judge(Asked asked, Author self, Roster roster, long wallMillis);

  /**
   * Decides as for a task of this node that has no approval and no expiry, about a run without a
   * task.
   */
  default Verdict judgeOwn(
      ActionName action,
      SortedMap<String, String> parameters,
      boolean parallel,
      Author self,
      Roster roster) {
    return new Refuse("this node runs only tasks");
  }

  /**
   * Whether a task is an order. Orders run one after the other beside all other tasks, so that a
   * long one holds up no repair.
   */
  default boolean isOrder(TaskView task) {
    return false;
  }

  /**
   * Returns the latest attempts that were handed to a process which outlives this one, as resumed
   * jobs. They may have ended long ago.
   */
  default List<Job.RunRemedy> resumable() {
    return List.of();
  }

  /** Returns the precautions for an action that a rule of this node starts. */
  default Precautions precautions(ActionName action) {
    return Precautions.REPAIR;
  }

  /** Whether each action of this rule needs its own approval. */
  default boolean asksForEach(String rule) {
    return false;
  }

  /**
   * Returns why an action of this rule does not change anything but reports at most what it would
   * do, and what to do about that; empty if it may change something.
   */
  default Optional<Reason> whyPassive(String rule, ActionName action) {
    return Optional.empty();
  }

  /**
   * The action that a task needs now.
   *
   * @param action the task's own, or another step of the rule that it belongs to
   * @param approved whether this generation has a valid approval
   * @param rule the name of that rule; empty if the task belongs to none
   */
  record Asked(
      TaskView task,
      ActionName action,
      SortedMap<String, String> parameters,
      boolean approved,
      Optional<String> rule) {
    public Asked {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }

    /** The task's own action. */
    public static Asked of(TaskView task) {
      return new Asked(
          task, task.body().action(), task.spec().parameters(), task.approved(), Optional.empty());
    }

    /** A step of the rule with this name. */
    public static Asked step(TaskView task, String rule, ActionName action) {
      return new Asked(task, action, new TreeMap<>(), task.approved(), Optional.of(rule));
    }

    public Asked asApproved() {
      return new Asked(task, action, parameters, true, rule);
    }
  }

  /** The answer. */
  sealed interface Verdict {}

  /** Run it with these parameters. {@code order}: see {@link #isOrder}. */
  record Run(SortedMap<String, String> parameters, boolean dryRun, boolean order)
      implements Verdict {
    /** Run what is no order. */
    public Run(SortedMap<String, String> parameters, boolean dryRun) {
      this(parameters, dryRun, false);
    }
  }

  /** It can never run here. A targeted task fails, and the ledger stores this text. */
  record Refuse(String reason) implements Verdict {}

  /** It may not run now; the gate is asked again when something changes. */
  record Wait(Reason reason) implements Verdict {}

  /** Whether a task is for a script that may run for ever, and so must not hold up other orders. */
  default boolean isEndless(TaskView task) {
    return false;
  }

  /** Returns the folder from which an action reads files, so that it waits for puts into it. */
  default Optional<String> inputFolder(ActionName action) {
    return Optional.empty();
  }
}
