package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.tools.cli.Logging;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** A process with several complete agents, for {@link MeasuredJvm}. */
final class ClusterChild {
  private ClusterChild() {}

  /** Runs an agent for each pair of arguments: its configuration file and its link. */
  public static void main(String[] arguments) {
    // Log only errors, or every agent would report the killed server.
    Logging.setUp("error", false);
    try {
      for (int i = 0; i < arguments.length; i += 2) {
        start(Path.of(arguments[i]), arguments[i + 1]);
      }
      System.out.println(MeasuredJvm.DONE);
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (AgentException | IOException | RuntimeException e) {
      System.err.println("cannot run the agents: " + e);
      Runtime.getRuntime().halt(1);
    }
    // Halt without sending shutdown notices, which every remaining agent would have to read.
    Runtime.getRuntime().halt(0);
  }

  private static void start(Path config, String link) throws AgentException {
    Path folder = config.getParent();
    Surroundings here = new Surroundings(Map.of(), folder, folder, "field", config);
    AgentFlags flags =
        AgentFlags.none()
            .with(AgentFlags.Flag.CONFIG, config.toString())
            .with(AgentFlags.Flag.LINK, link);
    Settings settings = new SettingsLoader(here).load(flags).orElseThrow();
    var _ = Agent.start(settings, RunningAgents.of(here), Optional.empty());
  }
}
