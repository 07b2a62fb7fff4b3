package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.task.TaskWhy;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.TaskFormatter;
import io.echofield.swarmkit.tools.show.WhyHealthFormatter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands that explain a state in sentences. */
public final class WhyCommands {
  private WhyCommands() {}

  @Command(
      customSynopsis = "echofield why task ID",
      description = "Explains the state of a task: reason, since when, and next step.",
      footer = "  echofield why task 3f2a")
  public static final class Task extends Subcommand {
    @Parameters(paramLabel = "ID", description = "the task ID, or at least its first 4 digits")
    private String id;

    @Override
    public Integer call() {
      return request("why.task")
          .with("id", id)
          .print((doc, colours, now) -> TaskFormatter.why(doc.as(TaskWhy.class), colours, now));
    }
  }

  @Command(
      customSynopsis = "echofield why health [NODE] [-o json]",
      description = {
        "Explains why a machine is unhealthy, since when, and what its rules do.",
        "Also shows earlier attempts, and what helped other nodes with the same problem. For",
        "another machine it shows what this node knows, as \"why node\" does."
      },
      footer = {
        "  echofield why health          this machine",
        "  echofield why health van-2    another one"
      })
  public static final class Health extends Subcommand {
    @Parameters(
        paramLabel = "NODE",
        arity = "0..1",
        description = "a node's name (default: this node)")
    private String node;

    @Override
    public Integer call() {
      return node == null
          ? request("why.health").print("troubles", WhyHealthFormatter::lines)
          : WhyNodeCommand.explain(this, node);
    }
  }
}
