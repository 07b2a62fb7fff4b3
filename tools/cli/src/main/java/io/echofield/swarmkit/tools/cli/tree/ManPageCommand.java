package io.echofield.swarmkit.tools.cli.tree;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.cli.VersionCommand;
import io.echofield.swarmkit.tools.manual.ManPage;
import picocli.CommandLine.Command;

@Command(
    customSynopsis = "echofield man-page",
    description = {
      "Prints the manual page of this program.",
      "The Debian package installs it automatically: man echofield."
    },
    footer = "  man <(echofield man-page)")
final class ManPageCommand extends Subcommand {

  @Override
  public Integer call() {
    globals
        .terminal()
        .out()
        .print(ManPage.text(CommandTree.builtInText(globals), VersionCommand.version()));
    return Exit.OK;
  }
}
