package io.echofield.swarmkit.app.node;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.Stage;
import com.google.inject.multibindings.MapBinder;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.plugins.Plugins;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.check.host.HostChecks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** All checks of this machine, for a look without an agent. */
public final class LocalChecks {
  private static final Key<Map<String, HealthCheck>> CHECKS = new Key<>() {};

  private LocalChecks() {}

  /**
   * Those of the machine itself, of the configuration, and of plugins.
   *
   * @param folder on the disk of the node's data
   */
  public static SortedMap<String, HealthCheck> all(Path folder, Settings settings) {
    SortedMap<String, HealthCheck> own = HostChecks.all(folder, settings.checks());
    Plugins plugins = Plugins.find();
    if (!plugins.any()) {
      return own;
    }
    Module machine =
        binder -> {
          binder.bind(Settings.class).toInstance(settings);
          MapBinder<String, HealthCheck> checks =
              MapBinder.newMapBinder(binder, String.class, HealthCheck.class);
          own.forEach((name, check) -> checks.addBinding(name).toInstance(check));
        };
    Map<String, HealthCheck> all =
        plugins.with(
            settings.remediation().actions(),
            more -> injector(Stage.TOOL, machine, more),
            more -> injector(Stage.DEVELOPMENT, machine, more).getInstance(CHECKS));
    return new TreeMap<>(all);
  }

  private static Injector injector(Stage stage, Module machine, List<Module> more) {
    List<Module> modules = new ArrayList<>(more);
    modules.add(machine);
    return Guice.createInjector(stage, modules);
  }
}
