package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.record.PartChain;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.order.GroupTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Writes the entries of groups. Must not be called on the driver thread. */
final class GroupWriter {
  private final NodeClient client;

  GroupWriter(NodeClient client) {
    this.client = client;
  }

  void addNote(GroupReader group, GroupNote note) {
    client.write(new Command.AddNote(group.key(), note.text()));
  }

  void stop(GroupReader group, String cause) {
    client.write(new Command.AddNote(group.key(), group.notes().stopNote(cause)));
  }

  /**
   * Adds the tasks for the given machines. Each commit includes the note that lists its tasks. All
   * commands are queued together, so that they do not wait behind the results of earlier tasks.
   */
  void add(GroupReader group, List<GroupMember> machines) {
    List<Command> commands = new ArrayList<>();
    for (List<GroupMember> some : PartChain.slices(machines, GroupNotes.TASKS_MAX)) {
      List<Integer> indexes = some.stream().map(GroupMember::index).toList();
      List<Command.AddTask> tasks =
          group.plan().after().isEmpty()
              ? indexes.stream()
                  .map(index -> group.plan().task(group.key(), index, Optional.empty()))
                  .toList()
              : client.query(node ->
                  indexes.stream()
                      .map(index ->
                          group.plan().task(group.key(), index, group.prerequisite(node, index)))
                      .toList());
      boolean carried = some.stream().allMatch(GroupMember::isCarried);
      commands.add(
          new Command.AddTasks(
              tasks, group.key(), keys -> new GroupNote.Added(indexes, keys, carried).text()));
    }
    client.commands(commands, "task").forEach(ApiAnswer::orRefuse);
  }

  /** Cancels the tasks that are not done, and returns their number. */
  int cancel(GroupReader group, List<GroupMember> machines, String reason) {
    return change(
        group,
        machines,
        task -> TaskSteps.cancel(task, reason).isPresent(),
        task -> new Command.CancelTask(task.id().key(), reason));
  }

  /** Cancels the unfinished transfers of input to these machines. */
  void cancelInputs(GroupReader group, List<GroupMember> machines, String reason) {
    List<Command> commands = new ArrayList<>();
    client.forEachSlice(
        machines,
        (node, slice) ->
            slice.stream()
                .flatMap(one -> group.openInputs(node, one.index()))
                .forEach(put -> commands.add(new Command.CancelTask(put.id().key(), reason))));
    var _ = apply(commands);
  }

  /** Cancels the failed tasks of a replaced roll, with a reason that preserves each failure. */
  void dismiss(GroupReader group, List<GroupMember> failed) {
    var _ =
        change(
            group,
            failed,
            task -> task.status() == TaskStatus.FAILED,
            task ->
                new Command.CancelTask(task.id().key(), ReplacedRoll.failureReason(task.reason())));
  }

  /** Gives the failed tasks one more attempt, and returns their number. */
  int retry(GroupReader group, List<GroupMember> machines) {
    return change(
        group,
        machines,
        task -> TaskSteps.retry(task).isPresent(),
        task -> new Command.RetryTask(task.id().key()));
  }

  /** Approves the tasks that have not ended, and returns their number. */
  int approve(GroupReader group, List<GroupMember> machines) {
    return change(
        group,
        machines,
        task -> TaskSteps.approve(task).isPresent(),
        task -> new Command.ApproveTask(task.id().key()));
  }

  private int change(
      GroupReader group,
      List<GroupMember> machines,
      Predicate<TaskView> isLegal,
      Function<TaskView, Command> command) {
    List<TaskView> tasks = new ArrayList<>();
    client.forEachSlice(
        machines,
        (node, slice) -> slice.forEach(one -> group.task(node, one.index()).ifPresent(tasks::add)));
    tasks.addAll(replacementTasks(group, machines));
    return apply(tasks.stream().filter(isLegal).map(command).toList());
  }

  /** Returns the number of commands that have changed their task. */
  private int apply(List<Command> commands) {
    int changed = 0;
    for (ApiAnswer answer : client.commands(commands, "task")) {
      // FAILED means that the task has ended in the meantime, so it is skipped.
      if (answer.exit() != Exit.FAILED) {
        answer.orRefuse();
        changed++;
      }
    }
    return changed;
  }

  /** Returns the replacement tasks that {@code swarm replace} added for the given machines. */
  private List<TaskView> replacementTasks(GroupReader group, List<GroupMember> machines) {
    List<Bytes> salts =
        client.query(node ->
            machines.stream()
                .filter(one -> one.hasTask() && node.roster().member(one.machine()).isEmpty())
                .map(one -> GroupTasks.salt(group.key(), one.index()))
                .toList());
    List<TaskView> moved = new ArrayList<>();
    if (!salts.isEmpty()) {
      client.forEachTask(
          group.plan().action(),
          (node, task) -> {
            if (task.target().filter(group::includes).isEmpty()
                && salts.contains(task.body().salt())
                && node.ledger().isOperator(task.creator())
                && node.ledger().mayManage(node.self(), task)) {
              moved.add(task);
            }
          });
    }
    return moved;
  }
}
