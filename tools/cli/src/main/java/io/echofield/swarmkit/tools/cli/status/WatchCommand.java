package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.JsonText;
import io.echofield.swarmkit.tools.show.Table;
import io.echofield.swarmkit.tools.show.TimeText;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

@Command(
    customSynopsis = "echofield watch [-n NODE] [-o jsonl]",
    description = {
      "Shows the state of all machines on a live screen.",
      "Keys: h health, t tasks, l links; press the same key again to return, q to quit. If the",
      "output is a pipe or a file, it prints one line for each change instead."
    },
    footer = {
      "  echofield watch",
      "  echofield watch | tee -a changes.log    one line per change",
      "  echofield watch -o jsonl                the same for programs"
    })
public final class WatchCommand extends Subcommand {
  private static final int EVENTS_MAX = 200;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (globals.terminal().canRedraw() && globals.format() == Format.TABLE) {
      return new WatchScreen(globals).run();
    }
    try (AgentCalls agent = globals.agent(AgentRequirement.RUNNING)) {
      return printChanges(agent);
    }
  }

  /** Prints changes until the reader closes the output or the agent stops. */
  private int printChanges(AgentCalls agent) throws InterruptedException {
    PrintStream out = globals.terminal().out();
    boolean isTable = globals.format() == Format.TABLE;
    // Read the latest event ID before the headline, so that no change in between is lost.
    long last =
        callChecked(agent, "log.list", Map.of("limit", 1L)).docs("events").stream()
            .mapToLong(event -> event.number("id"))
            .findFirst()
            .orElse(0);
    if (isTable) {
      Overview.Headline headline =
          callChecked(agent, "overview", Map.of()).as(Overview.class).headline();
      out.println(Table.printable((headline.needs() + " " + headline.text()).strip()));
    }
    while (!out.checkError()) {
      List<AnswerFields> events =
          new ArrayList<>(
              callChecked(agent, "log.list", Map.of("after", last, "limit", (long) EVENTS_MAX))
                  .docs("events"));
      Collections.reverse(events);
      for (AnswerFields event : events) {
        last = Math.max(last, event.number("id"));
        out.println(isTable ? line(event) : JsonText.of(event.fields()));
      }
      TimeUnit.SECONDS.sleep(1);
    }
    return Exit.OK;
  }

  private static String line(AnswerFields event) {
    return Table.printable(
        "%s  %-8s  %s"
            .formatted(
                TimeText.exact(event.text("time")), event.text("state"), event.text("text")));
  }

  private static AnswerFields callChecked(
      AgentCalls agent, String command, Map<String, Object> arguments) {
    return AnswerPrinter.check(agent.call(command, arguments));
  }
}
