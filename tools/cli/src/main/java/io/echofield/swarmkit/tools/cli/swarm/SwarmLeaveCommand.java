package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.membership.answers.SwarmLeft;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.Prompt;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.SwarmFormatter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

@Command(
    customSynopsis = "echofield swarm leave [--yes] [-o json]",
    description = {
      "Removes this machine from its closed swarm.",
      "It then belongs to no closed swarm, keeps its open tasks, and forgets its links to the",
      "swarm. The last machine dissolves the swarm. To leave for another swarm, run \"join",
      "--leave CODE\". The only base of other members must confirm at a terminal, without --yes."
    },
    footer = "  echofield swarm leave")
public final class SwarmLeaveCommand extends Subcommand {
  private static final String CALL = "swarm.leave";

  @Override
  public Integer call() {
    try (AgentCalls agent = globals.agent(AgentRequirement.RESTART)) {
      ApiAnswer plan = agent.call(CALL, Map.of("dry_run", true));
      // Only a typed answer gives up a swarm: --yes in a script must not do that.
      boolean abandons =
          plan.exit() == Exit.DENIED && !globals.isYes() && Prompt.isPossible(globals);
      if (abandons) {
        ApiAnswer forced = agent.call(CALL, Map.of("dry_run", true, "abandon", true));
        plan = forced.isError() ? plan : forced;
      }
      if (plan.isError() || globals.isDryRun()) {
        return print(
            plan, (doc, colours, now) -> SwarmFormatter.formatLeavePlan(doc.as(SwarmLeft.class)));
      }
      if (!globals.isYes()) {
        confirm(AnswerFields.of(plan).as(SwarmLeft.class));
      }
      ApiAnswer answer =
          request(CALL)
              .withIf(abandons, "abandon", true)
              .withProgress("leaving the swarm")
              .send(agent);
      return print(
          answer, (doc, colours, now) -> SwarmFormatter.formatLeft(doc.as(SwarmLeft.class)));
    }
  }

  private void confirm(SwarmLeft plan) {
    List<String> lines = SwarmFormatter.formatLeavePlan(plan);
    if (!Prompt.isPossible(globals)) {
      throw new Failure(
          Exit.USAGE,
          String.join(" ", lines) + " Nothing was changed",
          "to continue, run: echofield swarm leave --yes");
    }
    HintPrinter.print(globals, lines);
    Prompt.requireYes(globals, "Leave the swarm?");
  }
}
