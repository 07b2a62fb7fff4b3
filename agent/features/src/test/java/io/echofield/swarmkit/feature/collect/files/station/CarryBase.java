package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.delivery.Confined;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.base.SinkExchange;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.feature.collect.files.base.FileSink;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSources;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** A base with a real receiver on a simulated disk. */
final class CarryBase extends CarryMachine implements Confined<SinkExchange> {
  final SimulatedTree collected = addDisk(sim.random);
  private final SimulatedTree arrivalLogs = new SimulatedTree(new SplittableRandom(0));
  Optional<Long> quotaBytes = Optional.empty();
  SinkExchange streams;

  /** For each parcel that was not needed, whether the registry was saved at that answer. */
  final List<Boolean> savedAtRefusals = new ArrayList<>();

  private List<KnownSource> savedSources = List.of();
  private SourceRegistry registry = new SourceRegistry(KnownSources.getDefaultInstance(), sim::now);

  CarryBase(CarrySimulation sim, String name) {
    super(sim, name);
  }

  @Override
  void open() {
    if (!sim.keepsRegistry) {
      arrivalLogs.erase();
    }
    List<KnownSource> saved = sim.keepsRegistry ? registry.all() : List.of();
    registry = new SourceRegistry(KnownSources.newBuilder().addAllSources(saved).build(), sim::now);
    savedSources = saved;
    registry.setSaver(() -> savedSources = registry.all());
    streams =
        new SinkExchange(
            new FileSink(collected, arrivalLogs, () -> quotaBytes, registry, sim::now),
            registry,
            sim.link,
            sim.link::sendReceipt,
            Runnable::run,
            sim::now);
  }

  @Override
  public Optional<Confined<SinkExchange>> sink(SourceKind kind) {
    return Optional.of(this);
  }

  @Override
  public <R> R call(Work<SinkExchange, R> work) throws IOException {
    R result = call(() -> streams, work);
    if (Cargo.Need.NEVER.equals(result)) {
      savedAtRefusals.add(savedSources.equals(registry.all()));
    }
    return result;
  }

  @Override
  public List<KnownSource> receivedSources() {
    return registry.all();
  }
}
