import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import java.util.Map;

public class ReadMeter {
  public static void main(String[] args) throws Exception {
    AgentFlags flags = AgentFlags.none().with(Flag.NODE_ID, "pump-1").with(Flag.DATA_DIR, "data");
    Settings settings = new SettingsLoader(Surroundings.ofThisProcess()).load(flags).orElseThrow();
    try (Agent agent = Agent.start(settings)) {
      AgentCalls api = agent.api();
      var task = Map.of("action", "read-meter", "params", Map.of("pump", "north"));
      String id = api.call("task.add", task).text("id");
      agent.awaitRound(10_000);
      api.call("task.history", Map.of("id", id)).rows("entries").stream()
          .map(entry -> entry.get("kind") + ": " + entry.get("text"))
          .forEach(System.out::println);
      api.call("health.show", Map.of()).rows("readings").stream()
          .filter(reading -> reading.get("name").equals("flow_lpm"))
          .forEach(System.out::println);
    }
  }
}
