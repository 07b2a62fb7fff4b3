package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.data.delivery.base.SinkExchange;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.data.delivery.station.BaseContact;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.data.transport.PacketRoute;
import io.echofield.swarmkit.data.transport.SimulatedPieces;
import io.echofield.swarmkit.feature.collect.files.base.FileSink;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSources;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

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
  final Machine station = new Machine();
  final Machine base = new Machine();
  FolderSetting source;
  Optional<Long> quotaBytes = Optional.empty();
  boolean linkUp = true;
  boolean metered;
  boolean lossy;
  long sentNotes;

  private final Queue<Scheduled> events =
      new PriorityQueue<>(Comparator.comparingLong(Scheduled::millis));
  private Author baseKey = new Author(Bytes.ofHex("0000000000bb"));
  private long now;
  private long sourceDueMillis;
  private FolderStream stream;
  private FileSource sender;
  private SinkExchange receiver;

  private record Scheduled(long millis, Runnable action) {}

  private interface Work {
    void run() throws IOException;
  }

  /** Ends a process in the middle of its work. */
  private static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** The process on one machine. */
  static final class Machine {
    private final List<SimulatedTree> disks = new ArrayList<>();
    private boolean running;
    private long session;
    private int changesUntilCrash = -1;
    private boolean losesPower;

    /**
     * Lets the process crash before one of its next changes to a disk; never if that is negative.
     */
    void crashAfter(int changes, boolean powerCut) {
      changesUntilCrash = changes;
      losesPower = powerCut;
    }

    void stop(boolean powerCut) {
      running = false;
      if (powerCut) {
        disks.forEach(SimulatedTree::losePower);
      }
    }

    private SimulatedTree addDisk(RandomGenerator random) {
      SimulatedTree disk = new SimulatedTree(random);
      disk.beforeChange =
          () -> {
            if (changesUntilCrash-- == 0) {
              throw new Crash();
            }
          };
      disks.add(disk);
      return disk;
    }

    private void run(Work work) {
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
  }

  CollectSimulation(long seed, FolderSetting source) {
    this.random = new SplittableRandom(seed);
    this.source = source;
    this.folder = station.addDisk(random);
    this.state = station.addDisk(random);
    this.collected = base.addDisk(random);
  }

  /**
   * Returns a source that settles in 30 s, and has an hour for {@code max_wait} and a day for
   * {@code expect}.
   */
  static FolderSetting source(Optional<Long> deleteMillis, String... only) {
    return new FolderSetting(
        "camera",
        "/camera",
        List.of(only),
        List.of(),
        30_000,
        deleteMillis.map(Deletion::after),
        3_600_000,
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
    station.run(() -> stream.scanner().visit(path));
  }

  void remove(String path) {
    folder.remove(path);
    station.run(() -> stream.scanner().visit(path));
  }

  /** Restores the base, which takes longer than any note travels. */
  void restoreBase(Runnable backup) {
    base.stop(false);
    events.clear();
    backup.run();
  }

  void replaceBase() {
    restoreBase(collected::erase);
    baseKey = new Author(randomBytes(6));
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
      station.run(
          () -> {
            PacketRoute route = new PacketRoute(Optional.empty(), metered, false);
            sender.update(
                linkUp
                    ? Optional.of(new BaseContact(baseKey, base.session, route, !metered))
                    : Optional.empty(),
                Optional.empty());
            sourceDueMillis = now + Math.min(60_000, sender.step());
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

  private void startMachines() {
    if (!station.running) {
      station.running = true;
      servedById.clear();
      station.run(
          () -> {
            stream =
                new FolderStream(source, folder, disks, state, path -> true, () -> now, random);
            sender = new FileSource(source, stream, this, this::sendReport, () -> folder, random);
          });
    }
    if (!base.running) {
      base.running = true;
      base.session++;
      SourceRegistry registry = new SourceRegistry(KnownSources.getDefaultInstance(), () -> now);
      receiver =
          new SinkExchange(
              new FileSink(collected, () -> quotaBytes, registry, () -> now),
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
    transmit(base, () -> receiver.onReport(STATION, new NodeId("station"), note));
  }

  private void sendReceipt(Author to, CollectNote note) {
    assertThat(to).isEqualTo(STATION);
    transmit(station, () -> sender.onReceipt(baseKey, note));
  }

  /** Delivers something later. A lossy network drops, repeats and reorders. */
  private void transmit(Machine addressee, Work delivery) {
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
