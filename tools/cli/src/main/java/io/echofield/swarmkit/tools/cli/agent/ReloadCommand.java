package io.echofield.swarmkit.tools.cli.agent;

import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Paragraph;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** Makes a running node apply its changed configuration. */
@Command(
    customSynopsis = "echofield agent reload [-n NODE] [-o json]",
    description = {
      "Makes a running node apply its changed configuration file.",
      "If the file has errors, the node keeps its old settings. Scripts keep running, a"
          + " repair finishes first, and",
      "links reconnect. For the service, \"systemctl reload echofield\" does the same."
    },
    footerHeading = "%nExit code 78 when the file is refused.%n%nExamples%n",
    footer = {"  sudo echofield agent reload", "  echofield agent reload -n node-a --dry-run"})
public final class ReloadCommand extends Subcommand {
  @Override
  public Integer call() {
    return request("agent.reload")
        .with("check", globals.isDryRun())
        .require(new AgentRequirement(AgentRequirement.RESTART.timeout(), false, true))
        .print((doc, colours, now) -> lines(doc));
  }

  private static List<String> lines(AnswerFields doc) {
    List<String> changed = doc.texts("changed");
    String what =
        changed.isEmpty() ? "no setting has changed" : "changed: " + String.join(", ", changed);
    String state =
        switch (doc.text("state")) {
          case "applied" -> " has reloaded its configuration; ";
          case "waiting" -> " will reload its configuration when its current action finishes; ";
          default -> " would reload its configuration; ";
        };
    List<String> lines = new ArrayList<>();
    doc.texts("notices").forEach(notice -> lines.addAll(Paragraph.lines(notice)));
    lines.addAll(Paragraph.lines(doc.text("node") + state + what));
    return lines;
  }
}
