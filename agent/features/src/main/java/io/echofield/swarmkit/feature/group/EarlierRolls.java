package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.order.RollStop;
import io.echofield.swarmkit.feature.FeatureContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Checks a new roll (a task run in batches) against this node's unfinished rolls with the same
 * action and parameters. Must not be called on the driver thread.
 */
final class EarlierRolls {
  private final FeatureContext context;
  private final NodeClient client;
  private final GroupHooks hooks;
  private final GroupRunner runner;

  EarlierRolls(FeatureContext context, NodeClient client, GroupHooks hooks, GroupRunner runner) {
    this.context = context;
    this.client = client;
    this.hooks = hooks;
    this.runner = runner;
  }

  /**
   * Returns the rolls that the new plan replaces: those waiting only for absent machines that the
   * plan also covers. Otherwise nightly rolls would pile up while a machine is away. A failed roll
   * with an input file is replaced too, because a retry cannot bring a corrected file.
   *
   * @throws CallRefusal if such a roll is running or stopped, because two rolls together would
   *     exceed the batch size
   */
  List<GroupReader> replacedBy(GroupPlan plan) {
    if (!plan.isRoll()) {
      return List.of();
    } else if (!context.isLive()) {
      throw new CallRefusal(
          Exit.UNAVAILABLE,
          context.name() + " is not running, so it cannot lead a roll",
          "start it: echofield agent run");
    }
    runner.recover();
    Set<Author> machines = Set.copyOf(plan.machines());
    List<GroupReader> replaced = new ArrayList<>();
    for (TaskKey key : runner.unfinished()) {
      GroupReader other = GroupReader.of(client, hooks, key).orElseThrow();
      if (isSameOrder(other.plan(), plan)
          && other.notes().cancelReason().isEmpty()
          && !Collections.disjoint(machines, other.plan().machines())) {
        Roll roll = other.read();
        if (other.needsInput() && roll.mayBeRedoneBy(machines)) {
          replaced.add(other);
          continue;
        }
        boolean ranOut = hasOnlyExpired(other, roll);
        if (!ranOut) {
          requireIdle(other, roll);
        }
        List<GroupMember> open =
            ranOut ? roll.membersIn(GroupMember.State.EXPIRED) : roll.openMembers();
        if (!open.isEmpty() && open.stream().allMatch(one -> machines.contains(one.machine()))) {
          replaced.add(other);
        }
      }
    }
    return List.copyOf(replaced);
  }

  /** Whether the roll has expired without any other failure. */
  private static boolean hasOnlyExpired(GroupReader group, Roll roll) {
    return roll.firstFailure().filter(one -> !one.hasTask()).isPresent()
        && group.notes().stopReason().stream().allMatch(RollStop.Cause.EXPIRED::matches)
        && !roll.isBatchInProgress();
  }

  private static boolean isSameOrder(GroupPlan one, GroupPlan other) {
    return one.isRoll()
        && one.action().equals(other.action())
        && one.spec().parameters().equals(other.spec().parameters());
  }

  private static void requireIdle(GroupReader group, Roll roll) {
    String id = group.key().brief();
    String earlier = "an earlier roll of " + group.plan().action();
    if (group.notes().stopReason().isPresent() || roll.firstFailure().isPresent()) {
      throw new CallRefusal(
          Exit.FAILED,
          earlier + " has stopped",
          (group.plan().isExpired() ? "" : "continue it: echofield task retry " + id + "; or ")
              + "cancel it: echofield task cancel "
              + id);
    } else if (!roll.nextBatch().isEmpty()
        || !roll.missingMembers().isEmpty()
        || roll.isReceivingPackages()
        || roll.isBatchInProgress()) {
      throw new CallRefusal(
          Exit.FAILED,
          earlier + " is still running",
          "follow it: echofield task show " + id + " --wait");
    }
  }
}
