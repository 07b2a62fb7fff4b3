package io.echofield.swarmkit.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.feature.retention.ArchiveFolder;
import io.echofield.swarmkit.feature.retention.FloorWriter;
import io.echofield.swarmkit.feature.retention.KeepPoll;
import io.echofield.swarmkit.lab.RandomWrites;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.store.mapdb.verify.StoreCheck;
import io.echofield.swarmkit.store.mapdb.verify.StoreFault;
import io.echofield.swarmkit.store.mapdb.verify.StoreView;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The writes of a node that forgets, on the real store. */
@Needs.Time
final class FloorsOnDiskTest {
  private static final int KEEP = 40;

  private final VirtualSwarm swarm = VirtualSwarm.ofOneCell(1, 2);
  private final VirtualNode base = swarm.node(0);

  @TempDir private Path folder;

  /** Every prefix of the commits is what a crash may leave. */
  @Test
  @Shows("O-4")
  @SuppressWarnings("try") // it is closed and opened again
  void theStoreIsSoundAfterEachCommitOfAFloorAndRaisesItsFormatWithTheFirst() throws Exception {
    forget();
    boolean hasFloor = false;
    int checked = 0;
    try (MapDbStore store = store()) {
      store.open();
      for (List<Write> batch : base.backup()) {
        store.commit(batch);
        hasFloor |= batch.stream().anyMatch(Write.PutFloor.class::isInstance);
        assertThat(Files.readString(folder.resolve("store/format")))
            .startsWith("echofield-store " + (hasFloor ? 4 : 2));
        if (batch.stream()
            .anyMatch(w -> w instanceof Write.PutFloor || w instanceof Write.Remove)) {
          store.close();
          store.open();
          assertThat(faults()).isEmpty();
          checked++;
        }
      }
      assertThat(checked).isGreaterThan(6);
      store.compact();
      assertThat(store.restored()).isEqualTo(base.store().restored());
      assertThat(store.reader().arrivals(0, Integer.MAX_VALUE))
          .hasSizeLessThan(5 * KEEP)
          .isEqualTo(base.store().reader().arrivals(0, Integer.MAX_VALUE));
    }
  }

  @Test
  void aStoreThatLostItsOldestRunStillCountsFromTheFloor() throws Exception {
    forget();
    try (MapDbStore store = store()) {
      store.open();
      for (List<Write> batch : base.backup()) {
        store.commit(batch);
      }
    }
    Path oldest;
    try (Stream<Path> files = Files.list(folder.resolve("store/runs"))) {
      oldest =
          files.filter(file -> file.toFile().length() > 100_000).sorted().findFirst().orElseThrow();
    }
    try (Stream<Path> segments = Files.list(folder.resolve("store/journal"))) {
      Files.delete(segments.sorted().findFirst().orElseThrow());
    }
    Files.write(oldest, new byte[64], StandardOpenOption.WRITE);

    try (MapDbStore store = store()) {
      Restored restored = store.open();
      assertThat(store.notices()).anyMatch(notice -> notice.contains("are lost"));
      assertThat(restored.floor()).isEqualTo(base.store().restored().floor());
      assertThat(restored.logs())
          .extracting(LogState::sum)
          .isEqualTo(base.store().restored().logs().stream().map(LogState::sum).toList());
    }
    assertThat(faults()).isEmpty();
  }

  /** A removal takes a few bytes in the journal, whose size otherwise bounds the heap. */
  @Test
  void removalsDoNotFillTheHeap() throws Exception {
    RandomWrites source = new RandomWrites(1, swarm.parts().codec());
    try (MapDbStore store = store()) {
      store.open();
      while (store.restored().arrivals() < 8_000) {
        store.commit(source.batch(200).stream().filter(Write.Append.class::isInstance).toList());
      }
      for (long from = 1; from < 8_000; from += 100) {
        store.commit(
            List.of(new Write.Remove(LongStream.range(from, from + 100).boxed().toList())));

        assertThat(store.bufferBytes()).isLessThan(1_000_000);
      }
    }
  }

  @Test
  void nothingIsForgottenWhileTheArchiveCannotBeWritten() throws Exception {
    Files.createFile(ArchiveFolder.pathIn(folder));

    assertThatThrownBy(this::forget).isInstanceOf(IOException.class);

    assertThat(base.core().ledger().floors().newestNumber()).isZero();
  }

  @Test
  void aFailureStaysAsLongAsStatusShowsIt() throws Exception {
    base.remedyMillis = 60_000;
    TaskId failed = base.add(base, "noop", 1).orElseThrow();
    swarm.run(1_000);
    base.remedyMillis = 50;
    base.restart();
    forget();
    assertThat(base.task(failed).map(TaskView::status)).contains(TaskStatus.FAILED);

    swarm.skipTime(StalledTask.FAILED_SHOWN_MILLIS);
    forget();

    assertThat(base.task(failed)).isEmpty();
  }

  @Test
  void aCancelledTaskStaysWhileItsMachineMayStillRunIt() throws Exception {
    FloorWriter writer = forget();
    VirtualNode van = swarm.node(1);
    van.remedyMillis = 3_600_000;
    TaskId running = base.add(van, "noop", 1).orElseThrow();
    swarm.run(120_000);
    van.crash();
    TaskId waiting = base.add(van, "noop", 1).orElseThrow();
    base.command(new Command.CancelTask(running.key(), ""));
    base.command(new Command.CancelTask(waiting.key(), ""));

    for (int i = 0; i < 2 * KEEP; i++) {
      base.add(base, "noop");
    }
    swarm.run(30_000);
    write(writer);

    assertThat(base.task(waiting)).isEmpty();
    assertThat(base.task(running)).isPresent();
  }

  @Test
  void aBurstGoesWhenItEndsAlthoughNoTaskFollows() throws Exception {
    FloorWriter writer = forget();
    for (int i = 0; i < 5 * KEEP; i++) {
      base.add(base, "noop");
    }
    write(writer);
    swarm.run(60_000);

    write(writer);

    assertThat(base.core().ledger().index().taskCount()).isLessThanOrEqualTo(KEEP * 5 / 4);
  }

  @Test
  void forgottenEntriesAreNotPendingOnALinkThatWasAway() throws Exception {
    FloorWriter writer = forget();
    base.cut(swarm.cell(0));
    for (int i = 0; i < 10 * KEEP; i++) {
      base.add(base, "noop");
    }
    swarm.run(60_000);

    write(writer);

    assertThat(base.link(swarm.cell(0)).pending())
        .isEqualTo(base.store().reader().arrivals(0, Integer.MAX_VALUE).size())
        .isLessThan(5L * KEEP);
  }

  /** Without the flag, 0.4.0 reports a problem. Without the interval, it sends more beacons. */
  @Test
  void beaconsAnnounceTheFloorAndTheirInterval() throws Exception {
    forget();
    List<Message.Beacon.LinkUsage> announced = new ArrayList<>();
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void onSend(
              VirtualNode node, VirtualCell to, Channel channel, int slot, Bytes frame) {
            if (swarm.decode(frame) instanceof Decoded.Accepted<Frame> read
                && read.value().message() instanceof Message.Beacon beacon) {
              announced.add(beacon.linkUsage());
            }
          }
        });

    swarm.run(120_000);

    assertThat(announced)
        .isNotEmpty()
        .allMatch(usage -> usage.has(Message.Beacon.Trait.FOLLOWS_FLOOR))
        .allMatch(usage -> usage.nextBeaconSeconds() > 0);
  }

  private void write(FloorWriter writer) throws IOException {
    while (writer.run() == FloorWriter.Result.UNFINISHED) {
      swarm.run(100);
    }
    swarm.run(1_000);
  }

  private FloorWriter forget() throws IOException {
    FloorWriter writer =
        new FloorWriter(
            new Direct(),
            swarm.parts().authority(),
            new ArchiveFolder(folder, swarm.parts().id(), base.keys()));
    base.command(KeepPoll.setLimitCommand(base.core(), KEEP));
    for (int round = 0; round < 6; round++) {
      for (int i = 0; i < KEEP; i++) {
        base.add(swarm.node(i % 2), "noop");
      }
      swarm.run(5_000);
      assertThat(swarm.node(1).core().ledger().index().advanceAll()).isTrue();
      KeepPoll.of(swarm.node(1).core()).dueAnswer().ifPresent(swarm.node(1)::command);
      swarm.run(1_000);
      write(writer);
    }
    return writer;
  }

  private MapDbStore store() {
    StoreSettings small = new StoreSettings("test", 65_536, 4_096, 1);
    return new MapDbStore(
        folder.resolve("store"), swarm.parts().codec(), small, Disk.real(), Runnable::run);
  }

  private List<StoreFault> faults() throws StoreException {
    try (StoreView view =
        StoreView.open(folder.resolve("store"), swarm.parts().codec(), Progress.NONE)) {
      return StoreCheck.check(
              view, swarm.parts().hash(), swarm.parts().keys().verifier(), Progress.NONE)
          .faults();
    }
  }

  private final class Direct implements FloorWriter.Base {
    @Override
    public <T> T query(Function<SwarmNode, T> question) {
      return question.apply(base.core());
    }

    @Override
    public void write(List<Command> commands) {
      commands.forEach(base::command);
    }

    @Override
    public Set<TaskKey> neededTasks() {
      return Set.of();
    }
  }
}
