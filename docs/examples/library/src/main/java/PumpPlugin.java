import com.google.inject.AbstractModule;
import com.google.inject.Module;
import com.google.inject.multibindings.MapBinder;
import io.echofield.swarmkit.app.SwarmPlugin;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RiskClass;
import java.util.List;
import java.util.Map;

public class PumpPlugin extends AbstractModule implements SwarmPlugin {
  @Override
  public Module module() {
    return this;
  }

  @Override
  protected void configure() {
    // Readings are in thousandths: this is 42.5 litres a minute.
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

  // Tasks and rules name an action. It says which handler runs and which parameters a task may set.
  @Override
  public List<Action> actions() {
    var pumps = new Parameter.OneOf(List.of("north", "south"));
    Parameter pump = Parameter.optional("pump", pumps, "north");
    return List.of(Action.of("read-meter", "meter", RiskClass.R0, Map.of(), List.of(pump)));
  }
}
