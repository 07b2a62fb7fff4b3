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
  private static final Set<String> CARRIED_OUT = Set.of("noop", "broken");

  /** Extra starts beyond a task's attempt limit when its holders vanish (C-7). */
  private static final int TAKEOVERS_MAX = 2;

  /** A holder that was never reachable keeps its claim for this many leases (C-6). */
  private static final int FAR_LEASES = 10;

  /** Duration of one claim slot, and of the pause in which a claim settles (C-3, C-4). */
  private static final long SLOT_MILLIS = 500;

  /** Number of slots that cover the last claim slot and the pause after it. */
  private static final int SLOTS_MAX = 64;

  /** Interval at which open tasks are checked, in virtual time. */
  private static final long LOOK_MILLIS = 1_000;

  private record Unsettled(VirtualNode node, TaskKey task) {}

  private Optional<Long> equalMillis = Optional.empty();

  @Override
  public int invariant() {
    return 0;
  }

  @Override
  public void quiescent() {
    equalMillis = equalMillis.or(() -> Optional.of(simulation().swarm().nowMillis()));
  }

  @Override
  public void afterwards() {
    if (!simulation().fair()) {
      return;
    }
    long latest = equalMillis.orElse(simulation().swarm().nowMillis()) + patienceMillis();
    List<Unsettled> left = simulation().running().stream().flatMap(this::unsettled).toList();
    while (!left.isEmpty() && simulation().swarm().nowMillis() < latest) {
      simulation().swarm().run(LOOK_MILLIS);
      left = left.stream().filter(this::isUnsettled).toList();
    }
    left.stream().findFirst().ifPresent(this::report);
  }

  /**
   * Returns the longest wait: the claim of an unreachable holder expires, another node claims the
   * task, cannot start it and releases it, and the next one makes two attempts.
   */
  private long patienceMillis() {
    long lease = NodeSettings.defaultLeaseMillis(simulation().swarm().settings().beaconMillis());
    return FAR_LEASES * lease + lease / 8 + lease / 4 + 3 * SLOTS_MAX * SLOT_MILLIS;
  }

  private Stream<Unsettled> unsettled(VirtualNode node) {
    return node.store().reader().tasks(Optional.empty(), Integer.MAX_VALUE).stream()
        .map(task -> new Unsettled(node, task))
        .filter(this::isUnsettled);
  }

  private boolean isUnsettled(Unsettled left) {
    return left.node().running()
        && left.node().core().ledger().task(left.task()).filter(this::isWork).isPresent();
  }

  /** Whether a node must act on the task. */
  private boolean isWork(TaskView task) {
    return !task.isSettled()
        && task.accepted()
        && !task.collision()
        && (canRun(task) || lostItsNode(task));
  }

  /** Whether the operator must cancel the task, because its only node was removed (C-20). */
  private boolean lostItsNode(TaskView task) {
    VirtualNode operator = simulation().swarm().node(0);
    if (!operator.running()) {
      return false;
    }
    Optional<Author> onlyNode = task.target();
    if (onlyNode.isEmpty()
        && (givenUp(task) || (task.body().exclusive() && task.status() != TaskStatus.FAILED))) {
      onlyNode = task.holder();
    }
    return onlyNode.filter(key -> operator.core().roster().revoked().containsKey(key)).isPresent();
  }

  private boolean canRun(TaskView task) {
    return CARRIED_OUT.contains(task.body().action().text())
        // An exclusive task is not taken over, and another may wait for one that is never done.
        && !task.body().exclusive()
        && task.body().after().isEmpty()
        && task.target().map(target -> attends(target, task)).orElse(!givenUp(task))
        && task.term() < Body.Life.TERM_MAX;
  }

  /**
   * Whether a task's target runs and knows of no duplicate of itself that runs the task. It leaves
   * later entries in its own name alone until its next start (C-10).
   */
  private boolean attends(Author target, TaskView task) {
    return simulation().running().stream()
        .filter(node -> node.author().equals(target) && node.core().ledger().mayWrite(target))
        .anyMatch(node -> task.status() != TaskStatus.RUNNING || begunBy(node, task));
  }

  private static boolean begunBy(VirtualNode node, TaskView task) {
    return node.store().reader().live(task.id().key()).stream()
        .map(StoredEntry::entry)
        .filter(entry -> entry.log().equals(ownLog(node)))
        .anyMatch(
            entry ->
                entry.body() instanceof Body.Life life
                    && life.gen() == task.gen()
                    && life.term() == task.term());
  }

  private static LogId ownLog(VirtualNode node) {
    return new LogId(node.author(), (int) node.core().epoch());
  }

  /** Whether the task was started so often that no node takes it over any more. */
  private static boolean givenUp(TaskView task) {
    boolean taken = task.status() == TaskStatus.CLAIMED || task.status() == TaskStatus.RUNNING;
    return taken && task.attempts() >= task.spec().attemptsMax() + TAKEOVERS_MAX;
  }

  private void report(Unsettled left) {
    TaskView task = left.node().core().ledger().task(left.task()).orElseThrow();
    violated(
        left.node(),
        "task "
            + task.id()
            + " is still "
            + task.status().word()
            + " in term "
            + task.term()
            + ", though every node could have run it");
  }
}
