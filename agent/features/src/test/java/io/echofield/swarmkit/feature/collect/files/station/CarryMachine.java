package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.Confined;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.base.SinkExchange;
import io.echofield.swarmkit.data.delivery.carried.DeliveryHost;
import io.echofield.swarmkit.data.delivery.carried.SourceCargo;
import io.echofield.swarmkit.data.delivery.station.RunningSource;
import io.echofield.swarmkit.data.io.SimulatedProcess;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedMember;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A machine of a {@link CarrySimulation}. */
abstract class CarryMachine extends SimulatedProcess implements DeliveryHost {
  final SimulatedMember self;
  final CarrySimulation sim;
  boolean lacksBase;

  CarryMachine(CarrySimulation sim, String name) {
    this.sim = sim;
    this.self = new SimulatedMember(sim.folder, name);
    self.cargoes.add(new SourceCargo(SourceKind.FILES, this, FileSource.STATUS_BYTES_MAX));
  }

  /** Creates all that the process keeps in memory. */
  abstract void open() throws IOException;

  @Override
  public final void stop(boolean powerCut) {
    sim.log(this + (powerCut ? " loses power" : " stops"));
    super.stop(powerCut);
  }

  final void start() {
    if (!running) {
      running = true;
      run(this::open);
    }
  }

  final <T, R> R call(Supplier<T> target, Confined.Work<T, R> work) throws IOException {
    List<R> result = new ArrayList<>();
    run(() -> result.add(work.apply(target.get())));
    return result.stream().findAny().orElseThrow(() -> new IOException(this + " has stopped"));
  }

  @Override
  public Optional<Member> member(Author author) {
    return Optional.ofNullable(self.roster.members().get(author));
  }

  @Override
  public Optional<Author> currentBase() {
    Author newest = sim.base.self.author();
    return Optional.of(isBase(newest) ? newest : self.roster.base());
  }

  @Override
  public boolean isReady() {
    return running;
  }

  @Override
  public boolean hasSource(SourceKind kind, String name) {
    return sources().stream().anyMatch(source -> source.options().name().equals(name));
  }

  @Override
  public List<RunningSource> sources() {
    return List.of();
  }

  @Override
  public List<Shipment> retirements(Author base) {
    return List.of();
  }

  @Override
  public List<KnownSource> receivedSources() {
    return List.of();
  }

  @Override
  public Optional<Confined<SinkExchange>> sink(SourceKind kind) {
    return Optional.empty();
  }

  @Override
  public String toString() {
    return self.name();
  }

  @Override
  public boolean lacksBase() {
    return lacksBase;
  }
}
