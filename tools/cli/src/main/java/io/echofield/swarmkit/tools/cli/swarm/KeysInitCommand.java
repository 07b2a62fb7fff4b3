package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    customSynopsis = "echofield keys init [-n NODE] [--swarm NAME] [--no-authority] [-o json]",
    description = {
      "The older name of \"swarm create\".",
      "It does the same, and names the swarm after the first level of its topics."
    },
    footer = "  echofield keys init -n node-a")
public final class KeysInitCommand extends Subcommand {

  @Option(
      names = "--swarm",
      paramLabel = "NAME",
      description = "the swarm's name, first level of its topics (default: swarm)")
  private String swarm;

  @Option(
      names = "--no-authority",
      description = "delete the authority key, so that no machine can ever join or leave")
  private boolean noAuthority;

  @Override
  public Integer call() {
    Map<String, Object> arguments = new LinkedHashMap<>();
    StringBuilder command = new StringBuilder("echofield keys init");
    if (noAuthority) {
      arguments.put("no_authority", true);
      command.append(" --no-authority");
    }
    try (AgentCalls agent = globals.agent(SwarmClosing.REQUIREMENT)) {
      if (swarm == null) {
        AnswerFields status = AnswerFields.of(agent, "status");
        arguments.put("title", status.as(NodeStatus.class).swarm().name());
      } else {
        arguments.put("title", swarm);
        arguments.put("topic_root", swarm);
        command.append(" --swarm ").append(swarm);
      }
      return new SwarmClosing(globals, agent, command.toString())
          .run(arguments, "echofield.keys.init/1");
    }
  }
}
