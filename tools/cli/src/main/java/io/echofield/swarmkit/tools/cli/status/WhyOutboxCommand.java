package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.ProgressDisplay;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.WhyFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = "echofield why outbox [LINK] [-o json]",
    description = "Explains why entries are pending, since when, and what to do.",
    footer = {
      "  echofield why outbox          all links for which something waits",
      "  echofield why outbox ridge    one of them"
    })
public final class WhyOutboxCommand extends Subcommand {

  @Parameters(paramLabel = "LINK", arity = "0..1", description = "a name from link list")
  private String link;

  @Override
  public Integer call() {
    try (AgentCalls agent = globals.agent()) {
      AnswerFields links = ask(agent, "link.list", Map.of());
      AnswerFields outbox = ask(agent, "outbox.list", Map.of());
      if (link != null && find(links, link).isEmpty()) {
        throw new Failure(
            Exit.USAGE, "no link is called \"" + link + "\"", "see echofield link list");
      }
      List<Object> rows = new ArrayList<>();
      for (AnswerFields waiting : outbox.docs("links")) {
        String name = waiting.text("name");
        if (waiting.number("owed") > 0 && (link == null || link.equals(name))) {
          rows.add(row(agent, waiting, find(links, name).orElse(new AnswerFields(Map.of()))));
        }
      }
      Map<String, Object> document = AnswerPrinter.document("why.outbox");
      document.put("links", rows);
      return print(new ApiAnswer(Exit.OK, document), "links", WhyFormatter::outbox);
    }
  }

  private Map<String, Object> row(AgentCalls agent, AnswerFields waiting, AnswerFields status) {
    String name = waiting.text("name");
    boolean up = status.text("state").equals("up");
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("name", name);
    row.put("state", status.text("state"));
    row.put("owed", waiting.number("owed"));
    row.put("pending", waiting.number("owed"));
    if (waiting.has("oldest_s")) {
      row.put("oldest_s", waiting.number("oldest_s"));
    }
    row.put(
        "why",
        up
            ? ask(agent, "outbox.show", Map.of("link", name)).text("reason")
            : "the link is " + status.text("state") + ": " + status.text("reason"));
    row.put("next", status.text("next"));
    return row;
  }

  private static Optional<AnswerFields> find(AnswerFields links, String name) {
    return links.docs("links").stream().filter(one -> one.text("name").equals(name)).findFirst();
  }

  private AnswerFields ask(AgentCalls agent, String command, Map<String, Object> arguments) {
    return AnswerPrinter.check(ProgressDisplay.call(globals, agent, command, arguments, "asking"));
  }
}
