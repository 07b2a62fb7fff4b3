package io.echofield.swarmkit.tools.cli.task;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.DurationArgument;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Table;
import io.echofield.swarmkit.tools.show.TaskFormatter;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = {
      "echofield task add ACTION [--on NODE | --any | --label KEY=VALUE...]",
      "                        [--param KEY=VALUE]... [--priority N] [--expires TIME]",
      "                        [--after ID] [--idempotent | --exclusive] [--unchecked]",
      "                        [--wait]"
    },
    description = {
      "Adds a task. When the command returns, the task is stored on this node's disk.",
      "Other nodes receive it when a link allows. \"echofield task actions\" lists the possible",
      "actions. If no answer comes in time, type the same command again: it adds nothing twice."
    },
    footer = {
      "  echofield task add notify --param text=\"check the pump\"",
      "  echofield task add notify --on node-b --param text=hello --expires 2h",
      "  echofield task add notify --label site=north --param text=\"look at the mast\"",
      "  echofield task add update-maps --on van-2 --wait",
      "  echofield task add collect-diagnostics --any --after 3f2a"
    })
public final class TaskAddCommand extends Subcommand {
  @Parameters(paramLabel = "ACTION", description = "the action to run; the node must know it")
  private String action;

  @Option(
      names = "--on",
      paramLabel = "NODE",
      description = "run it on this node (default: this one)")
  private String on;

  @Option(names = "--any", description = "run it on any one node, whichever is free first")
  private boolean any;

  @Option(
      names = "--label",
      paramLabel = "KEY=VALUE",
      description = "like --any, but only nodes with this label; up to 4 times")
  private Map<String, String> labels = new LinkedHashMap<>();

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
      description = "start it only when that task is done; the first digits of its ID, at least 4")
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
      description = "wait for its end and print its result; exit code 1 unless it is done")
  private boolean waits;

  @Override
  public Integer call() {
    if (on != null && (any || !labels.isEmpty())) {
      throw new Failure(
          Exit.USAGE,
          "a task is for one node or for any, not both",
          "use either --on or --any and --label");
    } else if (idempotent && exclusive) {
      throw new Failure(
          Exit.USAGE, "--idempotent and --exclusive contradict each other", "use one of them");
    }
    return globals.isDryRun()
        ? check()
        : waits ? addAndWait() : task("task.add").print((doc, colours, now) -> lines(doc, now));
  }

  private int addAndWait() {

    try (AgentCalls agent = globals.agent(AgentRequirement.RUNNING)) {
      AnswerFields added = AnswerPrinter.check(task("task.add").send(agent));
      HintPrinter.print(globals, lines(added, Instant.now()));
      return new TaskWait(globals, agent, added.text("id")).untilEnd();
    }
  }

  /** Lets the agent check the task without adding it, with the same errors. */
  private int check() {

    try (AgentCalls agent = globals.agent()) {
      notice(AnswerPrinter.check(task("task.check").send(agent)));
    }
    String where = any || !labels.isEmpty() ? "any node" : on == null ? "this node" : on;
    String end = expires == null ? "" : " that expires in " + DurationArgument.inSeconds(expires);
    return DryRun.say(globals, "add a task \"" + action + "\" for " + where + end);
  }

  private AgentRequest task(String call) {
    return request(call)
        .with("action", action)
        .with("on", on)
        .withIf(any, "any", true)
        .withIf(!labels.isEmpty(), "labels", labels)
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
    HintPrinter.print(globals, TaskFormatter.addedBefore(answer, now));
    if (expires != null && !answer.flag("added_before")) {
      String span = DurationArgument.inSeconds(expires);
      HintPrinter.print(globals, List.of("It expires unless it starts within " + span + "."));
    }
    return TaskFormatter.added(answer);
  }

  private void notice(AnswerFields answer) {
    if (answer.has("notice") && !globals.isQuiet()) {
      String notice = Table.printable(answer.text("notice"));
      globals.terminal().err().println("echofield: " + notice);
    }
  }
}
