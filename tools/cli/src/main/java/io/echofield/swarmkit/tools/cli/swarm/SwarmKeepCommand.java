package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.retention.KeepPoll;
import io.echofield.swarmkit.feature.retention.RetentionState;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Prompt;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.SwarmFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = "echofield swarm keep [N|all] [--yes] [-o json]",
    description = {
      "Lets the swarm forget all but its newest N finished tasks.",
      "This limits disk use, heap use and the time to join. The base archives the older"
          + " tasks. Unfinished",
      "tasks and shared settings stay. Nothing is forgotten until all members have confirmed",
      "that they support it.",
      "Without N it shows what the swarm keeps."
    },
    footer = {
      "  echofield swarm keep 100000       about 100 MB on each machine",
      "  echofield swarm keep all          stop forgetting tasks",
      "  echofield task list --archived    on the base"
    })
public final class SwarmKeepCommand extends Subcommand {
  private static final String CALL = "swarm.keep";
  private static final long WAIT_MILLIS = 10_000;
  private static final long POLL_MILLIS = 250;

  @Parameters(
      paramLabel = "N",
      arity = "0..1",
      description = "finished tasks to keep, at least 100; or all")
  private String tasks;

  @Override
  public Integer call() throws InterruptedException {
    if (tasks == null) {
      return request(CALL)
          .print((doc, colours, now) ->
              SwarmFormatter.retention(doc.as(RetentionState.class), colours));
    }
    long number = parse(tasks);
    try (AgentCalls agent = globals.agent(AgentRequirement.RESTART)) {
      RetentionState before = state(agent.call(CALL, Map.of("tasks", number, "check", true)));
      if (globals.isDryRun()) {
        return DryRun.print(globals, "keep " + tasks + " finished tasks");
      }
      if (number > 0 && number < before.keep().orElse(Long.MAX_VALUE)) {
        confirm(number);
      }
      ApiAnswer answer = agent.call(CALL, Map.of("tasks", number));
      for (long waited = 0; waited < WAIT_MILLIS && awaitsAnswers(answer); waited += POLL_MILLIS) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        answer = agent.call(CALL, Map.of());
      }
      return print(
          answer,
          (doc, colours, now) -> SwarmFormatter.retention(doc.as(RetentionState.class), colours));
    }
  }

  /** Parses the number of tasks to keep. Returns 0 for {@code all}. */
  static long parse(String typed) {
    String digits = typed.replaceAll("[,_]", "");
    long number = digits.matches("[0-9]{1,9}") ? Long.parseLong(digits) : -1;
    if (typed.equals("all")) {
      return 0;
    } else if (number < KeepPoll.TASKS_MIN || number > KeepPoll.TASKS_MAX) {
      throw new Failure(
          Exit.USAGE,
          "the number of tasks must be 100 to 100,000,000 or all, not \"" + typed + "\"",
          "echofield swarm keep 100000");
    }
    return number;
  }

  private static boolean awaitsAnswers(ApiAnswer answer) {
    return !SwarmFormatter.unansweredMembers(state(answer).waitingFor(), true).isEmpty();
  }

  private void confirm(long number) {
    Prompt.confirm(
        globals,
        List.of("Older tasks will only be in the archive on this machine."),
        Texts.format("Keep only the newest %,d finished tasks?", number));
  }

  private static RetentionState state(ApiAnswer answer) {
    return AnswerPrinter.check(answer).as(RetentionState.class);
  }
}
