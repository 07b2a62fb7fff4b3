package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.node.LinkList;
import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.api.node.OutboxDetails;
import io.echofield.swarmkit.api.node.OutboxList;
import io.echofield.swarmkit.tools.cli.AgentRequest;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.WhyFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = "echofield why outbox [LINK] [-o json]",
    description = "Explains why entries are pending, since when, and what to do.",
    footer = {
      "  echofield why outbox          all links with pending entries",
      "  echofield why outbox ridge    one of them"
    })
public final class WhyOutboxCommand extends Subcommand {

  @Parameters(paramLabel = "LINK", arity = "0..1", description = "a name from link list")
  private String link;

  @Override
  public Integer call() {
    try (AgentCalls agent = globals.agent()) {
      List<LinkRow> links =
          request("link.list").withProgress("asking").sendChecked(agent).as(LinkList.class).links();
      OutboxList outboxes =
          request("outbox.list").withProgress("asking").sendChecked(agent).as(OutboxList.class);
      if (link != null && find(links, link).isEmpty()) {
        throw new Failure(Exit.USAGE, "no link named \"" + link + "\"", "see echofield link list");
      }
      List<WhyFormatter.PendingLink> rows = new ArrayList<>();
      for (OutboxList.Outbox outbox : outboxes.links()) {
        if (outbox.owed() > 0 && (link == null || link.equals(outbox.name()))) {
          find(links, outbox.name()).ifPresent(status -> rows.add(row(agent, outbox, status)));
        }
      }
      ApiAnswer answer = Documents.of("why.outbox", new WhyFormatter.WhyOutbox(rows)).ok();
      return print(answer, "links", WhyFormatter::outbox);
    }
  }

  private WhyFormatter.PendingLink row(AgentCalls agent, OutboxList.Outbox outbox, LinkRow status) {
    String name = outbox.name();
    AgentRequest show = request("outbox.show").with("link", name).withProgress("asking");
    String why =
        status.isUp()
            ? show.sendChecked(agent).as(OutboxDetails.class).reason().orElse("")
            : "the link is " + status.state() + ": " + status.reason();
    return new WhyFormatter.PendingLink(
        name, status.state(), outbox.owed(), outbox.owed(), outbox.oldestS(), why, status.next());
  }

  private static Optional<LinkRow> find(List<LinkRow> links, String name) {
    return links.stream().filter(one -> one.name().equals(name)).findFirst();
  }
}
