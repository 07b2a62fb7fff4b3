package io.echofield.swarmkit.tools;

import io.echofield.swarmkit.app.root.RootProcess;
import io.echofield.swarmkit.app.root.RootSetup;
import io.echofield.swarmkit.driver.BulkData;
import io.echofield.swarmkit.machine.MachineZone;
import io.echofield.swarmkit.tools.cli.DaemonSignals;
import io.echofield.swarmkit.tools.cli.agent.AgentRunParser;
import io.echofield.swarmkit.tools.cli.agent.LogLines;
import io.echofield.swarmkit.tools.cli.tree.CommandLineRun;
import io.echofield.swarmkit.tools.cli.tree.QuickCommands;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Main class of the {@code echofield} command. */
public final class EchoField {
  private EchoField() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (Boolean.getBoolean("echofield.daemon")) {
      DaemonSignals.install();
      BulkData.prepareProcess();
    }
    MachineZone.followSystemZone();
    LogLines.install();
    if (List.of(arguments).equals(List.of(RootSetup.COMMAND))) {
      new RootProcess(System.err).serve(System.in, System.out);
      return;
    }
    Optional<Integer> exit = AgentRunParser.tryRun(QuickCommands::enable, arguments);
    System.exit(exit.isPresent() ? exit.get() : CommandLineRun.ofProcess(arguments));
  }
}
