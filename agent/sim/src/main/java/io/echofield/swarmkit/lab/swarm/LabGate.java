package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Roster;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.core.time.WallTime;
import java.util.List;
import java.util.Optional;

/**
 * The execution gate of simulated nodes. It knows ten actions, which members may request; in an
 * open swarm, only this node may.
 */
final class LabGate implements ExecutionGate {
  /** Like the agent's actions for operators, it needs a valid time even without an expiry (H-6). */
  private static final String NEEDS_CLOCK = "operators-order";

  private static final List<String> KNOWN_ACTIONS =
      List.of(
          "noop",
          "broken",
          "wait",
          "restart",
          "reboot",
          "absent",
          "collect-diagnostics",
          "notify",
          "upgrade",
          NEEDS_CLOCK);

  private final boolean requiresApproval;
  private final boolean dryRun;

  /**
   * Creates a gate.
   *
   * @param requiresApproval whether each action waits for an approval
   * @param dryRun whether actions with side effects run as a dry run
   */
  LabGate(boolean requiresApproval, boolean dryRun) {
    this.requiresApproval = requiresApproval;
    this.dryRun = dryRun;
  }

  @Override
  public Optional<Reason> whyPassive(String rule, ActionName action) {
    return dryRun ? Optional.of(WaitCode.DRY_RUN_OF_NODE.reason()) : Optional.empty();
  }

  @Override
  public boolean needsApprovalPerAction(String rule) {
    return requiresApproval;
  }

  @Override
  public Precautions precautions(ActionName action) {
    return switch (action.text()) {
      case "restart" ->
          new Precautions(true, true, Optional.of("web_procs"), false, Precautions.DEFAULT_LIMITS);
      case "reboot" ->
          new Precautions(true, true, Optional.empty(), true, Precautions.RESTART_LIMITS);
      case "collect-diagnostics", "notify" -> Precautions.NONE;
      default -> Precautions.REPAIR;
    };
  }

  @Override
  public Verdict judge(Request asked, Author self, Roster roster, long wallMillis) {
    TaskView task = asked.task();
    String action = asked.action().text();
    boolean mine = task.creator().equals(self);
    if (!KNOWN_ACTIONS.contains(action)) {
      return new Refuse("unsupported");
    }
    if (!mine && (roster.isOpen() || roster.member(task.creator()).isEmpty())) {
      return new Refuse("not a member");
    }
    if ((task.spec().notAfterSeconds() != 0 || action.equals(NEEDS_CLOCK))
        && !WallTime.isPlausible(wallMillis)) {
      return new Wait(WaitCode.WAIT_CLOCK.reason());
    } else if (task.spec().isExpired(wallMillis)) {
      return new Refuse("expired");
    }
    boolean waits = action.equals("wait") || (requiresApproval && !asked.approved());
    if (waits) {
      return new Wait(
          (requiresApproval ? WaitCode.WAIT_APPROVAL : WaitCode.WAIT_OTHER_ACTION).reason());
    }
    return new Run(asked.parameters(), dryRun && precautions(asked.action()).makesChanges());
  }
}
