package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.task.TaskAdded;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.DurationArgument;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.MachineOptions;
import io.echofield.swarmkit.tools.cli.Prompt;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.Table;
import io.echofield.swarmkit.tools.show.TaskFormatter;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = {
      "echofield task add ACTION [--on NODE | --all | --any] [--batch N]",
      "                        [--param KEY=VALUE]... [--priority N] [--expires TIME]",
      "                        [--after ID] [--idempotent | --exclusive] [--unchecked]",
      "                        [--label KEY=VALUE]... [--wait]"
    },
    description = {
      "Adds a task. When the command returns, the task is stored on this node's disk.",
      "Other nodes receive it when a link allows. \"echofield task actions\" lists the possible",
      "actions. If no answer comes in time, type the same command again: it adds nothing twice.",
      "Without --on, --all, --any or --label this node runs it. With --label alone, one machine",
      "that has the label does. For several machines, one ID names their tasks together."
    },
    footerHeading =
        "%nWith --wait, exit code 1 unless it is done; 2 if only absent machines are left.%n%nExamples%n",
    footer = {
      "  echofield task add notify --param text=\"check the pump\"",
      "  echofield task add notify --on node-b --param text=hello --expires 2h",
      "  echofield task add notify --label site=north --param text=\"look at the mast\"",
      "  echofield task add update-maps --on van-2 --wait",
      "  echofield task add update-maps --all --label site=north --wait",
      "  echofield task add update-maps --on 'van-*' --batch 10 --wait",
      "  echofield task add collect-diagnostics --any --after 3f2a"
    })
public final class TaskAddCommand extends Subcommand {
  @Parameters(paramLabel = "ACTION", description = "the action to run; the node must know it")
  private String action;

  @Mixin private MachineOptions machines;

  @Option(names = "--any", description = "run it on any one node, whichever is free first")
  private boolean any;

  @Option(
      names = "--batch",
      paramLabel = "N",
      description =
          "of several machines, N at a time; a failure or a machine that falls silent stops the rest")
  private Integer batch;

  @Option(
      names = "--param",
      paramLabel = "KEY=VALUE",
      description = "a parameter of the action; may be repeated")
  private Map<String, String> parameters = new LinkedHashMap<>();

  @Option(
      names = "--priority",
      paramLabel = "N",
      description = "0 to 9; highest first, then oldest first (default: 4)")
  private Integer priority;

  @Option(
      names = "--expires",
      paramLabel = "TIME",
      description = "do not start it later than this from now: 30s, 5m, 2h, 1d")
  private Duration expires;

  @Option(
      names = "--after",
      paramLabel = "ID",
      description =
          "start it only when that task is done; after a group, each machine waits for its own task")
  private String after;

  @Option(
      names = "--idempotent",
      description =
          "a second run does no harm, so another node may take over if one disappears (default)")
  private boolean idempotent;

  @Option(
      names = "--exclusive",
      description =
          "never repeated once started, even if the outcome is unknown; with --any or --label it "
              + "needs --yes, because two nodes may both run it during a partition")
  private boolean exclusive;

  @Option(
      names = "--unchecked",
      description = "add it even if its node cannot run it or will refuse it")
  private boolean unchecked;

  @Option(
      names = "--wait",
      description =
          "wait for its end and print its result; of several machines, not for absent ones")
  private boolean waits;

  @Override
  public Integer call() {
    if (batch != null && (!machines.isSeveral() || batch < 1)) {
      throw new Failure(
          Exit.USAGE,
          "--batch needs several machines and a number from 1 on",
          "for example: echofield task add " + action + " --all --batch 10");
    } else if (any && machines.isSeveral()) {
      throw new Failure(
          Exit.USAGE, "a task is for several machines or for any one, not both", "leave out --any");
    } else if (machines.hasNames()
        && (any || (!machines.isSeveral() && !machines.labels().isEmpty()))) {
      throw new Failure(
          Exit.USAGE,
          "a task is for one node or for any, not both",
          "use either --on or --any and --label");
    } else if (idempotent && exclusive) {
      throw new Failure(
          Exit.USAGE, "--idempotent and --exclusive contradict each other", "use one of them");
    }
    if (globals.isDryRun()) {
      return check();
    }
    AgentRequest add = task("task.add").withIf(confirmsReboots(), "risked", true);
    return waits
        ? addAndWait(add)
        : add.effort(effort(false)).print((doc, colours, now) -> lines(doc, now));
  }

  private AgentRequirement effort(boolean onlyRunning) {
    AgentRequirement usual =
        machines.isSeveral() ? AgentRequirement.MANY_MACHINES : AgentRequirement.USUAL;
    return new AgentRequirement(usual.timeout(), false, onlyRunning);
  }

  /**
   * Asks before several machines reboot. Without a terminal and {@code --yes}, the agent refuses.
   */
  private boolean confirmsReboots() {
    if (!machines.isSeveral() || !action.equals(Orders.REBOOT)) {
      return false;
    } else if (globals.isYes() || !Prompt.isPossible(globals)) {
      return globals.isYes();
    }
    List<String> names =
        task("task.check").effort(effort(true)).ask().as(TaskAdded.OfGroup.class).nodes();
    if (names.size() > 1) {
      Paragraph.lines(
              "This reboots " + Table.printable(MessageCatalog.names(names)) + ", one at a time.")
          .forEach(globals.terminal().err()::println);
      Prompt.require(globals, "Reboot " + DryRun.counted(names) + "?");
    }
    return names.size() > 1;
  }

  private int addAndWait(AgentRequest add) {
    try (AgentCalls agent = globals.agent(effort(true))) {
      AnswerFields added = add.ask(agent);
      HintPrinter.print(globals, lines(added, Instant.now()));
      return new TaskWait(globals, agent, added.as(TaskAdded.class).id().orElse("")).untilEnd();
    }
  }

  /** Lets the agent check the task without adding it, with the same errors. */
  private int check() {
    AnswerFields checked = task("task.check").effort(effort(false)).ask();
    notice(checked);
    TaskAdded.OfGroup group = checked.as(TaskAdded.OfGroup.class);
    List<String> names = group.nodes();
    String where =
        machines.isSeveral()
            ? "each of "
                + DryRun.counted(names)
                + group.batch().map(size -> ", " + size + " at a time").orElse("")
            : machines.hasNames()
                ? machines.names()
                : any || machines.isGiven() ? "any node" : "this node";
    String end = expires == null ? "" : " that expires in " + DurationArgument.inSeconds(expires);
    return DryRun.say(globals, "add a task \"" + action + "\" for " + where + end, names);
  }

  private AgentRequest task(String call) {
    return request(call)
        .with("action", action.replace('_', '-')) // people type the name of the script's file
        .with("on", machines.hasNames() ? machines.names() : null)
        .withIf(any, "any", true)
        .withIf(!machines.labels().isEmpty(), "labels", machines.labels())
        .with("batch", batch)
        .with("params", parameters)
        .with("priority", priority)
        .with("expires_s", expires == null ? null : DurationArgument.seconds(expires))
        .with("after", after)
        .withIf(exclusive, "exclusive", true)
        .withIf(exclusive && globals.isYes(), "risked", true)
        .with(unchecked ? "unchecked" : "check", true);
  }

  private List<String> lines(AnswerFields answer, Instant now) {
    notice(answer);
    TaskAdded task = answer.as(TaskAdded.class);
    HintPrinter.print(globals, TaskFormatter.addedBefore(task, answer.text("unanswered_at"), now));
    if (expires != null && !task.addedBefore().orElse(false)) {
      String span = DurationArgument.inSeconds(expires);
      HintPrinter.print(globals, List.of("It expires unless it starts within " + span + "."));
    }
    return TaskFormatter.added(task);
  }

  private void notice(AnswerFields answer) {
    HintPrinter.notice(globals, answer);
    if (!any && !machines.hasNames() && machines.isGiven()) {
      HintPrinter.print(
          globals, List.of("One machine with that label runs it. For all of them, add --all."));
    }
  }
}
