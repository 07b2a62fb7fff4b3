package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.api.ReasonParts;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The answer of {@code why.task}. For a group, it has only the fields of {@link OfGroup}.
 *
 * @param waiting see {@link TaskRow#isWaitingGroup}
 * @param added who added the task, as a sentence
 * @param here why this node does not start the task
 * @param repair present if a rule created the task
 * @param now the progress of the task's repair or transfer
 * @param ruleState the state of the rule, while it is still handling the task
 */
public record TaskWhy(
    String id,
    ReportedStatus status,
    boolean expired,
    Optional<Boolean> cancelling,
    Optional<Boolean> waiting,
    String why,
    ReasonParts reason,
    Optional<String> added,
    Optional<String> since,
    Optional<Lease> lease,
    Optional<String> here,
    String next,
    boolean nothingToDo,
    Optional<Repair> repair,
    Optional<String> now,
    Optional<RuleState> ruleState,
    Optional<Boolean> archived) {

  /** The claim of a node on the task. */
  public record Lease(String holder, String leaseUntil, boolean leaseLost) implements Inlined {}

  /**
   * A repair: its rule, the readings that triggered the rule, and the attempts in chronological
   * order.
   */
  public record Repair(String rule, String fired, List<Attempt> attempts) implements Inlined {}

  /** One attempt at a repair. */
  public record Attempt(String action, String outcome, Optional<String> result, String time) {}

  /** The machine-readable form of the message in {@code now}. */
  public record RuleState(String nowCode, Map<String, Object> nowFields) implements Inlined {}

  /** The answer for a group. */
  public record OfGroup(
      String id,
      ReportedStatus status,
      String why,
      String code,
      Optional<Boolean> cancelling,
      Optional<Boolean> waiting,
      String next,
      boolean nothingToDo,
      Optional<Boolean> archived) {}
}
