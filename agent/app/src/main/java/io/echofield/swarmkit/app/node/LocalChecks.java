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
import io.echofield.swarmkit.check.host.ResourceUsage;
import io.echofield.swarmkit.check.host.SensorStates;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates this machine's health checks, so that they can also run without an agent. */
public final class LocalChecks {
  private static final Key<Map<String, HealthCheck>> CHECKS = new Key<>() {};

  private LocalChecks() {}

  /**
   * Returns the built-in, configured and plugin checks by name.
   *
   * @param folder a folder on the disk that holds the node's data
   */
  public static SortedMap<String, HealthCheck> all(Path folder, Settings settings) {
    SortedMap<String, HealthCheck> own = configured(folder, settings, Optional.empty());
    Plugins plugins = Plugins.find();
    if (!plugins.hasAny()) {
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
        plugins.build(
            settings.remediation().actions(),
            pluginModules -> injector(Stage.TOOL, machine, pluginModules),
            pluginModules ->
                injector(Stage.DEVELOPMENT, machine, pluginModules).getInstance(CHECKS));
    return new TreeMap<>(all);
  }

  /** Returns the built-in and configured checks, plus those whose readings only rules use. */
  static SortedMap<String, HealthCheck> configured(
      Path folder, Settings settings, Optional<SensorStates> sensors) {
    SortedMap<String, HealthCheck> checks = HostChecks.all(folder, settings.checks(), sensors);
    for (ResourceUsage.Resource resource : ResourceUsage.Resource.values()) {
      boolean isRead =
          settings.remediation().rules().stream()
              .flatMap(rule -> rule.terms().stream())
              .anyMatch(term -> term.reading().equals(resource.readingName()));
      if (isRead && !checks.containsKey(resource.key())) {
        // Register under the reading's name, because a plugin's check may already use the resource
        // key.
        checks.put(
            resource.readingName(),
            new ResourceUsage(resource, Optional.empty()).check(resource.key()));
      }
    }
    return checks;
  }

  private static Injector injector(Stage stage, Module machine, List<Module> pluginModules) {
    List<Module> modules = new ArrayList<>(pluginModules);
    modules.add(machine);
    return Guice.createInjector(stage, modules);
  }
}
