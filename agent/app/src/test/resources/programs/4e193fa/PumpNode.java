import com.google.inject.AbstractModule;
import com.google.inject.Module;
import com.google.inject.multibindings.MapBinder;
import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.BrokerSetting;
import io.echofield.swarmkit.app.Chosen;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.RemediationSetting;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.SwarmPlugin;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.Rule;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RiskClass;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads settings, adds a check, a handler, two actions and a rule, and runs a node with them. */
public class PumpNode extends AbstractModule implements SwarmPlugin {
  @Override
  public Module module() {
    return this;
  }

  @Override
  protected void configure() {
    HealthCheck flow = deadline -> List.of(new Reading("flow_lpm", 42_500, HealthState.OK));
    MapBinder.newMapBinder(binder(), String.class, HealthCheck.class)
        .addBinding("flow")
        .toInstance(flow);
    RemediationHandler meter =
        (parameters, dryRun, deadline) -> parameters.get("pump") + ": 1207 m3";
    MapBinder.newMapBinder(binder(), String.class, RemediationHandler.class)
        .addBinding("meter")
        .toInstance(meter);
  }

  /** Returns what it found, in lines. */
  public static String run(Path folder) throws Exception {
    List<String> lines = new ArrayList<>();
    Surroundings here =
        new Surroundings(Map.of(), folder, folder, "host", folder.resolve("none.yaml"));
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.NODE_ID, "pump-1")
            .with(Flag.DATA_DIR, "data")
            .with(Flag.LINK, "mqtt://192.0.2.7:1883")
            .with(Flag.LINK, "file:shared");
    SettingsResult.Loaded loaded = (SettingsResult.Loaded) new SettingsLoader(here).load(flags);
    Chosen node = loaded.chosen().get("node_id");
    lines.add("node_id " + node.value() + " from " + node.origin().text());

    Settings settings = withMeter(loaded.settings());
    lines.add("disk " + settings.thresholds().diskFreePct().criticalMilli());
    lines.add("broker in this process " + settings.broker().inProcess());
    for (LinkSetting link : loaded.settings().links()) {
      lines.add(
          link.fold(
              mqtt -> "broker " + mqtt.host() + " port " + mqtt.port(),
              drop -> "folder " + drop.folder().getFileName()));
    }
    for (Rule rule : settings.remediation().rules()) {
      lines.add(rule.action() + " if " + rule.condition());
    }

    try (Agent agent = Agent.start(settings, RunningAgents.of(here), Optional.empty())) {
      AgentCalls api = agent.api();
      Map<String, Object> task =
          Map.of("action", "read-meter", "params", Map.of("pump", "north"));
      Object id = api.call("task.add", task).document().get("id");
      lines.add("round ended " + agent.awaitRound(30_000));
      List<?> entries =
          (List<?>) api.call("task.history", Map.of("id", id)).document().get("entries");
      for (Object entry : entries) {
        Map<?, ?> fields = (Map<?, ?>) entry;
        if (fields.get("kind").equals("result")) {
          lines.add("read-meter: " + fields.get("text"));
        }
      }
      List<?> ofRule =
          (List<?>)
              api.call("task.list", Map.of("action", "log-flow", "status", "done"))
                  .document()
                  .get("tasks");
      lines.add("the rule ran " + !ofRule.isEmpty());
    }
    return String.join("\n", lines);
  }

  /** The same settings with two actions of the handler and a rule, and without links. */
  private static Settings withMeter(Settings usual) {
    RemediationSetting remediation = usual.remediation();
    List<Action> actions = new ArrayList<>(remediation.actions());
    Parameter pump =
        new Parameter(
            "pump", new Parameter.OneOf(List.of("north", "south")), Optional.of("south"));
    actions.add(Action.of("read-meter", "meter", RiskClass.R0, Map.of(), List.of(pump)));
    actions.add(Action.of("log-flow", "meter", RiskClass.R0, Map.of("pump", "south"), List.of()));
    List<Rule> rules = new ArrayList<>(remediation.rules());
    rules.add(
        new Rule("flow", "flow_lpm", Comparison.GREATER, 40_000, 1, new ActionName("log-flow")));
    BrokerSetting broker = usual.broker();
    return new Settings(
        usual.nodeId(),
        usual.dataDir(),
        usual.labels(),
        usual.topicRoot(),
        usual.cell(),
        new BrokerSetting(false, broker.bind(), broker.port(), broker.anonymous(), false),
        List.of(),
        usual.healthIntervalMillis(),
        usual.thresholds(),
        usual.syncIntervalMillis(),
        usual.maxAgeMillis(),
        usual.leaseMillis(),
        usual.peers(),
        new RemediationSetting(remediation.mode(), actions, rules),
        usual.http(),
        usual.logLevel());
  }
}
