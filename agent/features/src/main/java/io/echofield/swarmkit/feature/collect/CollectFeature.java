package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.clock.MachineClocks;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.station.BaseContact;
import io.echofield.swarmkit.data.transport.PacketRoute;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.MachineBrokers;
import io.echofield.swarmkit.feature.TransferServices;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.setting.SettingValues;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Connects {@code collect} to the node. The {@link CollectService} and its classes are loaded only
 * once the node has a source, or a source reports to it.
 */
final class CollectFeature implements Feature {
  private final FeatureContext node;
  private final TransferServices transfers;
  private final CollectSettings settings;
  private final Carriers carriers;
  private final MachineBrokers brokers;
  private final FolderRights rights;
  private final MachineClocks clocks;
  private volatile boolean running;
  private volatile Optional<Author> receiver = Optional.empty();
  private volatile boolean openSwarm;
  private volatile Optional<CollectService> service = Optional.empty();

  // Confined to the driver thread.
  private int rosterRevision = -1;
  private List<Author> bases = List.of();

  CollectFeature(
      FeatureContext node,
      TransferServices transfers,
      CollectSettings settings,
      Carriers carriers,
      MachineBrokers brokers,
      FolderRights rights,
      MachineClocks clocks) {
    this.clocks = clocks;
    this.rights = rights;
    this.brokers = brokers;
    this.carriers = carriers;
    this.node = node;
    this.transfers = transfers;
    this.settings = settings;
  }

  @Override
  public void start() {
    running = node.isLive();
    transfers.setNoteListener(PieceTransport.Subject.COLLECT, this::onNote);
    if (Files.exists(node.dataDir().resolve(CollectModule.STATE_FOLDER))
        || Files.exists(node.dataDir().resolve(CollectModule.REGISTRY_FILE))) {
      activate();
    }
    followSoon();
  }

  private synchronized void activate() {
    if (running && service.isEmpty()) {
      service =
          Optional.of(
              new CollectService(
                  new CollectEnvironment(
                      node, transfers, settings, brokers, rights, clocks, this::base),
                  carriers));
    }
  }

  private void followSoon() {
    var _ =
        node.driver()
            .query(core -> {
              follow(core);
              return true;
            });
  }

  /**
   * Applies changes to the settings, the roster and the route to the base. Called on the driver
   * thread.
   */
  void follow(SwarmNode core) {
    if (!running) {
      return;
    }

    if (rosterRevision != core.roster().revision()) {
      rosterRevision = core.roster().revision();
      // The base that took over last comes first, in case a lost one returns.
      bases =
          Stream.concat(core.roster().base().stream(), core.roster().members().stream())
              .filter(Member::hasAuthority)
              .map(Member::author)
              .distinct()
              .toList();
    }
    openSwarm = core.roster().isOpen();
    SettingValues values = settings.current();
    if (!values.get(CollectModule.SOURCES).isEmpty()) {
      activate();
    }
    // The base always listens, because gateways and feeds pass on only a part of each beacon.
    boolean isBase = bases.contains(core.self());
    transfers.expectNotes(PieceTransport.Subject.COLLECT, isBase || service.isPresent());
    if (service.isPresent()) {
      Optional<BaseContact> contact = contact(core);
      receiver =
          contact.map(BaseContact::author).or(() -> core.roster().base().map(Member::author));

      service
          .get()
          .update(
              new CollectService.Situation(
                  values,
                  settings.hasSharedSettings(),
                  settings.acceptsSharedTopics(),
                  rosterRevision,
                  isBase,
                  contact));
    }
  }

  private Optional<BaseContact> contact(SwarmNode core) {
    for (Author base : bases) {
      Optional<PacketRoute> route = transfers.route(base, core);
      if (route.isPresent()) {
        return Optional.of(
            new BaseContact(
                base,
                core.board().peer(base).map(Peer::session).orElse(0L),
                route.get(),
                transfers.isNear(base, core)));
      }
    }
    return Optional.empty();
  }

  /** Returns the service; empty if the node is stopped or does not use {@code collect}. */
  Optional<CollectService> service() {
    return service;
  }

  boolean isInOpenSwarm() {
    return openSwarm;
  }

  /** Returns the member to which the data goes, even if only carriers reach it. */
  Optional<Author> base() {
    return receiver;
  }

  /** Returns the carriers that have data of one of this node's sources. */
  List<Carriers.Loaded> carriersOf(String source) {
    return base()
        .flatMap(base -> kindOf(source).map(kind -> kind.heading(base, source)))
        .map(heading -> carriers.carrying(heading.destination(), heading.name()))
        .orElse(List.of());
  }

  /** Whether each configured source has been started. */
  boolean isReady() {
    return service
        .map(CollectService::hasStarted)
        .orElse(settings.current().get(CollectModule.SOURCES).isEmpty());
  }

  /** Returns the kind of a source that runs or is configured. */
  Optional<SourceKind> kindOf(String name) {
    return service
        .flatMap(active -> active.runner(name))
        .map(runner -> runner.options().kind())
        .or(() ->
            settings.current().get(CollectModule.SOURCES).stream()
                .filter(source -> source.name().equals(name))
                .map(SourceSetting::kind)
                .findFirst());
  }

  /** Returns the service, and starts it if necessary; empty if the node is stopped. */
  Optional<CollectService> activeService() {
    if (service.isEmpty()) {
      activate();
      followSoon();
    }
    return service;
  }

  private void onNote(Author author, Bytes note) {
    activeService().ifPresent(active -> active.onNote(author, note));
  }

  @Override
  public void stop() {
    synchronized (this) {
      running = false;
    }
    service.ifPresent(CollectService::close);
  }
}
