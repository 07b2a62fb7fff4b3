package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.alert.Acknowledgement;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.BlockingJobs;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds any-node tasks that no member can run, because none has reported both the required labels
 * and the action. Unreachable members are still candidates. Confined to the driver thread.
 */
final class UntakenTasks {
  /**
   * Maximum number of tasks examined per wait reason. Further ones appear once these have ended.
   */
  private static final int TASKS_MAX = 20;

  private final NodeSnapshot snapshot;
  private final SwarmNode node;
  private final BlockingJobs jobs;

  UntakenTasks(NodeSnapshot snapshot) {
    this.snapshot = snapshot;
    this.node = snapshot.node();
    this.jobs = new BlockingJobs(node, snapshot.nowMillis());
  }

  List<Problem> findAll() {
    return Stream.of(WaitCode.WAIT_REFUSED, WaitCode.WAIT_LABEL)
        .flatMap(code -> node.tasksWaitingFor(code).stream().limit(TASKS_MAX))
        .flatMap(key -> node.ledger().task(key).stream())
        .filter(task -> task.target().isEmpty() && node.ledger().mayManage(node.self(), task))
        .filter(task -> jobs.isOverdue(task, snapshot.info().incidents().silentAfterMillis()))
        .filter(task -> !awaitsNewMember(task))
        .filter(task -> otherMembers().noneMatch(member -> mayClaim(member, task)))
        .map(this::problem)
        .toList();
  }

  /**
   * Returns whether the task is for a machine that has not joined yet. It waits as it would for an
   * absent machine.
   */
  private boolean awaitsNewMember(TaskView task) {
    return NodeSettings.nodeNamedBy(task.body().labels())
        .filter(name ->
            node.roster().members().stream().noneMatch(one -> one.name().text().equals(name)))
        .isPresent();
  }

  /** Returns the other members. An open swarm has none: each node runs only its own tasks. */
  private Stream<Author> otherMembers() {
    return node.roster().members().stream()
        .map(Member::author)
        .filter(one -> !one.equals(node.self()));
  }

  private boolean mayClaim(Author member, TaskView task) {
    if (node.profile(member).filter(known -> !known.partial()).isEmpty()) {
      return NodeSettings.nodeNamedBy(task.body().labels())
          .map(node.nameOf(member)::equals)
          .orElse(true);
    }
    return jobs.canRunOn(task, member);
  }

  private Problem problem(TaskView task) {
    Reason reason =
        ProblemCode.TASK_UNTAKEN
            .reason()
            .with("action", task.body().action().text())
            .with("labels", task.body().labels())
            .with("task", task.id().key().brief());
    return new Problem(reason, List.of(snapshot.self()))
        .startedAt(task.updated().wallMillis())
        .subject(Acknowledgement.taskSubject(task.id().key()), HealthState.DEGRADED);
  }
}
