package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.claim.LeaseTable;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Adds any-node tasks and finds out which nodes ran them. */
public final class SwarmTasks {
  public static final long MINUTE = 60_000;

  /** A lease and both margins: a claim is respected for no longer. */
  public static final long LEASE_OVER_MILLIS =
      NodeSettings.LEASE_MILLIS + NodeSettings.LEASE_MILLIS / LeaseTable.MARGIN_DIVISOR;

  private SwarmTasks() {}

  public static TaskId addAny(VirtualNode node, String action) {
    return add(node, action, 1, false);
  }

  public static TaskId add(VirtualNode node, String action, int attemptsMax, boolean exclusive) {
    Command.AddTask add =
        new Command.AddTask(
            new ActionName(action),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            new Spec(1, Spec.PRIORITY_DEFAULT, 0, attemptsMax, new TreeMap<>()),
            exclusive,
            exclusive,
            Optional.empty());
    return accepted(node, add);
  }

  public static TaskId addLabelled(VirtualNode node, String label) {
    return accepted(
        node,
        new Command.AddTask(
            new ActionName("noop"),
            Optional.empty(),
            List.of(label),
            Optional.empty(),
            Spec.of(new TreeMap<>()),
            false,
            false,
            Optional.empty()));
  }

  public static TaskId accepted(VirtualNode node, Command command) {
    Reply.Result result = node.command(command).orElseThrow();
    if (result instanceof Reply.Accepted accepted) {
      return accepted.task().orElseThrow();
    }
    throw new AssertionError(result);
  }

  public static Reply.Refused refused(VirtualNode node, Command command) {
    return (Reply.Refused) node.command(command).orElseThrow();
  }

  public static TaskView view(VirtualNode node, TaskId task) {
    return node.task(task).orElseThrow();
  }

  public static boolean is(VirtualNode node, TaskId task, TaskStatus status) {
    return node.task(task).filter(view -> view.status() == status).isPresent();
  }

  /** Returns how often its action was started, on all nodes. */
  public static long runs(VirtualSwarm swarm, TaskId task) {
    return swarm.nodes().stream().mapToLong(node -> runs(node, task)).sum();
  }

  public static long runs(VirtualNode node, TaskId task) {
    return node.executedJobs.stream().filter(job -> job.task().equals(task)).count();
  }

  /** Returns the node whose claim wins if all nodes claim this task. */
  static VirtualNode first(VirtualSwarm swarm, List<VirtualNode> nodes, TaskId task) {
    Comparator<VirtualNode> byRank =
        (a, b) ->
            Long.compareUnsigned(
                swarm.parts().hash().rank(task.bytes(), a.author()),
                swarm.parts().hash().rank(task.bytes(), b.author()));
    return nodes.stream().max(byRank).orElseThrow();
  }
}
