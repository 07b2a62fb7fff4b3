package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Lookup;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.core.alarm.AlarmSettings;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.GroupTasks;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.OnDemandTimer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Answers the calls about tasks that name several machines or a group, and runs this node's groups.
 */
final class GroupFeature implements Feature {
  private final FeatureContext node;
  private final NodeClient client;
  private final RollTexts texts;
  private final GroupRunner runner;
  private final GroupCreation creation;
  private final RebootReport reboot;
  private final OnDemandTimer rebootTimer;

  GroupFeature(FeatureContext node, AlarmSettings alarms, RollTexts texts) {
    this.node = node;
    this.client = new NodeClient(node.driver());
    this.texts = texts;
    this.runner = new GroupRunner(node, client, texts, alarms.silentAfterMillis());
    this.creation = new GroupCreation(node, client, runner);
    this.reboot = new RebootReport(node);
    this.rebootTimer = new OnDemandTimer("reboot-report", reboot::report);
  }

  @Override
  public void start() {
    if (node.isLive() && node.swarmTitle().isPresent()) {
      runner.start();
    }
    if (node.isLive() && reboot.isDue()) {
      rebootTimer.plan(0);
    }
  }

  @Override
  public Optional<Map<String, Object>> answer(String call, Arguments arguments) {
    return switch (call) {
      case "task.add", "task.check" -> addOrCheck(call, arguments);
      case "task.list" ->
          GroupList.isWanted(arguments)
              ? Optional.of(
                  new GroupList(client, node.api().tasks()).answer(arguments, runner.unfinished()))
              : Optional.empty();
      case "task.show", "why.task", "task.cancel", "task.retry", "task.approve", "task.reopen" ->
          group(arguments.text("id")).map(group -> answer(call, arguments, group));
      default -> Optional.empty();
    };
  }

  private Map<String, Object> answer(String call, Arguments arguments, GroupReader group) {
    return switch (call) {
      case "task.show" ->
          whole(group, new GroupDocuments(client, node.api().tasks(), group).show());
      case "why.task" -> whole(group, new GroupDocuments(client, node.api().tasks(), group).why());
      case "task.cancel" -> {
        Row answer =
            runner.between(
                () ->
                    new GroupChanges(client, group)
                        .cancel(arguments.optionalText("reason").orElse("")));
        yield new GroupDocuments(client, node.api().tasks(), group).cancelled(answer);
      }
      case "task.retry" -> runner.between(() -> new GroupChanges(client, group).retry(texts));
      case "task.approve" -> runner.between(() -> new GroupChanges(client, group).approve());
      default ->
          throw new CallRefusal(
              Exit.FAILED,
              "a group cannot be reopened",
              "add it again, or run the failed ones again: echofield task retry "
                  + group.key().brief());
    };
  }

  private Optional<Map<String, Object>> addOrCheck(String call, Arguments arguments) {
    Optional<GroupReader> earlier = arguments.optionalText("after").flatMap(this::group);
    if (MachineChoice.of(arguments).isSeveral()) {
      return Optional.of(
          call.equals("task.add") ? creation.add(arguments) : creation.check(arguments));
    } else if (arguments.optionalText("batch").isPresent()) {
      throw new CallRefusal(
          Exit.USAGE,
          "--batch needs several machines",
          "add --all, or --on with a list or a pattern");
    }
    // The core would wait for the head, which is done from the start.
    return earlier.map(
        group ->
            node.api().call(call, creation.afterOwnTask(arguments, group)).orRefuse().document());
  }

  /** Refuses an answer if the group was forgotten while it was read, since parts may be missing. */
  private Row whole(GroupReader group, Row answer) {
    if (client.ask(core -> core.ledger().floor().forgets(group.head().create()))) {
      throw new CallRefusal(
          Exit.FAILED,
          "the swarm has just forgotten that group",
          "ask on the base, which has the archive");
    }
    return answer;
  }

  private Optional<GroupReader> group(String id) {
    TaskView task = client.ask(core -> new Lookup(core).task(id));
    if (!task.body().action().equals(InternalTasks.GROUP) || !task.counts()) {
      return Optional.empty();
    }
    return Optional.of(
        GroupReader.of(client, task.id().key())
            .orElseThrow(
                () ->
                    new CallRefusal(
                        Exit.FAILED,
                        "this node does not have all of that group yet",
                        "try again later, or on the node that added it")));
  }

  @Override
  public void describe(String call, Map<String, Object> answer) {
    if (call.equals("task.show")
        && !answer.containsKey("machines")
        && answer.get("task") instanceof Row task) {
      TaskKey key = new TaskId(Bytes.ofHex(task.get("id").toString())).key();
      task.with("group", client.ask(core -> head(core, key)).map(head -> head.id().toString()));
    }
  }

  private static Optional<TaskView> head(SwarmNode core, TaskKey key) {
    return core.ledger().task(key).flatMap(task -> GroupTasks.head(task, core.ledger()::task));
  }

  @Override
  public List<RecordType<?>> records() {
    return List.of(GroupPlan.TYPE, GroupPlan.PART);
  }

  @Override
  public List<Reason> problems() {
    return runner.problems();
  }

  @Override
  public void stop() {
    runner.close();
    rebootTimer.close();
  }
}
