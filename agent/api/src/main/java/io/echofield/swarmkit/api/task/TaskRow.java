package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A task, or a group of tasks, as {@code task.list} and {@code task.show} report it.
 *
 * @param target a node's name, {@code any}, or the number of a group's machines
 * @param attempts empty for a group
 * @param reason as the ledger stores it
 * @param summary what an internal task means
 * @param why the state as a sentence
 * @param code the state for programs; agents of earlier versions send none
 * @param findings empty for a group
 * @param counts the machines of a group by status; empty for a single task
 * @param cancelling a machine may still run it, although it is cancelled
 * @param roll empty for a single task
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
   * What a node finds out about a single task.
   *
   * @param fields the values in the sentence of its {@code code}
   * @param proven whether a member has signed it
   */
  public record Findings(
      Map<String, Object> fields,
      Optional<String> command,
      boolean proven,
      boolean doubleRun,
      boolean expired)
      implements Inlined {}

  /** The earlier task that keeps this one from ever starting, and a sentence about it. */
  public record Blocker(String blockedBy, Optional<String> blocked) implements Inlined {}

  /** {@code batch}: how many machines of a group run at a time; empty if all do. */
  public record Roll(Optional<Integer> batch, boolean stopped) implements Inlined {}

  public boolean isGroup() {
    return counts.isPresent();
  }

  /** Whether it is a group whose status is {@code running}, although all open tasks only wait. */
  public boolean isWaitingGroup() {
    return status == ReportedStatus.RUNNING
        && counts
            .filter(
                by ->
                    by.containsKey(ReportedStatus.WAITING)
                        && !by.containsKey(ReportedStatus.RUNNING))
            .isPresent();
  }

  public boolean isCancelling() {
    return cancelling.orElse(false);
  }

  public boolean isExpired() {
    return findings.filter(Findings::expired).isPresent();
  }

  /** Returns why the task can never start, if an earlier one is the cause. */
  public Optional<String> blocked() {
    return blocker.flatMap(Blocker::blocked);
  }
}
