package io.echofield.swarmkit.tools.cli.link;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AccountFormatter;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that manage the accounts of other tools on this node's broker. */
public final class AccountCommands {
  private AccountCommands() {}

  @Command(
      customSynopsis = "echofield broker account add NAME [--read FILTER...] [--write FILTER...]",
      description = {
        "Creates an account on this node's broker for another tool.",
        "The command prints the password once. The account can read and write topics that match",
        "its filters, and no others. Quote the filters: # begins a comment in a shell. The",
        "swarm's own topics can be read, never written."
      },
      footer = {
        "  echofield broker account add home --read 'swarm/#' --write 'homeassistant/#'",
        "  echofield broker account add sensor --write 'sensors/temp'"
      })
  public static final class Add extends Subcommand {

    @Parameters(
        paramLabel = "NAME",
        arity = "0..1",
        description = "the tool's user name; must not be the name of a member")
    private String name;

    @Option(
        names = "--read",
        paramLabel = "FILTER",
        arity = "1..*",
        description = "topics that the tool may subscribe to")
    private List<String> readFilters = new ArrayList<>();

    @Option(
        names = "--write",
        paramLabel = "FILTER",
        arity = "1..*",
        description = "topics that the tool may publish to")
    private List<String> writeFilters = new ArrayList<>();

    @Override
    public Integer call() {
      if (name == null) {
        throw new Failure(
            Exit.USAGE,
            "missing account name",
            "put it first: echofield broker account add NAME --read FILTER --write FILTER");
      } else if (readFilters.isEmpty() && writeFilters.isEmpty()) {
        throw new Failure(
            Exit.USAGE,
            "the account needs at least one permission",
            "for example: --read 'swarm/#' or --write 'sensors/temp'");
      } else if (globals.isDryRun()) {
        return DryRun.print(globals, "add the account " + name);
      }
      Row arguments =
          new Row().with("name", name).with("read", readFilters).with("write", writeFilters);
      try (AgentCalls agent = globals.agent()) {
        ApiAnswer answer = agent.call("broker.account.add", arguments);
        AnswerFields added = AnswerPrinter.check(answer);
        AnswerFields broker = AnswerFields.of(agent, "broker.certificate");
        return print(answer, (doc, colours, now) -> AccountFormatter.formatAdded(added, broker));
      }
    }
  }

  @Command(
      customSynopsis = "echofield broker account list [-o json|jsonl]",
      description = "Lists the accounts of other tools on this node's broker.",
      footer = "  echofield broker account list")
  public static final class Listing extends Subcommand {
    @Override
    public Integer call() {
      return request("broker.account.list")
          .print("accounts", (doc, colours, now) -> AccountFormatter.list(doc, colours));
    }
  }

  @Command(
      customSynopsis = "echofield broker account remove NAME [-o json]",
      description = "Deletes an account and disconnects the tool that uses it.",
      footer = "  echofield broker account remove home")
  public static final class Remove extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "a name from broker account list")
    private String name;

    @Override
    public Integer call() {
      return request("broker.account.remove")
          .with("name", name)
          .withDryRunText("remove the account " + name)
          .print(
              (doc, colours, now) -> List.of("the account " + doc.text("name") + " was removed"));
    }
  }
}
