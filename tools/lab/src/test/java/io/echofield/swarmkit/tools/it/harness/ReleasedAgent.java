package io.echofield.swarmkit.tools.it.harness;

import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Runs a node by the classes that embed one, which an earlier release has as well: started with the
 * classes of that release, it is a node of that release.
 */
public final class ReleasedAgent {
  private ReleasedAgent() {}

  /**
   * Arguments: the node's name, its data folder, the folder that it shares, and optionally its
   * configuration.
   */
  public static void main(String[] arguments) throws Exception {
    // That release cannot be told to ignore the load of the host.
    Path config =
        Files.writeString(
            Path.of(arguments[0] + "-released.yaml"),
            arguments.length > 3
                ? arguments[3]
                : "health: {checks: {load: {degraded: 900, critical: 1000}}}\n");
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.CONFIG, config.toAbsolutePath().toString())
            .with(Flag.NODE_ID, arguments[0])
            .with(Flag.DATA_DIR, arguments[1])
            .with(Flag.SYNC_PATH, arguments[2])
            .with(Flag.SYNC_INTERVAL, "1s")
            .with(Flag.HEALTH_INTERVAL, "1s");
    Surroundings here = Surroundings.ofThisProcess();
    SettingsResult result = new SettingsLoader(here).load(flags);
    Settings settings = ((SettingsResult.Loaded) result).settings();
    try (Agent agent = Agent.start(settings, RunningAgents.of(here), Optional.empty())) {
      agent.ended().join();
    }
  }
}
