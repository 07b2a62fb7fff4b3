package io.echofield.swarmkit.app.node;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.Stage;
import io.echofield.swarmkit.app.BrokerFactory;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.links.LinkModule;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.feature.alerts.NoticeDispatcher;
import io.echofield.swarmkit.feature.alerts.PowerNotices;
import io.echofield.swarmkit.feature.history.HealthHistory;
import io.echofield.swarmkit.notice.host.HostSenders;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The parts of one node, composed with Guice. */
record NodeComposition(
    LinkModule links,
    NoticeDispatcher notices,
    PowerNotices power,
    RemedyModule.Memory memory,
    Injector injector) {
  /**
   * The parts of a node that runs.
   *
   * @param plugins modules of other jars
   */
  static NodeComposition live(
      Stage stage,
      Settings settings,
      Identity identity,
      Optional<BrokerFactory> brokers,
      List<Module> plugins) {
    LinkModule links = new LinkModule(settings, identity);
    NoticeDispatcher notices =
        new NoticeDispatcher(
            new HostSenders(links.notices()::publishText, LinkModule.proxies(settings.proxy())),
            settings.notices().to(),
            new NodeFolders(settings.dataDir()).notices(),
            InstantSource.system());
    PowerNotices power = new PowerNotices();
    RemedyModule.Memory memory = new RemedyModule.Memory(settings);
    List<Module> modules = new ArrayList<>(plugins);
    modules.add(new StoreModule(true));
    modules.add(links);
    modules.add(new CheckModule(settings));
    modules.add(new RemedyModule(settings, notices, power, memory));
    modules.add(new BrokerModule(brokers));
    return new NodeComposition(
        links, notices, power, memory, injector(stage, settings, identity, modules));
  }

  /** The parts of a node that does not run, of which only the store is open. */
  static Injector offline(Settings settings, Identity identity) {
    return injector(
        Stage.PRODUCTION, settings, identity, List.of(new OfflineModule(), new StoreModule(false)));
  }

  private static Injector injector(
      Stage stage, Settings settings, Identity identity, List<Module> modules) {
    List<Module> all = new ArrayList<>(modules);
    all.add(new CoreModule());
    HealthHistory history = new HealthHistory(new NodeFolders(settings.dataDir()).healthHistory());
    all.add(
        binder -> {
          binder.requireExplicitBindings();
          binder.requireExactBindingAnnotations();
          binder.disableCircularProxies();
          binder.bind(Settings.class).toInstance(settings);
          binder.bind(Identity.class).toInstance(identity);
          binder.bind(HealthHistory.class).toInstance(history);
        });
    return Guice.createInjector(stage, all);
  }
}
