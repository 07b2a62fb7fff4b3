package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.doctor.Diagnosis;
import io.echofield.swarmkit.tools.doctor.LastRun;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.StatusFormatter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    customSynopsis = "echofield status [-n NODE] [--need-link] [-o json]",
    description = "Shows a node's health, links, peers and pending entries, and what to do.",
    footerHeading =
        "%nExit code 2 when the node is not ok or ledgers of peers differ. A node without a%n"
            + "working link continues alone, which is a fault only with --need-link.%n%nExamples%n",
    footer = {
      "  echofield status                      the one agent that runs on this machine",
      "  echofield status -n node-a -o json    for programs",
      "  echofield status --need-link          a node without a link is a fault too"
    })
public final class NodeStatusCommand extends Subcommand {
  @Option(
      names = "--need-link",
      description = "exit with code 2 also if no link is up or no agent runs")
  private boolean needLink;

  @Override
  public Integer call() {
    try (AgentCalls agent = globals.agent()) {
      ApiAnswer answer = judge(request("status").send(agent));
      boolean wanted =
          globals.format() == Format.TABLE && new AnswerFields(answer.document()).flag("running");
      AnswerFields overview =
          new AnswerFields(wanted ? agent.call("overview", Map.of()).document() : Map.of());
      int exit =
          print(
              answer,
              (doc, colours, now) ->
                  overview.has("headline")
                      ? StatusFormatter.lines(doc, overview, colours, now)
                      : StatusFormatter.lines(doc, colours, now));
      hintAtMemory(new AnswerFields(answer.document()));
      return exit;
    }
  }

  /** An agent that ended for lack of memory could not say so itself. */
  private void hintAtMemory(AnswerFields status) {
    if (!status.flag("running") && status.has("data_dir")) {
      new LastRun(Path.of(status.text("data_dir")))
          .diagnosis(System.currentTimeMillis())
          .filter(exit -> exit.verdict() == Diagnosis.Verdict.FIX)
          .map(
              exit ->
                  List.of(
                      "",
                      "echofield: " + exit.found(),
                      "  see: echofield doctor" + AgentChoice.nodeOptions(globals)))
          .ifPresent(lines -> HintPrinter.print(globals, lines));
    }
  }

  private ApiAnswer judge(ApiAnswer answer) {
    boolean linked =
        new AnswerFields(answer.document())
            .docs("links").stream().anyMatch(link -> link.text("state").equals("up"));
    return needLink && !linked && answer.exit() == Exit.OK
        ? new ApiAnswer(Exit.DEGRADED, answer.document())
        : answer;
  }
}
