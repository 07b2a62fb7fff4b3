package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.HealthFormatter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands about the health of nodes. */
public final class HealthCommands {
  private HealthCommands() {}

  @Command(
      customSynopsis = "echofield health show [NODE] [-o json]",
      description = "Shows the readings behind a node's state, as the node last reported them.",
      footer = {
        "  echofield health show           this node",
        "  echofield health show node-b    another one"
      })
  public static final class Show extends Subcommand {
    @Parameters(
        paramLabel = "NODE",
        arity = "0..1",
        description = "a node's name (default: this node)")
    private String node;

    @Override
    public Integer call() {
      return request("health.show").with("node", node).print(HealthFormatter::lines);
    }
  }
}
