package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.feature.FeatureContext;
import java.util.List;
import java.util.Optional;

/** Gives {@link CollectCargo} the roster, sources and receiver of a running node. */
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
  public Optional<Author> currentBase() {
    return collect.base();
  }

  @Override
  public boolean isReady() {
    return collect.isReady();
  }

  @Override
  public List<Shipment> shipments() {
    return collect.service().map(service -> service.shipments(collect.base())).orElse(List.of());
  }

  @Override
  public boolean hasSource(String name) {
    return collect.hasSource(name, CollectSource.class);
  }

  @Override
  public Optional<Source> source(String name) {
    return collect.service().flatMap(service -> service.runner(name, SourceRunner.class));
  }

  @Override
  public Optional<Receiver> receiver() {
    return collect.activeService().flatMap(CollectService::receiver);
  }
}
