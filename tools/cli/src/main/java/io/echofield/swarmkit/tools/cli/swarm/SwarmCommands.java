package io.echofield.swarmkit.tools.cli.swarm;

import io.echofield.swarmkit.app.membership.answers.MemberList;
import io.echofield.swarmkit.app.membership.answers.MemberRemoved;
import io.echofield.swarmkit.app.membership.answers.OperatorAppointed;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.SwarmFormatter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that manage the members of a closed swarm. */
public final class SwarmCommands {
  private SwarmCommands() {}

  @Command(
      customSynopsis = "echofield swarm members [-o json|jsonl]",
      description = {
        "Lists the members of this closed swarm.",
        "Also shows open invitations and the number of removed machines."
      },
      footer = "  echofield swarm members")
  public static final class Members extends Subcommand {
    @Override
    public Integer call() {
      return request("swarm.members")
          .print(
              "members",
              (doc, colours, now) ->
                  SwarmFormatter.members(doc.as(MemberList.class), colours, now));
    }
  }

  @Command(
      customSynopsis = "echofield swarm operator NODE [-o json]",
      description = {
        "Makes a member an operator, so that the swarm does not depend on one machine.",
        "It can then give orders, share settings and move files. It cannot invite or remove",
        "machines, pause the swarm or let it forget tasks: that needs the authority key. To undo",
        "this, remove the machine and invite it again."
      },
      footer = "  echofield swarm operator laptop")
  public static final class Operator extends Subcommand {
    @Parameters(paramLabel = "NODE", description = "a name or key from swarm members")
    private String node;

    @Override
    public Integer call() {
      return request("swarm.operator")
          .with("node", node)
          .require(AgentRequirement.RESTART)
          .withDryRunText("make " + node + " an operator")
          .print((doc, colours, now) ->
              SwarmFormatter.formatNewOperator(doc.as(OperatorAppointed.class)));
    }
  }

  @Command(
      customSynopsis = "echofield swarm remove NODE [--stolen] [--yes] [-o json]",
      description = {
        "Removes a machine from the swarm.",
        "The swarm gets a new key, the machine's broker account is deleted, and members ignore",
        "what it writes from now on. Each member applies this as soon as the change arrives over a",
        "link. If the machine has the authority key, everything it shared and ordered stays valid,",
        "including entries that have not arrived here yet. Only a join on that machine"
            + " undoes a removal, so at a",
        "terminal the command asks first if the machine is reachable or has undelivered data."
      },
      footer = {"  echofield swarm remove van-1", "  echofield swarm remove base --stolen"})
  public static final class Remove extends Subcommand {

    @Parameters(paramLabel = "NODE", description = "a name or key from swarm members")
    private String node;

    @Option(
        names = "--stolen",
        description =
            "keep only its entries that have already arrived here, and fail its waiting"
                + " orders, even if it has the authority key")
    private boolean stolen;

    @Override
    public Integer call() {
      RemovalPrompt.confirm(globals, this::request, node);
      return request("swarm.remove")
          .with("node", node)
          .withIf(stolen, "stolen", true)
          .require(AgentRequirement.RESTART)
          .withProgress("removing " + node)
          .withDryRunText("remove " + node + " and change the swarm's key")
          .print((doc, colours, now) -> SwarmFormatter.formatRemoved(doc.as(MemberRemoved.class)));
    }
  }

  @Command(
      customSynopsis = "echofield swarm rotate [-o json]",
      description = {
        "Gives the swarm a new key.",
        "All members receive it automatically, including those that are offline now. You"
            + " need this only",
        "if somebody may have read a member's disk: \"swarm remove\" changes the key too."
      },
      footer = "  echofield swarm rotate")
  public static final class Rotate extends Subcommand {
    @Override
    public Integer call() {
      String done = "the swarm has a new key; its members receive it automatically";
      return request("swarm.rotate")
          .require(AgentRequirement.RESTART)
          .withDryRunText("change the swarm's key")
          .print((doc, colours, now) -> List.of(done));
    }
  }
}
