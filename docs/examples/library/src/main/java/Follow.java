import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

public class Follow {
  public static void main(String[] args) throws Exception {
    AgentFlags flags = AgentFlags.none().with(Flag.NODE_ID, "pump-1").with(Flag.DATA_DIR, "data");
    var settings = new SettingsLoader(Surroundings.ofThisProcess()).load(flags).orElseThrow();
    var done = new CountDownLatch(1);
    try (Agent agent = Agent.start(settings)) {
      agent.listen(
          event -> {
            if (event.get("event").equals("task")) {
              System.out.println(event.get("action") + " is " + event.get("status"));
              if (event.get("status").equals("done")) done.countDown();
            }
          });
      agent
          .api()
          .call("task.add", Map.of("action", "notify", "params", Map.of("text", "hello")))
          .text("id");
      done.await();
    }
  }
}
