package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.transport.SimulatedPieces;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.wire.collect.CollectNote;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * The direct links of a {@link CarrySimulation}. Notes and pieces wait until they are delivered one
 * by one, so carriers can overtake them.
 */
final class CarryUplink extends SimulatedPieces {
  private final CarrySimulation sim;
  private final Queue<Runnable> travelling = new ArrayDeque<>();

  CarryUplink(CarrySimulation sim) {
    this.sim = sim;
  }

  void deliverNext() {
    Optional.ofNullable(travelling.poll()).ifPresent(Runnable::run);
  }

  void dropAll() {
    travelling.clear();
  }

  void sendReport(CarryStation from, CollectNote note) {
    transmit(
        from,
        sim.base,
        () -> sim.base.streams.onReport(from.self.author(), from.self.member.name(), note));
  }

  void sendReceipt(Author to, CollectNote note) {
    assertThat(note.getSerializedSize()).isLessThan(NOTE_BYTES_MAX - 64);
    CarryStation station = sim.station(to);
    transmit(station, station, () -> station.sender.onReceipt(sim.base.self.author(), note));
  }

  private void transmit(CarryStation station, CarryMachine addressee, FileStep delivery) {
    travelling.add(() -> {
      if (station.linkUp) {
        addressee.run(delivery);
        station.step();
      }
    });
  }

  @Override
  protected Executor routeOf(Wanted piece) {
    long session = sim.base.session;
    return attempt ->
        transmit(
            sim.station(piece.source()),
            sim.base,
            () -> {
              if (session == sim.base.session) {
                attempt.run();
              }
            });
  }

  @Override
  protected FileTree readersDisk() {
    return sim.base.collected;
  }
}
