package io.echofield.swarmkit.tools.cli.link;

import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.LinkFormatter;
import io.echofield.swarmkit.tools.show.Lists;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands that show pending entries. */
public final class OutboxCommands {
  private OutboxCommands() {}

  @Command(
      customSynopsis = "echofield outbox list [-o json|jsonl]",
      description = "Lists the number of pending entries of each link, and the age of the oldest.",
      footer = "  echofield outbox list")
  public static final class Listing extends Subcommand {
    @Override
    public Integer call() {
      return request("outbox.list")
          .print("links", (doc, colours, now) -> Lists.outbox(doc, colours));
    }
  }

  @Command(
      customSynopsis = "echofield outbox show [LINK] [-o json]",
      description = {
        "Lists the entries that are pending on one link, and the reason.",
        "Shows the task, size and age of each entry, and the frames that the link cannot carry."
      },
      footer = "  echofield outbox show mast")
  public static final class Show extends Subcommand {
    @Parameters(
        paramLabel = "LINK",
        arity = "0..1",
        description = "a name from link list; not needed if there is only one link")
    private String link;

    @Override
    public Integer call() {
      return request("outbox.show").with("link", link).print(LinkFormatter::outbox);
    }
  }
}
