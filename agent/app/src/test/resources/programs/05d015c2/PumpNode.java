import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.NoticeSetting;
import io.echofield.swarmkit.app.ProxySetting;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Makes settings with an alert time of its own, and listens to the events of its node. */
public class PumpNode {
  /** Returns what it found, in lines. */
  public static String run(Path folder) throws Exception {
    List<String> lines = new ArrayList<>();
    Surroundings here =
        new Surroundings(Map.of(), folder, folder, "host", folder.resolve("none.yaml"));
    AgentFlags flags = AgentFlags.none().with(Flag.NODE_ID, "pump-1").with(Flag.DATA_DIR, "data");
    Settings read = new SettingsLoader(here).load(flags).orElseThrow();
    Settings settings =
        new Settings(
            read.nodeId(),
            read.dataDir(),
            read.unprotectedData(),
            read.labels(),
            read.topicRoot(),
            read.cell(),
            read.broker(),
            read.links(),
            read.mdns(),
            read.healthIntervalMillis(),
            read.checks(),
            read.syncIntervalMillis(),
            read.maxAgeMillis(),
            read.leaseMillis(),
            read.peers(),
            read.remediation(),
            read.http(),
            read.hub(),
            read.tools(),
            new NoticeSetting(List.of(), 90_000, Optional.empty(), false),
            ProxySetting.USUAL,
            read.logLevel());

    try (Agent agent = Agent.start(settings, RunningAgents.of(here), Optional.empty())) {
      AgentCalls api = agent.api();
      lines.add("silent after " + api.call("notices.list", Map.of()).text("silent_after_s"));
      CompletableFuture<Object> heard = new CompletableFuture<>();
      agent.listen(
          event -> {
            if (event.get("event").equals("task")) {
              heard.complete(event.get("action"));
            }
          });
      api.call("task.add", Map.of("action", "collect-diagnostics"));
      lines.add("event about " + heard.get(5, TimeUnit.MINUTES));
    }
    return String.join("\n", lines);
  }
}
