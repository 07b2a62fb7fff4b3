package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.task.TaskAdded;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.DurationArgument;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.MachineOptions;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base class of commands that add a task, with the options for where and when it runs. */
abstract class AddingCommand extends Subcommand {

  @Mixin MachineOptions machines;

  @Option(names = "--any", description = "run it on any one node, whichever is free first")
  boolean any;

  @Option(
      names = "--batch",
      paramLabel = "N",
      description = "run on N machines at a time; stop if one fails or goes silent")
  private Integer batch;

  @Option(
      names = "--priority",
      paramLabel = "N",
      description = "0 to 9; highest first, then oldest first (default: 4)")
  private Integer priority;

  @Option(
      names = "--expires",
      paramLabel = "TIME",
      converter = DurationArgument.OrNever.class,
      description = "expire unless started within this time: 30s, 5m, 2h, 1d, never")
  Duration expires;

  @Option(
      names = "--after",
      paramLabel = "ID",
      description =
          "start it only when that task is done; after a group, each machine waits for its own task")
  private String prerequisiteId;

  @Option(
      names = "--unchecked",
      description = "add it even if its node cannot run it or will refuse it")
  private boolean unchecked;

  /**
   * Rejects conflicting machine options. {@code example} shows a valid use of {@code --batch} in
   * the error.
   */
  final void checkMachines(String example) {
    if (batch != null && (!machines.isSeveral() || batch < 1)) {
      throw new Failure(
          Exit.USAGE,
          "--batch needs several machines and must be at least 1",
          "for example: echofield " + example);
    } else if (any && machines.isSeveral()) {
      throw new Failure(Exit.USAGE, "--any cannot be used with several machines", "omit --any");
    } else if (machines.hasNames()
        && (any || (!machines.isSeveral() && !machines.labels().isEmpty()))) {
      throw new Failure(
          Exit.USAGE,
          "--on NODE cannot be used with --any or --label",
          "use either --on or --any and --label");
    }
  }

  final boolean hasExpiry() {
    return expires != null && !expires.isZero();
  }

  /** Returns the call that adds or checks the task. */
  final AgentRequest taskRequest(
      String call, String action, Map<String, String> parameters, boolean exclusive) {
    return request(call)
        .with("action", action)
        .with("on", machines.hasNames() ? machines.names() : null)
        .withIf(any, "any", true)
        .withIf(!machines.labels().isEmpty(), "labels", machines.labels())
        .with("batch", batch)
        .with("params", parameters)
        .with("priority", priority)
        .with("expires_s", expires == null ? null : DurationArgument.seconds(expires))
        .with("after", prerequisiteId)
        .withIf(exclusive, "exclusive", true)
        .withIf(exclusive && globals.isYes(), "risked", true)
        .with(unchecked ? "unchecked" : "check", true);
  }

  final AgentRequirement requirement(boolean mustBeRunning) {
    AgentRequirement base =
        machines.isSeveral() ? AgentRequirement.MANY_MACHINES : AgentRequirement.DEFAULT;
    return new AgentRequirement(base.timeout(), false, mustBeRunning);
  }

  /** Implements {@code --dry-run}: the agent validates the task without adding it. */
  final int dryRun(AgentRequest check, String what) {
    AnswerFields checked = check.require(requirement(false)).sendChecked();
    printNotices(checked);
    TaskAdded.OfGroup group = checked.as(TaskAdded.OfGroup.class);
    List<String> names = group.nodes();
    String where;
    if (machines.isSeveral()) {
      where =
          "each of "
              + DryRun.formatCount(names)
              + group.batch().map(size -> ", " + size + " at a time").orElse("");
    } else if (machines.hasNames()) {
      where = machines.names();
    } else {
      where = any || machines.isGiven() ? "any node" : "this node";
    }
    String end = hasExpiry() ? " that expires in " + DurationArgument.formatRounded(expires) : "";
    return DryRun.print(globals, what + " " + where + end, names);
  }

  final void printNotices(AnswerFields answer) {
    HintPrinter.notice(globals, answer);
    if (!any && !machines.hasNames() && machines.isGiven()) {
      HintPrinter.print(
          globals, List.of("One machine with that label runs it. For all of them, add --all."));
    }
  }
}
