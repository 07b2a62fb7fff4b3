package io.echofield.swarmkit.app.node;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.Stage;
import com.google.inject.multibindings.MapBinder;
import com.google.inject.multibindings.OptionalBinder;
import io.echofield.swarmkit.app.BrokerFactory;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.jobs.AgentJobs;
import io.echofield.swarmkit.app.links.LinkModule;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The parts of one node, composed with Guice. */
final class NodeComposition {
  static final Key<Set<ExecutionHook>> HOOKS = new Key<>() {};
  static final Key<Set<Feature>> FEATURES = new Key<>() {};

  private final LinkModule links;
  private final RemedyModule.MachineState machineState;
  private final Injector injector;

  NodeComposition(LinkModule links, RemedyModule.MachineState machineState, Injector injector) {
    this.links = links;
    this.machineState = machineState;
    this.injector = injector;
  }

  LinkModule links() {
    return links;
  }

  RemedyModule.MachineState machineState() {
    return machineState;
  }

  Injector injector() {
    return injector;
  }

  /**
   * Creates the components of a live node.
   *
   * @param features the modules of all features, and of their ports
   * @param plugins the modules of plugins
   */
  static NodeComposition live(
      Stage stage,
      Settings settings,
      Identity identity,
      Optional<BrokerFactory> brokers,
      AgentJobs jobs,
      Module features,
      List<Module> plugins) {
    LinkModule links = new LinkModule(settings, identity);
    RemedyModule.MachineState machineState = new RemedyModule.MachineState(settings, jobs);
    List<Module> modules = new ArrayList<>(plugins);
    modules.add(new StoreModule(true));
    modules.add(links);
    modules.add(new CheckModule(settings, jobs.sensors()));
    modules.add(binder ->
        MapBinder.newMapBinder(binder, String.class, HealthCheck.class)
            .addBinding("data folder")
            .to(DataFolderCheck.class)
            .asEagerSingleton());
    modules.add(new RemedyModule(settings, machineState));
    modules.add(binder -> {
      OptionalBinder<BrokerFactory> own =
          OptionalBinder.newOptionalBinder(binder, BrokerFactory.class);
      brokers.ifPresent(factory -> own.setDefault().toInstance(factory));
    });
    modules.add(features);
    return new NodeComposition(links, machineState, injector(stage, settings, identity, modules));
  }

  /** Creates the components of an offline node, which only opens its store. */
  static Injector offline(Settings settings, Identity identity, Module features) {
    return injector(
        Stage.PRODUCTION,
        settings,
        identity,
        List.of(new OfflineModule(), new StoreModule(false), features));
  }

  private static Injector injector(
      Stage stage, Settings settings, Identity identity, List<Module> modules) {
    List<Module> all = new ArrayList<>(modules);
    all.add(new CoreModule());
    all.add(binder -> {
      binder.requireExplicitBindings();
      binder.requireExactBindingAnnotations();
      binder.disableCircularProxies();
      binder.bind(Settings.class).toInstance(settings);
      binder.bind(Identity.class).toInstance(identity);
    });
    return Guice.createInjector(stage, all);
  }
}
