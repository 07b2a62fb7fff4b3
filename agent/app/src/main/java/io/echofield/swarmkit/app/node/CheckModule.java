package io.echofield.swarmkit.app.node;

import com.google.inject.AbstractModule;
import com.google.inject.multibindings.MapBinder;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.check.host.HostChecks;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.core.alarm.Maintenance;
import io.echofield.swarmkit.feature.pause.PausableCheck;
import io.echofield.swarmkit.feature.pause.Pauses;
import java.util.Set;
import java.util.stream.Collectors;

/** The checks of this machine, by name. */
final class CheckModule extends AbstractModule {
  private final Settings settings;

  CheckModule(Settings settings) {
    this.settings = settings;
  }

  @Override
  protected void configure() {
    MapBinder<String, HealthCheck> checks =
        MapBinder.newMapBinder(binder(), String.class, HealthCheck.class);
    Pauses pauses = new Pauses(settings.dataDir());
    Set<String> named =
        settings.checks().named().stream().map(NamedCheck::name).collect(Collectors.toSet());
    HostChecks.all(settings.dataDir(), settings.checks())
        .forEach(
            (name, check) ->
                checks
                    .addBinding(name)
                    .toInstance(
                        named.contains(name) ? new PausableCheck(name, check, pauses) : check));
    checks.addBinding(Maintenance.PAUSE).toInstance(PausableCheck.ofNode(pauses));
  }
}
