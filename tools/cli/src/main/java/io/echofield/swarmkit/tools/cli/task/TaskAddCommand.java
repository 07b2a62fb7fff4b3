package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.task.TaskAdded;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.DurationArgument;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.Prompt;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.Table;
import io.echofield.swarmkit.tools.show.TaskFormatter;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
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
      "actions. If the command times out, repeat it: it will not add a duplicate.",
      "Without --on, --all, --any or --label this node runs it. With --label alone, one machine",
      "that has the label does. For several machines, one group ID covers all their tasks."
    },
    footerHeading =
        "%nWith --wait, exit code 1 unless it is done; 2 if only offline machines"
            + " remain.%n%nExamples%n",
    footer = {
      "  echofield task add notify --param text=\"check the pump\"",
      "  echofield task add notify --on node-b --param text=hello --expires 2h",
      "  echofield task add notify --label site=north --param text=\"look at the mast\"",
      "  echofield task add update-maps --on van-2 --wait",
      "  echofield task add update-maps --all --label site=north --wait",
      "  echofield task add update-maps --on 'van-*' --batch 10 --wait",
      "  echofield task add collect-diagnostics --any --after 3f2a"
    })
public final class TaskAddCommand extends AddingCommand {
  @Parameters(paramLabel = "ACTION", description = "the action to run; the node must know it")
  private String action;

  @Option(
      names = "--param",
      paramLabel = "KEY=VALUE",
      description = "a parameter of the action; may be repeated")
  private Map<String, String> parameters = new LinkedHashMap<>();

  @Option(
      names = "--idempotent",
      description = "safe to run twice, so another node may take over if one disappears (default)")
  private boolean idempotent;

  @Option(
      names = "--exclusive",
      description =
          "never repeated once started, even if the outcome is unknown; with --any or --label it "
              + "needs --yes, because two nodes may both run it during a partition")
  private boolean exclusive;

  @Option(
      names = "--wait",
      description =
          "wait for the task and print its result; with several machines, do not wait for"
              + " offline ones")
  private boolean waits;

  @Override
  public Integer call() {
    checkMachines("task add " + action + " --all --batch 10");
    if (idempotent && exclusive) {
      throw new Failure(
          Exit.USAGE, "--idempotent and --exclusive are mutually exclusive", "use one of them");
    }
    if (globals.isDryRun()) {
      return dryRun(newTaskRequest("task.check"), "add a task \"" + action + "\" for");
    }
    AgentRequest add = newTaskRequest("task.add").withIf(confirmsReboots(), "risked", true);
    return waits
        ? addAndWait(add)
        : add.require(requirement(false)).print((doc, colours, now) -> lines(doc, now));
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
        newTaskRequest("task.check")
            .require(requirement(true))
            .sendChecked()
            .as(TaskAdded.OfGroup.class)
            .nodes();
    if (names.size() > 1) {
      Paragraph.lines(
              "This reboots "
                  + Table.printable(MessageCatalog.joinNames(names))
                  + ", one at a time.")
          .forEach(globals.terminal().err()::println);
      Prompt.requireYes(globals, "Reboot " + DryRun.formatCount(names) + "?");
    }
    return names.size() > 1;
  }

  private int addAndWait(AgentRequest add) {
    try (AgentCalls agent = globals.agent(requirement(true))) {
      AnswerFields added = add.sendChecked(agent);
      HintPrinter.print(globals, lines(added, Instant.now()));
      return new TaskWait(globals, agent, added.as(TaskAdded.class).id().orElse("")).awaitEnd();
    }
  }

  private AgentRequest newTaskRequest(String call) {
    // Users often type the script's file name, which may contain underscores.
    return taskRequest(call, action.replace('_', '-'), parameters, exclusive);
  }

  private List<String> lines(AnswerFields answer, Instant now) {
    printNotices(answer);
    TaskAdded task = answer.as(TaskAdded.class);
    HintPrinter.print(globals, TaskFormatter.explainRetry(task, answer.text("unanswered_at"), now));
    if (hasExpiry() && !task.addedBefore().orElse(false)) {
      String span = DurationArgument.formatRounded(expires);
      HintPrinter.print(globals, List.of("It expires unless it starts within " + span + "."));
    }
    return TaskFormatter.formatAdded(task);
  }
}
