package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.data.cargo.Settling;
import io.echofield.swarmkit.data.clock.MachineClocks;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.base.SinkExchange;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.data.delivery.station.BaseContact;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.SimulatedProcess;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.data.transport.PacketRoute;
import io.echofield.swarmkit.data.transport.SimulatedPieces;
import io.echofield.swarmkit.feature.collect.files.base.FileSink;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.KnownSources;
import io.echofield.swarmkit.wire.collect.Room;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** A real source and a real receiver on simulated disks, with a simulated clock and network. */
final class CollectSimulation extends SimulatedPieces {
  /** The folder on the base in which the source's files arrive. */
  static final String HOME = "station/camera/";

  private static final Author STATION = new Author(Bytes.ofHex("0000000000aa"));

  final SplittableRandom random;
  final SimulatedTree folder;
  final SimulatedDisks disks = new SimulatedDisks();
  final SimulatedTree state;
  final SimulatedTree collected;
  final SimulatedTree arrivalLogs;
  final Machine station = new Machine();
  final Machine base = new Machine();
  FolderSetting source;
  Optional<Long> quotaBytes = Optional.empty();
  boolean linkUp = true;
  boolean metered;
  boolean lossy;
  boolean sourceRemoved;
  long sentNotes;
  long wallOffsetMillis;
  long largeBytes = Manifest.LARGE_FILE_BYTES;

  /** Whether the base remembers its sources over a restart, and over a restore of its folder. */
  boolean keepsRegistry;

  /** Runs whenever the source has done all work that was due. */
  Runnable afterStep = () -> {};

  /** Runs when the base has handled a report, with the time at which that was sent. */
  LongConsumer afterReport = sentMillis -> {};

  private final Queue<Scheduled> events =
      new PriorityQueue<>(Comparator.comparingLong(Scheduled::millis));
  private Author baseKey = new Author(Bytes.ofHex("0000000000bb"));
  private long now;
  private long sourceDueMillis;
  private FolderStream stream;
  private FileSource sender;
  private SinkExchange receiver;
  private SourceRegistry registry =
      new SourceRegistry(KnownSources.getDefaultInstance(), () -> now);
  private final List<String> story = new ArrayList<>();

  private record Scheduled(long millis, Runnable action) {}

  /** The process on one machine. */
  final class Machine extends SimulatedProcess {
    @Override
    public void stop(boolean powerCut) {
      log((equals(base) ? "the base" : "the station") + (powerCut ? " loses power" : " stops"));
      super.stop(powerCut);
    }
  }

  CollectSimulation(long seed, FolderSetting source) {
    this.random = new SplittableRandom(seed);
    this.source = source;
    this.folder = station.addDisk(random);
    this.state = station.addDisk(random);
    this.collected = base.addDisk(random);
    this.arrivalLogs = new SimulatedTree(new SplittableRandom(seed));
  }

  /**
   * Returns a source that settles in 30 s, and has an hour for {@code max_wait} and a day for
   * {@code expect}.
   */
  static FolderSetting source(Optional<Long> deleteMillis, String... only) {
    return sourceWith(deleteMillis.map(Deletion::after), only);
  }

  static FolderSetting sourceWith(Optional<Deletion> deletion, String... only) {
    return new FolderSetting(
        "camera",
        "/camera",
        List.of(only),
        List.of(),
        30_000,
        deletion,
        Optional.of(3_600_000L),
        Optional.of(86_400_000L),
        false,
        false);
  }

  Bytes randomBytes(int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    return Bytes.copyOf(bytes);
  }

  /** Writes a file on the station, whose clock is stuck if the time is always the same. */
  void write(String path, Bytes content, long modifiedSeconds) {
    folder.put(path, content, TimeUnit.SECONDS.toNanos(modifiedSeconds));
    announce(path);
  }

  void remove(String path) {
    folder.remove(path);
    announce(path);
  }

  /** Tells the source of a changed path, as the kernel would. */
  void announce(String path) {
    station.run(() -> stream.scanner().visit(path));
  }

  AuditedStation fromOutside() {
    return new AuditedStation(
        HOME, source, folder, disks, station, () -> now, this::announce, this::log);
  }

  List<KnownSource> receivedSources() {
    return registry.all();
  }

  void log(String event) {
    story.add(now / 1_000 + " s: " + event);
  }

  String story() {
    return String.join("\n", story);
  }

  /** Restores the base, which takes longer than any note travels. */
  void restoreBase(Runnable backup) {
    base.stop(false);
    events.clear();
    backup.run();
  }

  void replaceBase() {
    restoreBase(collected::erase);
    arrivalLogs.erase();
    baseKey = new Author(randomBytes(6));
    registry = new SourceRegistry(KnownSources.getDefaultInstance(), () -> now);
  }

  /** Stops the station, and lets the base know that it is no longer a member. */
  void removeStation() {
    sourceRemoved = true;
    station.stop(false);
    run(1);
    base.run(() -> {
      receiver.retainStations(SourceKind.FILES, Map.of());
      receiver.step();
    });
  }

  Settling settling(Optional<Settling> earlier) throws IOException {
    return sender.settling(earlier);
  }

  Room room() throws IOException {
    return sender.carriedReport(baseKey).getReport().getSummary().getRoom();
  }

  SourceSummary summary() {
    return sender.summary();
  }

  /** Lets time pass. Machines that have stopped start again. */
  void run(long seconds) {
    long end = now + 1_000 * seconds;
    for (int stepsAtOnce = 0; now < end; stepsAtOnce++) {
      assertThat(stepsAtOnce).as("steps without a pause").isLessThan(100);
      startMachines();
      sourceDueMillis = now + 10_000;
      station.run(() -> {
        PacketRoute route = new PacketRoute(Optional.empty(), metered, false);
        stream.setReceiver(Optional.of(baseKey));
        sender.update(
            linkUp
                ? Optional.of(new BaseContact(baseKey, base.session, route, !metered))
                : Optional.empty(),
            Optional.empty());
        sourceDueMillis = now + Math.min(60_000, sender.step());
        afterStep.run();
      });
      long next =
          Math.min(
              Math.min(end, sourceDueMillis), events.isEmpty() ? end : events.element().millis());
      stepsAtOnce = next > now ? 0 : stepsAtOnce;
      now = next;
      while (!events.isEmpty() && events.element().millis() <= now) {
        events.remove().action().run();
      }
    }
  }

  /** Returns the station's wall clock, which is not set unless a test does that. */
  long wallMillis() {
    return wallOffsetMillis == 0 ? 0 : wallOffsetMillis + now;
  }

  private MachineClocks stationClocks() {
    return new MachineClocks() {
      @Override
      public long monoMillis() {
        return now;
      }

      @Override
      public long wallMillis() {
        return CollectSimulation.this.wallMillis();
      }
    };
  }

  private void startMachines() {
    if (!station.running && !sourceRemoved) {
      station.running = true;
      servedById.clear();
      station.run(() -> {
        stream =
            new FolderStream(
                source,
                folder,
                disks,
                state,
                path -> true,
                stationClocks(),
                station.session + 1,
                largeBytes,
                random);
        sender = new FileSource(source, stream, this, this::sendReport, () -> folder, random);
      });
    }
    if (!base.running) {
      base.running = true;
      if (!keepsRegistry) {
        arrivalLogs.erase();
      }
      List<KnownSource> saved = keepsRegistry ? registry.all() : List.of();
      registry =
          new SourceRegistry(KnownSources.newBuilder().addAllSources(saved).build(), () -> now);
      receiver =
          new SinkExchange(
              new FileSink(collected, arrivalLogs, () -> quotaBytes, registry, () -> now),
              registry,
              this,
              this::sendReceipt,
              Runnable::run,
              () -> now);
    }
  }

  private void sendReport(Author to, CollectNote note) {
    assertThat(to).isEqualTo(baseKey);
    sentNotes++;
    long sentMillis = now;
    transmit(
        base,
        () -> {
          receiver.onReport(STATION, new NodeId("station"), note);
          afterReport.accept(sentMillis);
        });
  }

  /** Hands the base a note that no running source has sent. */
  void report(CollectNote note) {
    base.run(() -> receiver.onReport(STATION, new NodeId("station"), note));
  }

  private void sendReceipt(Author to, CollectNote note) {
    assertThat(to).isEqualTo(STATION);
    transmit(station, () -> sender.onReceipt(baseKey, note));
  }

  /** Delivers something later. A lossy network drops, repeats and reorders. */
  private void transmit(Machine addressee, FileStep delivery) {
    for (int copies = lossy ? random.nextInt(3) : 1; copies > 0 && linkUp; copies--) {
      events.add(
          new Scheduled(
              now + 50 + (lossy ? random.nextInt(1 << random.nextInt(16)) : 0),
              () -> addressee.run(delivery)));
    }
  }

  @Override
  protected Executor routeOf(Wanted piece) {
    long session = base.session;
    return attempt ->
        transmit(
            base,
            () -> {
              if (session == base.session && station.running) {
                attempt.run();
              }
            });
  }

  @Override
  protected FileTree readersDisk() {
    return collected;
  }
}
