package io.echofield.swarmkit.tools.cli.link;

import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.LinkFormatter;
import io.echofield.swarmkit.tools.show.Lists;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands that show and remove links. */
public final class LinkCommands {
  private LinkCommands() {}

  @Command(
      customSynopsis = "echofield link list [-o json|jsonl]",
      description = {
        "Lists every link: up or down, since when, and why.",
        "Also shows its traffic and its pending entries. An entry is pending until a peer",
        "confirms that it has it. The figures for today, this month and the monthly estimate"
            + " include",
        "every byte on the wire."
      },
      footer = "  echofield link list -n node-a")
  public static final class Listing extends Subcommand {
    @Override
    public Integer call() {
      return request("link.list").print("links", Lists::links);
    }
  }

  @Command(
      customSynopsis = "echofield link show [NAME] [-o json]",
      description = {
        "Shows everything about one link.",
        "Its address, state and traffic, the peers on it, its limits, what it cannot carry,",
        "and what the owner of the broker or folder can read."
      },
      footer = "  echofield link show mast")
  public static final class Show extends Subcommand {
    @Parameters(
        paramLabel = "NAME",
        arity = "0..1",
        description = "a name from link list; not needed if there is only one link")
    private String name;

    @Override
    public Integer call() {
      return request("link.show").with("link", name).print(LinkFormatter::link);
    }
  }

  @Command(
      customSynopsis = "echofield link remove NAME [-o json]",
      description = {
        "Removes a link that \"join\" has saved, for example to a lost machine.",
        "To remove a link of the configuration file, delete it there. With --yes, removing the",
        "link \"local\" closes the broker that \"swarm create\" has started."
      },
      footer = "  echofield link remove base")
  public static final class Remove extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "a name from link list")
    private String name;

    @Override
    public Integer call() {
      return request("link.remove")
          .with("name", name)
          .withIf(globals.isYes() && name.equals(OwnLinks.LOCAL.text()), "close_broker", true)
          .require(AgentRequirement.RESTART)
          .withDryRunText("remove the link " + name)
          .print((doc, colours, now) -> List.of("the link " + doc.text("name") + " was removed"));
    }
  }
}
