package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code task.show}.
 *
 * @param machines the machines of a group, sorted by name; empty for a single task
 */
public record TaskShow(Details task, Optional<List<Machine>> machines, Optional<Boolean> archived) {
  /**
   * A task's list row, with the details that lists omit.
   *
   * @param execution the execution details; empty for a group
   * @param group the ID of the group that a single task belongs to
   * @param next the suggested next step for a group
   */
  public record Details(
      TaskRow row,
      Optional<Execution> execution,
      List<Remark> remarks,
      Optional<String> group,
      Optional<String> next) {}

  /** When and how often a single task may run, and who has started it. */
  public record Execution(
      Optional<String> expires,
      int attemptsMax,
      boolean exclusive,
      Optional<String> after,
      List<String> starters,
      Optional<String> leaseUntil)
      implements Inlined {}

  /**
   * One machine of a group.
   *
   * @param carried whether the roll leaves the machine to a van or USB drive, and does not wait for
   *     it
   * @param id the ID of the machine's task, once it has one
   * @param transfer the ID of the task that is still transferring the machine's package
   * @param code the reason code of the machine's task, while that is waiting or being cancelled
   * @param seconds the duration of the machine's last or current attempt
   * @param text a short description of the machine's state
   */
  public record Machine(
      String node,
      ReportedStatus status,
      boolean reachable,
      Optional<Boolean> carried,
      Optional<Boolean> cancelling,
      Optional<String> id,
      Optional<String> transfer,
      Optional<String> code,
      Optional<Long> seconds,
      String text,
      Optional<String> result) {
    public boolean isCancelling() {
      return cancelling.orElse(false);
    }
  }

  /** Returns the row of the task or group. */
  public TaskRow row() {
    return task.row();
  }

  /** Returns the machines of a group; none for a single task. */
  public List<Machine> allMachines() {
    return machines.orElse(List.of());
  }
}
