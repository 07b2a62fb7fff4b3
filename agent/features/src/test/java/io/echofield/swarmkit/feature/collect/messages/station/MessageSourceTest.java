package io.echofield.swarmkit.feature.collect.messages.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.feature.collect.status.SourceProblems;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.SourceFault;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessageSourceTest {
  private final MessageSimulation world = new MessageSimulation(1, 1_000_000);

  @Test
  void aMessageASecondArrivesWithinTwoSecondsAndIsFlushedEveryTen() {
    world.produce(1, 20);
    world.run(1_000);
    List<Set<Object>> syncedStates = List.of(new HashSet<>(), new HashSet<>(), new HashSet<>());
    for (int i = 0; i < 60; i++) {
      world.produce(1, 20);
      world.run(1_000);
      syncedStates.get(0).add(world.station.disk.syncedFiles());
      syncedStates.get(1).add(world.base.disk.syncedFiles());
      syncedStates.get(2).add(world.collected.syncedFiles());
    }
    world.run(2_000);

    assertThat(world.published).hasSize(61);
    assertThat(world.longestDelayMillis).isLessThan(2_000);
    syncedStates.forEach(states -> assertThat(states.size()).isBetween(6, 7));
  }

  @ParameterizedTest(name = "by link: {0}, after a power cut: {1}")
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void aForgottenDriveLeavesTheNewerRow(boolean byLink, boolean powerCut) {
    MessageSimulation.Courier forgotten = world.new Courier();
    forgotten.visitStation(0);
    if (powerCut) {
      world.station.stop(true);
    }
    world.linkUp = byLink;
    world.brokerUp = false;
    world.run(1_000);
    world.produce(3, 20);
    world.run(400_000);
    if (!byLink) {
      MessageSimulation.Courier next = world.new Courier();
      next.visitStation(0);
      next.visitBase(0);
    }
    KnownSource newer = world.known();
    assertThat(newer.getSummary().getWaitingFiles()).isEqualTo(3);

    forgotten.visitBase(0);

    assertThat(world.known()).isEqualTo(newer);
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
    assertThat(SourceFaults.kinds(world.sender.summary()))
        .containsExactly(SourceFault.Kind.LATE, SourceFault.Kind.SILENT);

    world.metered = false;
    world.run(10_000);
    assertThat(world.registry.all().get(0).getHold()).isEqualTo(CollectHold.NOT_PUBLISHED);

    world.brokerUp = true;
    world.run(10_000);
    assertThat(world.published).containsExactly(0, 1, 2);
    assertThat(SourceProblems.hold(world.registry.all().get(0))).isEqualTo(CollectHold.NOT_HELD);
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

  private MessageSimulation.Courier loadedForFormerBase() {
    MessageSimulation.Courier drive = world.new Courier();
    drive.visitStation(100);
    drive.orphan();
    return drive;
  }

  @Test
  void orphansThatComeFirstArePublishedOnce() {
    world.produce(5, 20);
    loadedForFormerBase().visitBase(100);
    loadedForFormerBase().visitBase(100);
    world.run(20_000);
    assertThat(world.published).containsExactly(0, 1, 2, 3, 4);
  }

  @Test
  void orphansThatTheSpoolHasDroppedArePublishedAfterLaterMessages() {
    world.produce(5, 20);
    List<MessageSimulation.Courier> drives = List.of(loadedForFormerBase(), loadedForFormerBase());
    world.produce(30, 50_000);
    world.run(20_000);
    assertThat(world.published).contains(34).doesNotContain(0);
    world.published.clear();
    world.expectsRetained = false;
    drives.forEach(drive -> drive.visitBase(100));
    assertThat(world.published).containsExactly(0, 1, 2, 3, 4);
  }

  @Test
  void aLateCarriersMessagesAreSkippedOnlyIfTheyArrivedOrAreCountedAsDropped() {
    MessageSimulation.Courier van = world.new Courier();
    world.produce(5, 20);
    van.visitStation(100);
    van.report = Optional.empty();
    world.produce(30, 50_000);
    world.run(20_000);
    van.visitBase(100);

    assertThat(world.published).isSorted().doesNotHaveDuplicates().contains(34).doesNotContain(0);
    assertThat(world.registry.all().get(0).getSummary().getMessages().getDropped())
        .isEqualTo(35 - world.published.size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLateCarrierDeliversWhatARestoredStationHasForgotten(boolean visitsStationFirst) {
    MessageSimulation.Courier van = world.new Courier();
    Runnable restore = world.station.disk.backUp();
    world.produce(2, 20);
    van.visitStation(100);
    world.station.stop(false);
    restore.run();
    world.run(1_000);
    world.produce(3, 20);
    world.run(30_000);
    if (visitsStationFirst) {
      van.visitStation(100);
    }
    van.visitBase(100);

    assertThat(world.published).containsExactly(2, 3, 4, 0, 1);
  }

  @Test
  void aCarrierDropsWhatTheLinkHasDelivered() {
    MessageSimulation.Courier van = world.new Courier();
    world.produce(2, 20);
    van.visitStation(100);
    world.run(30_000);
    van.visitStation(100);

    assertThat(van.parcels).isEmpty();
  }
}
