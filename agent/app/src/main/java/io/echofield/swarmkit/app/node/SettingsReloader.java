package io.echofield.swarmkit.app.node;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.multibindings.MapBinder;
import com.google.inject.multibindings.Multibinder;
import com.google.inject.util.Modules;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.app.membership.keys.SwarmKeys;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.driver.Jobs;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.driver.NodeFactory;
import io.echofield.swarmkit.notice.AlertSink;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.security.PrefetchVerifier;
import java.util.Map;
import java.util.Set;

/**
 * Replaces the checks, limits and rules of a running node. Its links, broker, store and plugin
 * objects are kept. Not thread-safe.
 */
final class SettingsReloader {
  private static final Key<Map<String, HealthCheck>> CHECKS = new Key<>() {};
  private static final Key<Map<String, RemediationHandler>> HANDLERS = new Key<>() {};
  private static final Key<Set<Action>> ACTIONS = new Key<>() {};

  private final NodeComposition parts;
  private final Injector first;
  private Jobs jobs;
  private ActionCatalog actions;

  SettingsReloader(NodeComposition parts) {
    this.parts = parts;
    this.first = parts.injector();
    this.jobs = first.getInstance(Jobs.class);
    this.actions = first.getInstance(ActionCatalog.class);
  }

  /** Returns the actions that the node has now. */
  ActionCatalog catalog() {
    return actions;
  }

  /**
   * Creates the new parts and swaps them in.
   *
   * @return false if nothing was changed, because an action runs
   * @throws RuntimeException if the components cannot be created; the node is then unchanged
   */
  boolean to(Settings settings) {
    Injector next = injector(settings, ofPlugins());
    ActionCatalog catalog = next.getInstance(ActionCatalog.class);
    Identity identity = first.getInstance(Identity.class);
    CoreModule core = new CoreModule();
    ProfileBuilder profile =
        core.ownProfile(settings, identity, catalog, first.getInstance(MachineFacts.class));
    NodeFactory factory =
        core.nodeFactory(
            core.nodeSettings(settings, profile.get()),
            identity,
            first.getInstance(EntryCodec.class),
            first.getInstance(FrameCodec.class),
            first.getInstance(SwarmKeys.class),
            first.getInstance(PrefetchVerifier.class),
            next.getInstance(ExecutionGate.class),
            profile);
    Jobs fresh = next.getInstance(Jobs.class);
    // The wait is uninterruptible, because the driver adopts the new jobs even if this thread stops
    // waiting.
    NodeDriver driver = first.getInstance(NodeDriver.class);
    if (!driver.reload(factory, fresh).join()) {
      fresh.stop(0);
      return false;
    }
    jobs.stop(0);
    jobs = fresh;
    actions = catalog;
    return true;
  }

  private Injector injector(Settings settings, Module more) {
    return Guice.createInjector(
        new CheckModule(settings),
        new RemedyModule(settings, parts.memory()),
        binder -> {
          binder.bind(AlertSink.class).toInstance(first.getInstance(AlertSink.class));
          binder.bind(NodeComposition.HOOKS).toInstance(first.getInstance(NodeComposition.HOOKS));
        },
        more);
  }

  /**
   * Returns a module with the checks, handlers and actions that plugins and features have added.
   */
  private Module ofPlugins() {
    Injector bare = injector(first.getInstance(Settings.class), Modules.EMPTY_MODULE);
    return binder -> {
      bindOthers(MapBinder.newMapBinder(binder, String.class, HealthCheck.class), CHECKS, bare);
      bindOthers(
          MapBinder.newMapBinder(binder, String.class, RemediationHandler.class), HANDLERS, bare);
      Multibinder<Action> more = Multibinder.newSetBinder(binder, Action.class);
      first.getInstance(ACTIONS).stream()
          .filter(action -> !bare.getInstance(ACTIONS).contains(action))
          .forEach(action -> more.addBinding().toInstance(action));
    };
  }

  private <T> void bindOthers(MapBinder<String, T> to, Key<Map<String, T>> all, Injector bare) {
    Set<String> own = bare.getInstance(all).keySet();
    first
        .getInstance(all)
        .forEach(
            (name, part) -> {
              if (!own.contains(name)) {
                // Bind a provider, since Guice would inject the members of an instance again.
                Provider<T> same = () -> part;
                to.addBinding(name).toProvider(same);
              }
            });
  }
}
