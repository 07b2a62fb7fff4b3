package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.Confined;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.base.SinkExchange;
import io.echofield.swarmkit.data.delivery.carried.DeliveryHost;
import io.echofield.swarmkit.data.delivery.station.RunningSource;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.util.List;
import java.util.Optional;

/** Gives {@code SourceCargo} the roster, sources and sinks of a running node. */
final class RunningCollectHost implements DeliveryHost {
  private final FeatureContext node;
  private final CollectFeature collect;

  RunningCollectHost(FeatureContext node, CollectFeature collect) {
    this.node = node;
    this.collect = collect;
  }

  @Override
  public Optional<Member> member(Author author) {
    return node.client().query(core -> core.roster().member(author));
  }

  @Override
  public Optional<Member> formerMember(Author author) {
    return node.client().query(core -> core.roster().formerMember(author));
  }

  @Override
  public Cargo.Need needFromRemoved(String station) {
    return collect
        .activeService()
        .map(service -> service.removedStations().need(new NodeId(station)))
        .orElse(Cargo.Need.LATER);
  }

  @Override
  public void forgetRemovedStations() {
    collect.service().ifPresent(CollectService::applyAgain);
  }

  @Override
  public Optional<Author> currentBase() {
    return collect.base();
  }

  @Override
  public boolean lacksBase() {
    return !collect.isInOpenSwarm() && collect.base().isEmpty();
  }

  @Override
  public boolean isReady() {
    return collect.isReady();
  }

  @Override
  public boolean hasSource(SourceKind kind, String name) {
    return collect.kindOf(name).equals(Optional.of(kind));
  }

  @Override
  public List<RunningSource> sources() {
    return collect.service().map(CollectService::sources).orElse(List.of());
  }

  @Override
  public List<Shipment> retirements(Author base) {
    return collect.service().map(service -> service.retirements(base)).orElse(List.of());
  }

  @Override
  public List<KnownSource> receivedSources() {
    return collect.service().map(CollectService::receivedSources).orElse(List.of());
  }

  @Override
  public Optional<Confined<SinkExchange>> sink(SourceKind kind) {
    return collect.activeService().flatMap(service -> service.sink(kind));
  }
}
