package io.echofield.swarmkit.tools.cli.tree;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.Globals;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that needs a subcommand. On its own it prints its help. */
@Command
final class CommandGroup implements Callable<Integer> {
  private final Globals globals;

  @Spec private CommandSpec spec;

  private CommandGroup(Globals globals) {
    this.globals = globals;
  }

  static CommandSpec of(Globals globals, String name, String synopsis, String description) {
    CommandSpec group = CommandSpec.forAnnotatedObject(new CommandGroup(globals)).name(name);
    group.usageMessage().customSynopsis("echofield " + synopsis).description(description);
    return group;
  }

  @Override
  public Integer call() {
    CommandLineRun.printUsage(spec.commandLine(), globals.terminal().err());
    return Exit.USAGE;
  }
}
