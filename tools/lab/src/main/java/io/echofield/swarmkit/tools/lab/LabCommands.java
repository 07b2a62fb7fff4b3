package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.tools.bench.Benchmarks;
import io.echofield.swarmkit.tools.cli.tree.CommandEntry;
import io.echofield.swarmkit.tools.cli.tree.CommandProvider;
import java.util.List;

/** Adds the commands {@code sim}, {@code crash-test} and {@code bench}. */
public final class LabCommands implements CommandProvider {
  @Override
  public List<CommandEntry> commands() {
    return List.of(
        CommandEntry.of("crash-test", CrashTestCommand::new),
        CommandEntry.group(
            "sim",
            "sim run|list|replay",
            "Simulates swarms with failures in virtual time, and checks every invariant.",
            CommandEntry.of("run", SimRunCommand::new),
            CommandEntry.of("list", SimCommands.Listing::new),
            CommandEntry.of("replay", SimReplayCommand::new)),
        CommandEntry.of("bench", globals -> BenchCommand.of(globals, Benchmarks.ALL)));
  }
}
