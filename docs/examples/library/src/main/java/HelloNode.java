import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import java.util.Map;

public class HelloNode {
  public static void main(String[] args) throws Exception {
    AgentFlags flags = AgentFlags.none().with(Flag.NODE_ID, "pump-1").with(Flag.DATA_DIR, "data");
    Settings settings = new SettingsLoader(Surroundings.ofThisProcess()).load(flags).orElseThrow();
    try (Agent agent = Agent.start(settings)) {
      var task = Map.of("action", "notify", "params", Map.of("text", "check the pump"));
      String id = agent.api().call("task.add", task).text("id");
      agent.awaitRound(10_000);
      String status = agent.api().call("task.show", Map.of("id", id)).text("task", "status");
      System.out.println("task " + id + " is " + status);
    }
  }
}
