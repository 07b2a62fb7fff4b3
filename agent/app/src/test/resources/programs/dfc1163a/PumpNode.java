import com.google.inject.AbstractModule;
import com.google.inject.Module;
import com.google.inject.multibindings.MapBinder;
import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.SwarmPlugin;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RiskClass;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads settings, and runs a node with a handler and an action of its own. */
public class PumpNode extends AbstractModule implements SwarmPlugin {
  @Override
  public Module module() {
    return this;
  }

  @Override
  protected void configure() {
    RemediationHandler meter =
        (parameters, dryRun, deadline) -> parameters.get("pump") + ": 1207 m3";
    MapBinder.newMapBinder(binder(), String.class, RemediationHandler.class)
        .addBinding("meter")
        .toInstance(meter);
  }

  @Override
  public List<Action> actions() {
    var pumps = new Parameter.OneOf(List.of("north", "south"));
    Parameter pump = Parameter.optional("pump", pumps, "north");
    return List.of(Action.of("read-meter", "meter", RiskClass.R0, Map.of(), List.of(pump)));
  }

  /** Returns what it found, in lines. */
  public static String run(Path folder) throws Exception {
    List<String> lines = new ArrayList<>();
    Surroundings here =
        new Surroundings(Map.of(), folder, folder, "host", folder.resolve("none.yaml"));
    AgentFlags flags = AgentFlags.none().with(Flag.NODE_ID, "pump-1").with(Flag.DATA_DIR, "data");
    SettingsResult result = new SettingsLoader(here).load(flags);
    Map<String, EffectiveSetting> chosen = ((SettingsResult.Loaded) result).chosen();
    EffectiveSetting node = chosen.get("node_id");
    lines.add("node_id " + node.value() + " from " + node.origin().text());
    lines.add("equal " + node.equals(new EffectiveSetting(node.value(), node.origin())));

    Settings settings = result.orElseThrow();
    lines.add("disk " + settings.checks().thresholds().diskFreePct().criticalMilli());
    for (Rule rule : settings.remediation().rules()) {
      lines.add(rule.name() + " if " + rule.condition());
    }

    try (Agent agent = Agent.start(settings, RunningAgents.of(here), Optional.empty())) {
      AgentCalls api = agent.api();
      var task = Map.of("action", "read-meter", "params", Map.of("pump", "north"));
      String id = api.call("task.add", task).text("id");
      lines.add("round ended " + agent.awaitRound(30_000));
      api.call("task.history", Map.of("id", id)).rows("entries").stream()
          .filter(entry -> entry.get("kind").equals("result"))
          .forEach(entry -> lines.add("read-meter: " + entry.get("text")));
    }
    return String.join("\n", lines);
  }
}
