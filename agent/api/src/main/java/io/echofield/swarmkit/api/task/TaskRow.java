package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A task, or a group of tasks, as {@code task.list} and {@code task.show} report it.
 *
 * @param target a node's name, {@code any}, or the number of a group's machines
 * @param attempts the attempt counters; empty for a group
 * @param ageUnknown whether {@code created} and {@code updated} may come from a wrong clock
 * @param reason the reason for the status, as stored in the ledger
 * @param summary a description of an internal task
 * @param why a sentence that explains the task's state
 * @param code the machine-readable code of the state
 * @param findings details of a single task's state; empty for a group
 * @param counts the machines of a group by status; empty for a single task
 * @param cancelling whether a machine may still be running the cancelled task
 * @param roll the rollout of a group; empty for a single task
 */
public record TaskRow(
    String id,
    String action,
    ReportedStatus status,
    String target,
    List<String> labels,
    Optional<String> holder,
    String creator,
    Optional<Attempts> attempts,
    int priority,
    String created,
    String updated,
    Optional<Boolean> ageUnknown,
    String reason,
    Optional<String> summary,
    String why,
    String code,
    Optional<Findings> findings,
    Optional<Map<ReportedStatus, Integer>> counts,
    Optional<Boolean> cancelling,
    Optional<String> remark,
    Optional<Blocker> blocker,
    Optional<Roll> roll,
    Map<String, String> parameters)
    implements Inlined {

  /** How often a task has been started, and its present generation and term. */
  public record Attempts(int attempts, int gen, int term) implements Inlined {}

  /**
   * Details of a single task's state, as computed by this node.
   *
   * @param fields the values of the placeholders in the message for {@code code}
   * @param proven whether a member has signed the task
   */
  public record Findings(
      Map<String, Object> fields,
      Optional<String> command,
      boolean proven,
      boolean doubleRun,
      boolean expired)
      implements Inlined {}

  /** The prerequisite that permanently blocks a task, with an explanation. */
  public record Blocker(String blockedBy, Optional<String> blocked) implements Inlined {}

  /**
   * The rollout of a group. {@code batch} is the number of machines that run at a time; empty if
   * all do.
   */
  public record Roll(Optional<Integer> batch, boolean stopped) implements Inlined {}

  public boolean isGroup() {
    return counts.isPresent();
  }

  /**
   * Returns whether this is a group with status {@code running} whose unfinished tasks are all
   * waiting.
   */
  public boolean isWaitingGroup() {
    return status == ReportedStatus.RUNNING
        && counts
            .filter(by ->
                by.containsKey(ReportedStatus.WAITING) && !by.containsKey(ReportedStatus.RUNNING))
            .isPresent();
  }

  public boolean isAgeUnknown() {
    return ageUnknown.orElse(false);
  }

  public boolean isCancelling() {
    return cancelling.orElse(false);
  }

  public boolean isExpired() {
    return findings.filter(Findings::expired).isPresent();
  }

  /** Returns why the task can never start, if a prerequisite blocks it. */
  public Optional<String> blocked() {
    return blocker.flatMap(Blocker::blocked);
  }
}
