import com.google.inject.Module;
import com.google.inject.multibindings.Multibinder;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.SwarmPlugin;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.Outgoing;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A link that discards its frames, and a program that waits for the first. */
public class PipePlugin implements SwarmPlugin, Link {
  private static final CompletableFuture<String> SENDER = new CompletableFuture<>();
  private LinkHello hello;

  public static void main(String[] args) throws Exception {
    AgentFlags flags = AgentFlags.none().with(Flag.NODE_ID, "pump-1").with(Flag.DATA_DIR, "data");
    var settings = new SettingsLoader(Surroundings.ofThisProcess()).load(flags).orElseThrow();
    try (Agent agent = Agent.start(settings)) {
      System.out.println("a frame from " + SENDER.get());
      for (var link : agent.api().call("link.list", Map.of()).rows("links")) {
        System.out.println(link.get("name") + " is " + link.get("state"));
      }
    }
  }

  @Override
  public Module module() {
    return binder -> Multibinder.newSetBinder(binder, Link.class).addBinding().toInstance(this);
  }

  @Override
  public LinkName name() {
    return new LinkName("pipe");
  }

  @Override
  public LinkLimits limits() {
    return new LinkLimits(1_000, false, 10_000);
  }

  @Override
  public void start(LinkHello hello, LinkEvents events) {
    this.hello = hello;
    events.up();
  }

  @Override
  public boolean offer(Outgoing outgoing) {
    if (!outgoing.payload().isEmpty()) {
      SENDER.complete(hello.node().text());
    }
    return true;
  }

  @Override
  public void stop(long graceMillis) {}

  @Override
  public LinkStatus status() {
    return new LinkStatus(name(), "pipe", "nowhere", LinkStatus.State.UP, "", "", 0, 0, 0, 0, 0, 0);
  }
}
