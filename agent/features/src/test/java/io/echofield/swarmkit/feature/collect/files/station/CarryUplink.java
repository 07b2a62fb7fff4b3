package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.wire.collect.CollectNote;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * The direct links of a {@link CarrySimulation}. Notes and pieces wait until they are delivered one
 * by one, so carriers can overtake them.
 */
final class CarryUplink implements PieceTransport {
  private final CarrySimulation sim;
  private final Queue<Runnable> travelling = new ArrayDeque<>();
  private final Map<Bytes, Manifest.Content> servedById = new HashMap<>();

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
    travelling.add(
        () -> {
          if (station.linkUp) {
            addressee.run(delivery);
            station.step();
          }
        });
  }

  @Override
  public void send(Subject subject, Author to, Bytes note) {
    throw new AssertionError("notes go through a NoteSender");
  }

  @Override
  public Runnable serve(Author reader, Manifest manifest, Manifest.Content content) {
    servedById.put(manifest.id(), content);
    return () -> servedById.remove(manifest.id());
  }

  @Override
  public Fetching fetch(Wanted piece, Consumer<FetchResult> onEnd) {
    long session = sim.base.session;
    Fetching fetching =
        new Fetching() {
          private boolean ended;

          @Override
          public void retry() {
            transmit(
                sim.station(piece.source()),
                sim.base,
                () -> {
                  if (!ended && session == sim.base.session && servedById.containsKey(piece.id())) {
                    ended = true;
                    onEnd.accept(new FetchResult(download(piece), "", Bytes.EMPTY));
                  }
                });
          }

          @Override
          public void close() {
            ended = true;
          }
        };
    fetching.retry();
    return fetching;
  }

  private FetchResult.Kind download(Wanted piece) {
    Bytes bytes;
    try {
      bytes = servedById.get(piece.id()).read(0, (int) piece.size());
      if (!Manifest.of(bytes.size(), Manifest.readable(bytes)).id().equals(piece.id())) {
        return FetchResult.Kind.CHANGED;
      }
    } catch (IOException e) {
      return FetchResult.Kind.CHANGED;
    }
    try (FileTree.Handle file =
        sim.base.collected.openToWrite(piece.folder() + "/" + PIECE_FILE, FileTree.PRIVATE)) {
      file.truncate(0);
      file.write(0, bytes);
      return FetchResult.Kind.COMPLETE;
    } catch (IOException e) {
      return FetchResult.Kind.FAILED;
    }
  }
}
