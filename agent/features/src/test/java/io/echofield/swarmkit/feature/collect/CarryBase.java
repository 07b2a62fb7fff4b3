package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSources;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A base with a real receiver on a simulated disk. It forgets its sources at each restart. */
final class CarryBase extends CarryMachine implements DeliveryHost.Receiver {
  final SimulatedTree collected = addDisk();
  Optional<Long> quotaBytes = Optional.empty();
  FileSink streams;
  private SourceRegistry registry;

  CarryBase(CarrySimulation sim, String name) {
    super(sim, name);
  }

  @Override
  void open() {
    registry = new SourceRegistry(KnownSources.getDefaultInstance(), sim::now);
    streams =
        new FileSink(
            collected,
            () -> quotaBytes,
            sim.link,
            sim.link::sendReceipt,
            registry,
            Runnable::run,
            sim::now);
  }

  @Override
  public List<Shipment> shipments() {
    return receipts();
  }

  @Override
  public Optional<Receiver> receiver() {
    return Optional.of(this);
  }

  @Override
  public <R> R carry(CallQueue.Work<CarriedReceiver, R> work) throws IOException {
    return call(streams::carried, work);
  }

  @Override
  public List<KnownSource> sources() {
    return registry.all();
  }
}
