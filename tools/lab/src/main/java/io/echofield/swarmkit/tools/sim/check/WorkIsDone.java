package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Work gets done: some time after all nodes have converged and can reach each other, every task
 * that can be executed is settled, even if its holder is gone.
 *
 * <p>If tasks are still open when the run's result is taken, time continues until they are settled
 * or the longest wait for leases is over; the result does not include that time.
 */
final class WorkIsDone extends Checker {
  /** Actions that every node executes; others are refused or wait for ever. */
  private static final Set<String> EXECUTED_ACTIONS = Set.of("noop", "broken");

  /** Extra starts beyond a task's attempt limit when its holders vanish (C-7). */
  private static final int TAKEOVERS_MAX = 2;

  /** A holder that was never reachable keeps its claim for this many leases (C-6). */
  private static final int UNREACHABLE_HOLDER_LEASES = 10;

  /** Duration of one claim slot, and of the pause in which a claim settles (C-3, C-4). */
  private static final long SLOT_MILLIS = 500;

  /** Number of slots that cover the last claim slot and the pause after it. */
  private static final int SLOTS_MAX = 64;

  /** Interval at which open tasks are checked, in virtual time. */
  private static final long POLL_MILLIS = 1_000;

  private record UnsettledTask(VirtualNode node, TaskKey task) {}

  private Optional<Long> convergedMillis = Optional.empty();

  @Override
  public int invariant() {
    return 0;
  }

  @Override
  public void onQuiescence() {
    convergedMillis = convergedMillis.or(() -> Optional.of(simulation().swarm().nowMillis()));
  }

  @Override
  public void afterSuccess() {
    if (!simulation().fullyHealed()) {
      return;
    }
    long deadlineMillis =
        convergedMillis.orElse(simulation().swarm().nowMillis()) + timeoutMillis();
    List<UnsettledTask> remaining =
        simulation().running().stream().flatMap(this::unsettled).toList();
    while (!remaining.isEmpty() && simulation().swarm().nowMillis() < deadlineMillis) {
      simulation().swarm().run(POLL_MILLIS);
      remaining = remaining.stream().filter(this::isUnsettled).toList();
    }
    remaining.stream().findFirst().ifPresent(this::report);
  }

  /**
   * Returns the longest wait: the claim of an unreachable holder expires, another node claims the
   * task, cannot start it and releases it, and the next one makes two attempts.
   */
  private long timeoutMillis() {
    long lease = NodeSettings.defaultLeaseMillis(simulation().swarm().settings().beaconMillis());
    return UNREACHABLE_HOLDER_LEASES * lease + lease / 8 + lease / 4 + 3 * SLOTS_MAX * SLOT_MILLIS;
  }

  private Stream<UnsettledTask> unsettled(VirtualNode node) {
    return node.store().reader().tasks(Optional.empty(), Integer.MAX_VALUE).stream()
        .map(task -> new UnsettledTask(node, task))
        .filter(this::isUnsettled);
  }

  private boolean isUnsettled(UnsettledTask remaining) {
    return remaining.node().isRunning()
        && remaining
            .node()
            .core()
            .ledger()
            .task(remaining.task())
            .filter(this::needsAction)
            .isPresent();
  }

  /** Whether a node must act on the task. */
  private boolean needsAction(TaskView task) {
    return !task.isSettled()
        && task.accepted()
        && !task.collision()
        && (canRun(task) || lostItsNode(task));
  }

  /** Whether the operator must cancel the task, because its only node was removed (C-20). */
  private boolean lostItsNode(TaskView task) {
    VirtualNode operator = simulation().swarm().node(0);
    if (!operator.isRunning()) {
      return false;
    }
    Optional<Author> onlyNode = task.target();
    if (onlyNode.isEmpty()
        && (isOutOfAttempts(task)
            || (task.body().exclusive() && task.status() != TaskStatus.FAILED))) {
      onlyNode = task.holder();
    }
    return onlyNode.filter(key -> operator.core().roster().revoked().containsKey(key)).isPresent();
  }

  private boolean canRun(TaskView task) {
    return EXECUTED_ACTIONS.contains(task.body().action().text())
        // Exclusive tasks are never taken over, and a dependent task may wait for a task that never
        // finishes.
        && !task.body().exclusive()
        && task.body().after().isEmpty()
        && task.target().map(target -> targetWillRun(target, task)).orElse(!isOutOfAttempts(task))
        && task.term() < Body.Life.TERM_MAX;
  }

  /**
   * Whether a task's target runs and knows of no duplicate of itself that runs the task. It leaves
   * later entries in its own name alone until its next start (C-10).
   */
  private boolean targetWillRun(Author target, TaskView task) {
    return simulation().running().stream()
        .filter(node -> node.author().equals(target) && node.core().ledger().mayWrite(target))
        .anyMatch(node -> task.status() != TaskStatus.RUNNING || wasStartedBy(node, task));
  }

  private static boolean wasStartedBy(VirtualNode node, TaskView task) {
    return node.store().reader().live(task.id().key()).stream()
        .map(StoredEntry::entry)
        .filter(entry -> entry.log().equals(ownLog(node)))
        .anyMatch(entry ->
            entry.body() instanceof Body.Life life
                && life.gen() == task.gen()
                && life.term() == task.term());
  }

  private static LogId ownLog(VirtualNode node) {
    return new LogId(node.author(), (int) node.core().epoch());
  }

  /** Whether the task was started so often that no node takes it over any more. */
  private static boolean isOutOfAttempts(TaskView task) {
    boolean taken = task.status() == TaskStatus.CLAIMED || task.status() == TaskStatus.RUNNING;
    return taken && task.attempts() >= task.spec().attemptsMax() + TAKEOVERS_MAX;
  }

  private void report(UnsettledTask remaining) {
    TaskView task = remaining.node().core().ledger().task(remaining.task()).orElseThrow();
    reportViolation(
        remaining.node(),
        "task "
            + task.id()
            + " is still "
            + task.status().word()
            + " in term "
            + task.term()
            + ", though every node could have run it");
  }
}
