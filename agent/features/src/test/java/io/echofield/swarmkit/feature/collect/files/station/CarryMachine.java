package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.Confined;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.base.SinkExchange;
import io.echofield.swarmkit.data.delivery.carried.DeliveryHost;
import io.echofield.swarmkit.data.delivery.carried.SourceCargo;
import io.echofield.swarmkit.data.delivery.station.RunningSource;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedMember;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A machine of a {@link CarrySimulation}: a process that can crash, and its disks. */
abstract class CarryMachine implements DeliveryHost {
  final SimulatedMember self;
  final CarrySimulation sim;
  boolean running;
  long session;
  private final List<SimulatedTree> disks = new ArrayList<>();
  private int changesUntilCrash = -1;
  private boolean losesPower;

  private static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  CarryMachine(CarrySimulation sim, String name) {
    this.sim = sim;
    this.self = new SimulatedMember(sim.folder, name);
    self.cargoes.add(new SourceCargo(SourceKind.FILES, this, FileSource.STATUS_BYTES_MAX));
  }

  /** Creates all that the process keeps in memory. */
  abstract void open() throws IOException;

  final SimulatedTree addDisk() {
    SimulatedTree disk = new SimulatedTree(sim.random);
    disk.beforeChange =
        () -> {
          if (changesUntilCrash-- == 0) {
            throw new Crash();
          }
        };
    disks.add(disk);
    return disk;
  }

  /** Lets the process crash before one of its next changes to a disk; never if that is negative. */
  final void crashAfter(int changes, boolean powerCut) {
    changesUntilCrash = changes;
    losesPower = powerCut;
  }

  final void stop(boolean powerCut) {
    sim.log(this + (powerCut ? " loses power" : " stops"));
    running = false;
    session++;
    if (powerCut) {
      disks.forEach(SimulatedTree::losePower);
    }
  }

  final void start() {
    if (!running) {
      running = true;
      run(this::open);
    }
  }

  /** Runs work in the process, unless that has stopped. */
  final void run(FileStep work) {
    try {
      if (running) {
        work.run();
      }
    } catch (Crash e) {
      stop(losesPower);
    } catch (IOException | UncheckedIOException e) {
      assertThat(disks).as("a full disk must explain %s", e).anyMatch(disk -> disk.full);
      stop(false);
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
}
