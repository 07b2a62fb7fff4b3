import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import java.util.List;
import java.util.Map;

public class WatchFlow {
  public static void main(String[] args) throws Exception {
    AgentFlags flags = AgentFlags.none().with(Flag.CONFIG, "rules.yaml");
    Settings settings = new SettingsLoader(Surroundings.ofThisProcess()).load(flags).orElseThrow();
    try (Agent agent = Agent.start(settings)) {
      var ofRules = Map.<String, Object>of("action", "read-meter", "status", "done");
      List<Map<String, Object>> tasks = List.of();
      while (tasks.isEmpty()) {
        Thread.sleep(500);
        tasks = agent.api().call("task.list", ofRules).rows("tasks");
      }
      String id = tasks.get(0).get("id").toString();
      System.out.println(agent.api().call("why.task", Map.of("id", id)).text("why"));
    }
  }
}
