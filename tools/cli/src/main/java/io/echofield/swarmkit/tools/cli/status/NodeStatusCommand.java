package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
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
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    customSynopsis = "echofield status [-n NODE] [--need-link] [-v] [-o json]",
    description = "Shows a node's health, links, peers and pending entries, and what to do.",
    footerHeading =
        "%nExit code 2 when the node is not ok or ledgers of peers differ. A node without a%n"
            + "working link continues alone, which is an error only with"
            + " --need-link.%n%nExamples%n",
    footer = {
      "  echofield status                      the agent on this machine",
      "  echofield status -v                   also score, hash and roster version",
      "  echofield status -n node-a -o json    for programs",
      "  echofield status --need-link          also fail if no link is up"
    })
public final class NodeStatusCommand extends Subcommand {
  @Option(
      names = "--need-link",
      description = "exit with code 2 also if no link is up or no agent runs")
  private boolean needLink;

  @Override
  public Integer call() {
    try (AgentCalls agent = globals.agent()) {
      ApiAnswer answer = request("status").send(agent);
      NodeStatus status = AnswerPrinter.check(answer).as(NodeStatus.class);
      boolean needsOverview = globals.format() == Format.TABLE && status.running();
      Optional<Overview> overview = needsOverview ? overview(agent) : Optional.empty();
      boolean unlinked = needLink && status.links().stream().noneMatch(LinkRow::isUp);
      StatusFormatter formatter = new StatusFormatter(globals.isVerbose());
      int exit =
          print(
              answer,
              (doc, colours, now) ->
                  overview.isPresent()
                      ? formatter.lines(doc, overview.get(), colours, now)
                      : formatter.lines(doc, colours, now));
      printOutOfMemoryHint(status);
      return unlinked && exit == Exit.OK ? Exit.DEGRADED : exit;
    }
  }

  /** Returns the fleet overview; empty if that call fails. */
  private static Optional<Overview> overview(AgentCalls agent) {
    return Optional.of(agent.call("overview", Map.of()))
        .filter(answer -> !answer.isError())
        .map(answer -> AnswerFields.of(answer).as(Overview.class));
  }

  /** Prints a hint if the stopped agent ran out of memory, which it could not report itself. */
  private void printOutOfMemoryHint(NodeStatus status) {
    if (!status.running() && !status.dataDir().isEmpty()) {
      new LastRun(Path.of(status.dataDir()))
          .diagnosis(System.currentTimeMillis())
          .filter(exit -> exit.verdict() == Diagnosis.Verdict.FIX)
          .map(exit ->
              List.of(
                  "",
                  "echofield: " + exit.found(),
                  "  see: echofield doctor" + AgentChoice.nodeOptions(globals)))
          .ifPresent(lines -> HintPrinter.print(globals, lines));
    }
  }
}
