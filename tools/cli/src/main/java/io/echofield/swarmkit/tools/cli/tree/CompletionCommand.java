package io.echofield.swarmkit.tools.cli.tree;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.manual.Completion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = "echofield completion bash|zsh|fish",
    description = {
      "Prints a script that lets your shell complete commands, options and values.",
      "The Debian package installs it automatically."
    },
    footer = {
      "  source <(echofield completion bash)    for this shell, or in ~/.bashrc",
      "  source <(echofield completion zsh)     in ~/.zshrc, after compinit",
      "  echofield completion fish | source     in ~/.config/fish/config.fish"
    })
final class CompletionCommand extends Subcommand {

  @Parameters(paramLabel = "SHELL", description = "your shell")
  private Completion shell;

  @Override
  public Integer call() {
    globals.terminal().out().print(shell.script(CommandTree.text(globals)));
    return Exit.OK;
  }
}
