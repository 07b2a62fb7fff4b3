package io.echofield.swarmkit.feature.carry.van;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.SimulatedTrees;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.carry.parcel.Depot;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedCarrier;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedMember;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedRoster;
import io.echofield.swarmkit.feature.carry.parcel.Staging;
import io.echofield.swarmkit.wire.carry.CarryNote;
import io.echofield.swarmkit.wire.carry.RouteList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** A real {@link Van} and {@link VanClient}, connected by a transport that delivers immediately. */
public final class SimulatedVan extends SimulatedCarrier {
  public final SimulatedMember self;

  /** Whether each request arrives twice. */
  public boolean repeatsNotes;

  /** Changes the van's answers, as a dishonest one would. */
  public UnaryOperator<CarryNote> tampering = note -> note;

  public final List<CarryNote> requests = new ArrayList<>();
  private final LongSupplier clock;
  private final PieceTransport transport = new Cable();
  private final Queue<Runnable> vanThread = new ArrayDeque<>();
  private final List<Served> served = new ArrayList<>();
  private long limitBytes = 1L << 30;

  // Replaced by restart().
  public VanStore store;
  Van van;

  // Replaced at each stop.
  private Author host;
  private FileTree hostDisk;
  private VanClient client;
  private BooleanSupplier stays = () -> true;
  private boolean invited;

  private record Served(Author reader, Manifest manifest, Manifest.Content content) {}

  public SimulatedVan(Path parent, String name, LongSupplier clock) throws IOException {
    this.self = new SimulatedMember(parent, name);
    this.clock = clock;
    restart();
  }

  /** Starts the van's process again, with nothing but its disk. */
  public void restart() throws IOException {
    runUntilCrash(this::start);
  }

  private void start() throws IOException {
    served.clear();
    vanThread.clear();
    store = new VanStore(tree, () -> tree);
    // Hidden, so that tests do not take it for a part of the load.
    VanMemory memory =
        new VanMemory(
            new SimulatedTrees(disk, self.folder), self.folder.resolve(".state"), self.name());
    van =
        new Van(
            store,
            memory,
            new VanServer(
                store,
                memory,
                new CarryLimit(Optional.of(limitBytes)),
                self.signer,
                self.roster,
                transport,
                vanThread::add),
            self.roster);
  }

  @Override
  public void stopAt(SimulatedMember member, BooleanSupplier stays) throws IOException {
    this.stays = stays;
    runUntilCrash(() -> stopAt(member));
  }

  private void stopAt(SimulatedMember member) throws IOException {
    long allowedBytes = Math.max(limitBytes, store.usedBytes());
    Depot depot = member.depot();
    try (VanClient open = arriveAt(member)) {
      for (RouteList routes : VanClient.inLists(Depot.routesOf(depot.waiting()))) {
        request(CarryNote.newBuilder().setSearch(routes).build());
      }
      if (invited) {
        exchange(open, member, depot);
      }
    } catch (IOException e) {
      if (!client.hasLeft()) {
        throw e;
      }
    }
    van.moveTo(VanPlace.NOWHERE, clock.getAsLong());
    step();
    assertThat(served).as("pieces that are still served").isEmpty();
    assertThat(store.usedBytes()).as("the load of %s", this).isLessThanOrEqualTo(allowedBytes);
  }

  public VanClient arriveAt(SimulatedMember member) throws IOException {
    host = member.author();
    hostDisk = member.staging;
    client = new VanClient(self.member, transport, new Staging(member.staging), routes -> routes);
    invited = false;
    boolean atHome = member.member.hasAuthority();
    van.moveTo(
        new VanPlace(
            new NearMembers(Map.of(host, 1L), atHome), atHome ? Set.of() : Set.of(host), Set.of()),
        clock.getAsLong());
    van.removeEnded();
    step();
    return client;
  }

  private void step() throws IOException {
    assertThat(van.step(clock.getAsLong(), clock.getAsLong())).isGreaterThan(clock.getAsLong());
  }

  public void request(CarryNote note) {
    requests.add(note);
    for (int copies = repeatsNotes ? 2 : 1; copies > 0 && isConnected(); copies--) {
      van.onRequest(host, note, clock.getAsLong());
      while (!vanThread.isEmpty()) {
        vanThread.remove().run();
      }
      try {
        step();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private boolean isConnected() {
    if (!client.hasLeft() && !stays.getAsBoolean()) {
      client.onLeft();
    }
    return !client.hasLeft();
  }

  @Override
  public SimulatedRoster roster() {
    return self.roster;
  }

  @Override
  public void setLimit(long bytes) throws IOException {
    limitBytes = bytes;
    restart();
  }

  @Override
  public long usedBytes() throws IOException {
    return Math.max(store.usedBytes(), super.usedBytes());
  }

  @Override
  public String parcelFolder() {
    return "parcels";
  }

  @Override
  public void onFilesChanged() throws IOException {
    restart();
  }

  @Override
  public String toString() {
    return self.name();
  }

  private final class Cable implements PieceTransport, PieceTransport.Fetching {
    @Override
    public void send(Subject subject, Author to, Bytes bytes) {
      assertThat(bytes.size()).isLessThanOrEqualTo(NOTE_BYTES_MAX);
      CarryNote note = ProtoBytes.decode(bytes, CarryNote.parser()).orElseThrow();
      if (to.equals(self.author())) {
        request(note);
      } else if (note.hasInvitation()) {
        invited = true;
      } else if (isConnected()) {
        client.onAnswer(tampering.apply(note));
      }
    }

    @Override
    public Runnable serve(Author reader, Manifest manifest, Manifest.Content content) {
      Served piece = new Served(reader, manifest, content);
      served.add(piece);
      return () -> served.remove(piece);
    }

    @Override
    public Fetching fetch(Wanted wanted, Consumer<FetchResult> onEnd) {
      Served piece =
          served.stream()
              .filter(one ->
                  !one.reader().equals(wanted.source()) && one.manifest().id().equals(wanted.id()))
              .findAny()
              .orElseThrow();
      FileTree target = wanted.source().equals(host) ? tree : hostDisk;
      String path = TreePaths.child(wanted.folder().toString(), PIECE_FILE);
      String partial = path + ".part";
      try {
        if (!isConnected()) {
          try (FileTree.Handle file = target.openToWrite(partial, FileTree.PRIVATE)) {
            file.truncate(0);
            file.write(0, Bytes.copyOf(new byte[(int) wanted.size() / 2]));
          }
          return this;
        }
        Optional<Bytes> content = intactContent(piece);
        if (content.isPresent()) {
          target.replace(partial, path, content.get());
        }
        if (isConnected()) {
          onEnd.accept(
              new FetchResult(
                  content.isPresent() ? FetchResult.Kind.COMPLETE : FetchResult.Kind.CHANGED,
                  "",
                  piece.manifest().hashes()));
        }
      } catch (IOException e) {
        onEnd.accept(new FetchResult(FetchResult.Kind.FAILED, e.getMessage(), Bytes.EMPTY));
      }
      return this;
    }

    private static Optional<Bytes> intactContent(Served piece) {
      try {
        Bytes bytes = piece.content().read(0, (int) piece.manifest().size());
        return Manifest.of(bytes.size(), Manifest.readable(bytes)).equals(piece.manifest())
            ? Optional.of(bytes)
            : Optional.empty();
      } catch (IOException e) {
        return Optional.empty();
      }
    }

    @Override
    public void retry() {}

    @Override
    public void close() {}
  }
}
