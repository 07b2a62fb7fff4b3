package io.echofield.swarmkit.app.node;

import com.google.inject.Binder;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.multibindings.MapBinder;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.SensorStates;
import io.echofield.swarmkit.feature.ExecutionHook;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Binds this machine's health checks by name. */
final class CheckModule implements Module {
  private final Settings settings;
  private final SensorStates sensors;

  CheckModule(Settings settings, SensorStates sensors) {
    this.settings = settings;
    this.sensors = sensors;
  }

  @Override
  public void configure(Binder binder) {
    MapBinder<String, HealthCheck> checks =
        MapBinder.newMapBinder(binder, String.class, HealthCheck.class);
    Provider<Set<ExecutionHook>> hooks = binder.getProvider(NodeComposition.HOOKS);
    Set<String> named =
        settings.checks().named().stream().map(NamedCheck::name).collect(Collectors.toSet());
    LocalChecks.configured(settings.dataDir(), settings, Optional.of(sensors))
        .forEach((name, check) -> {
          Provider<HealthCheck> hooked =
              () -> named.contains(name) ? applyHooks(name, check, hooks.get()) : check;
          checks.addBinding(name).toProvider(hooked);
        });
  }

  private static HealthCheck applyHooks(String name, HealthCheck check, Set<ExecutionHook> hooks) {
    HealthCheck hooked = check;
    for (ExecutionHook hook : hooks) {
      hooked = hook.check(name, hooked);
    }
    return hooked;
  }
}
