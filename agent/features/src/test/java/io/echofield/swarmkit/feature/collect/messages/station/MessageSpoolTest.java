package io.echofield.swarmkit.feature.collect.messages.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.feature.collect.status.SourceProblems;
import io.echofield.swarmkit.link.mqtt.BrokerMessage;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.SourceFault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageSpoolTest {
  private final MessageSimulation world = new MessageSimulation(1, 1_000_000);

  private List<SourceFault.Kind> faults() throws IOException {
    return SourceFaults.kinds(world.sender.summary());
  }

  @Test
  void aMessageASecondArrivesWithinTwoSecondsAndIsFlushedEveryTen() {
    world.produce(1, 20);
    world.run(1_000);
    List<Set<Object>> syncedStates = List.of(new HashSet<>(), new HashSet<>());
    for (int i = 0; i < 60; i++) {
      world.produce(1, 20);
      world.run(1_000);
      syncedStates.get(0).add(world.station.disk.syncedFiles());
      syncedStates.get(1).add(world.base.disk.syncedFiles());
    }
    world.run(2_000);

    assertThat(world.published).hasSize(61);
    assertThat(world.longestDelayMillis).isLessThan(2_000);
    syncedStates.forEach(states -> assertThat(states.size()).isBetween(6, 7));
  }

  @Test
  void aFullSpoolWarnsFirstAndThenDropsAndCountsTheOldest() throws IOException {
    world.produce(1, 20);
    world.run(30_000);
    world.linkUp = false;
    world.produce(12, 50_000);
    assertThat(faults()).containsExactly(SourceFault.Kind.SPOOL_FULL);
    world.produce(18, 50_000);
    assertThat(faults()).contains(SourceFault.Kind.DROPPED);

    world.station.stop(false);
    world.linkUp = true;
    world.run(4_000_000);

    assertThat(world.published).isSorted().endsWith(30).hasSize(19);
    assertThat(world.spool.state().getDropped()).isEqualTo(12);
    assertThat(faults()).isEmpty();
  }

  @Test
  void aDriveDeliversWhatTheSpoolHasDroppedSince() {
    MessageSimulation.Courier drive = world.new Courier();
    for (int i = 0; i < 3; i++) {
      world.produce(10, 50_000);
      drive.visitStation(100);
    }
    drive.visitBase(100);

    assertThat(world.spool.state().getDropped()).isPositive();
    assertThat(world.published).isSorted().hasSize(30);
  }

  @Test
  void aDiskThatOthersFillStopsTheSpoolFromGrowing() {
    MessageSimulation large = new MessageSimulation(1, 100_000_000);
    large.produce(36, 50_000);
    large.station.disk.spareBytes = -1_000_000_000;
    large.produce(60, 50_000);

    assertThat(large.spool.end() - large.spool.oldest()).isBetween(36L, 42L);
  }

  @Test
  void damageCostsOnlyTheRestOfItsSegment() throws IOException {
    world.produce(8, 50_000);
    try (FileTree.Handle file =
        world.station.disk.openToWrite(world.station.disk.files().firstKey(), FileTree.PRIVATE)) {
      file.write(110_000, Bytes.ofHex("00000000"));
    }
    world.run(30_000);

    assertThat(world.published).containsExactly(0, 1, 6, 7);
    assertThat(world.spool.state().getDropped()).isEqualTo(4);
  }

  @Test
  void aBatchThatTakesMinutesOnASlowLineIsNotShownAsUnanswered() throws IOException {
    world.slow = true;
    world.produce(1, 30_000);
    world.run(150_000);
    assertThat(world.sender.summary().getWaitingFiles()).isOne();
    assertThat(world.sender.summary().getHold()).isEqualTo(CollectHold.NOT_HELD);

    world.run(60_000);
    assertThat(world.sender.summary().getWaitingFiles()).isZero();
  }

  @Test
  void messagesWaitForAFreeLinkAndForTheBasesBroker() throws IOException {
    world.metered = true;
    world.brokerUp = false;
    world.produce(3, 20);
    world.run(8_000_000);
    assertThat(world.sender.summary().getHold()).isEqualTo(CollectHold.METERED);
    assertThat(faults()).containsExactly(SourceFault.Kind.LATE, SourceFault.Kind.SILENT);

    world.metered = false;
    world.run(10_000);
    assertThat(world.registry.all().get(0).getHold()).isEqualTo(CollectHold.NOT_PUBLISHED);

    world.brokerUp = true;
    world.run(10_000);
    assertThat(world.published).containsExactly(0, 1, 2);
    assertThat(SourceProblems.hold(world.registry.all().get(0))).isEqualTo(CollectHold.NOT_HELD);
  }

  @Test
  @Needs.Time
  void messagesBeyondTheRateAreCounted(@TempDir Path folder) throws IOException {
    AtomicLong clock = new AtomicLong();
    try (FileTree tree = RealFileTree.creating(folder);
        MessageSpool spool = new MessageSpool(tree, 100_000_000, clock::get, world.random)) {
      MessageIntake intake = new MessageIntake(spool, List.of());
      for (int i = 0; i < 101_007; i++) {
        clock.set(i < 50_000 ? 0 : 1_000);
        intake.accept(new BrokerMessage("a", Bytes.EMPTY, false, List.of()), 0);
      }

      assertThat(spool.state().getDropped()).isEqualTo(7);
    }
  }
}
