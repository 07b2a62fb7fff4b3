package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.Lists;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands that list and forget nodes. */
public final class NodeCommands {
  private NodeCommands() {}

  @Command(
      customSynopsis = "echofield node list [-o json|jsonl]",
      description = {
        "Lists every node that this one knows, with its state and the reason.",
        "No node is ever forgotten because of time: one that stays away shows as silent or",
        "offline."
      },
      footer = {
        "  echofield node list",
        "  echofield node list -o jsonl | grep '\"state\":\"offline\"'"
      })
  public static final class Listing extends Subcommand {
    @Override
    public Integer call() {
      return request("node.list").print("nodes", Lists::nodes);
    }
  }

  @Command(
      customSynopsis = "echofield node forget NODE [-o json]",
      description = {
        "Removes a node that is gone for good from the lists.",
        "Its tasks stay. If it returns, it is listed again; in a closed swarm, use \"swarm",
        "remove\" to keep it out."
      },
      footer = "  echofield node forget van-1")
  public static final class Forget extends Subcommand {
    @Parameters(paramLabel = "NODE", description = "a name from node list")
    private String node;

    @Override
    public Integer call() {
      String removed = " is removed from the lists; it returns if it sends messages again";
      return request("node.forget")
          .with("node", node)
          .intent("forget " + node)
          .print((doc, colours, now) -> List.of(doc.text("node") + removed));
    }
  }
}
