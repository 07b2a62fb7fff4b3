package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.order.GroupTasks;
import io.echofield.swarmkit.core.order.RollStop;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.ScriptTexts;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.remedy.host.SharedScript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Pins a roll of a shared script to the script versions that its first batch got, or that an
 * operator has accepted since. The leader checks before each batch. Each machine checks again
 * before it runs its task, which may have waited. Must not be called on the driver thread.
 */
final class RollTexts implements ExecutionHook {
  private final FeatureContext context;
  private final ScriptTexts scripts;

  RollTexts(FeatureContext context, ScriptTexts scripts) {
    this.context = context;
    this.scripts = scripts;
  }

  /** Returns why the next batch must not begin; empty if it may. */
  Optional<String> checkNextBatch(GroupReader group, List<GroupMember> next) {
    return textsByMachine(group, next).entrySet().stream()
        .filter(entry -> !entry.getValue().isEmpty())
        .filter(entry -> entry.getValue().stream().noneMatch(group.notes()::accepts))
        .findFirst()
        .map(entry -> context.client().query(node -> node.nameOf(entry.getKey())))
        .map(RollStop.Cause.UNTRIED::of);
  }

  /** Returns the note that pins the script versions of the first batch. */
  GroupNote initialNote(GroupReader group, List<GroupMember> batch) {
    return GroupNote.Scripts.of(texts(group, batch));
  }

  /**
   * Returns the note that pins the script versions for a retry. It accepts the versions of the
   * failed machines, and other new versions only if the stop reason told the operator about them.
   */
  GroupNote retryNote(GroupReader group, Roll roll) {
    boolean operatorInformed =
        group.notes().stopReason().filter(RollStop.Cause.UNTRIED::matches).isPresent();
    return GroupNote.Scripts.of(
        Stream.concat(
            texts(group, roll.membersIn(GroupMember.State.FAILED)),
            texts(group, roll.openMembers())
                .filter(text -> operatorInformed || group.notes().accepts(text))));
  }

  private Stream<String> texts(GroupReader group, List<GroupMember> machines) {
    return textsByMachine(group, machines).values().stream().flatMap(Set::stream).distinct();
  }

  private Map<Author, Set<String>> textsByMachine(GroupReader group, List<GroupMember> machines) {
    return machines.isEmpty() || !group.plan().isRoll()
        ? Map.of()
        : scripts.textsByMachine(
            group.plan().action(), machines.stream().map(GroupMember::machine).toList());
  }

  @Override
  public RemediationHandler handler(Action action, Job.RunAction job, RemediationHandler handler) {
    if (!SharedScript.isSharedScript(action) || job.term() == Job.RunAction.NO_TASK_TERM) {
      return handler;
    }
    return (parameters, dryRun, deadlineNanos) -> {
      if (!mayRun(job.task().key(), action.fixed().get(SharedScript.TEXT))) {
        throw RemedyException.untried(
            "not run: the roll has not tested this version of the script");
      }
      return handler.run(parameters, dryRun, deadlineNanos);
    };
  }

  /**
   * Whether a task may run this script version. A task that an operator has retried or reopened
   * always may.
   */
  private boolean mayRun(TaskKey key, String text) {
    NodeClient client = context.client();
    return client
        .query(node ->
            node.ledger()
                .task(key)
                .filter(task -> task.gen() == 0 && task.specEntry().equals(task.create()))
                .flatMap(task -> GroupTasks.head(task, node.ledger()::task)))
        .flatMap(head -> GroupReader.of(client, GroupHooks.NONE, head.id().key()))
        .map(group -> group.notes().mayAccept(text))
        .orElse(true);
  }
}
