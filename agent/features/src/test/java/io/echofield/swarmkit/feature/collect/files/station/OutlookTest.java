package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.base.ArrivalLog;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.wire.collect.Room;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the base needs to tell until when data is complete, and when a station will be full. */
class OutlookTest extends SourceStory {
  private static final long NEW_YEAR_MILLIS = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();

  @Test
  void theEarliestWaitingFileIsFoundByItsDateNotByItsTurn() {
    sim.linkUp = false;
    sim.write("new", sim.randomBytes(10), 900);
    sim.run(60);
    sim.write("copied", sim.randomBytes(10), 500);
    sim.run(60);
    assertThat(sim.summary().getEarliestWaiting()).isEqualTo(500);

    sim.remove("copied");
    sim.run(HOUR);
    assertThat(sim.summary().getEarliestWaiting()).isEqualTo(900);

    reconnect();
    assertThat(sim.summary().getEarliestWaiting()).isZero();
  }

  @Test
  void theOldestFileGoesFirstAfterARestart() {
    List<String> paths = List.of("c", "a");
    sim.linkUp = false;
    for (String path : paths) {
      write(path, sim.randomBytes(2_000_000));
      sim.run(60);
    }
    sim.station.stop(true);
    Set<String> arrived = new LinkedHashSet<>();
    sim.afterReport = sentMillis -> arrived.addAll(sim.collected.files().keySet());
    reconnect();

    assertThat(arrived).map(TreePaths::name).isEqualTo(paths);
  }

  private void logFor(long seconds) {
    for (long second = 0; second < seconds; second += 10) {
      Bytes log = sim.folder.files().getOrDefault("log", Bytes.EMPTY);
      sim.write("log", log.concat(sim.randomBytes(100)), sim.wallMillis() / 1_000);
      sim.run(10);
    }
  }

  @Test
  void theRestOfALogIsAsOldAsItsPieceThatHasWaitedForALink() {
    sim.wallOffsetMillis = NEW_YEAR_MILLIS;
    logFor(300);
    sim.quotaBytes = Optional.of(1L);
    logFor(HOUR);
    int before = sim.collected.files().get(CollectSimulation.HOME + "log").size();
    sim.quotaBytes = Optional.empty();
    sim.afterStep =
        () -> {
          // Each 100 bytes are 10 s of the log.
          int home = sim.collected.files().get(CollectSimulation.HOME + "log").size();
          long missingSeconds = (content("log").size() - home) / 10L;
          assertThat(sim.summary().getOldestAgeSeconds()).isGreaterThan(missingSeconds - 20);
        };
    logFor(HOUR);

    assertThat(sim.collected.files().get(CollectSimulation.HOME + "log").size())
        .isGreaterThan(before + 70_000);
  }

  @Test
  void aLogWaitsFromItsFirstLineEvenIfTheStationWasSwitchedOffSince() {
    sim.wallOffsetMillis = NEW_YEAR_MILLIS;
    sim.linkUp = false;
    long firstSeconds = sim.wallMillis() / 1_000;
    for (int day = 0; day < 3; day++) {
      logFor(900);
      sim.station.stop(true);
      sim.wallOffsetMillis += 23_000 * HOUR;
    }
    logFor(60);
    assertThat(sim.summary().getEarliestWaiting()).isEqualTo(firstSeconds);

    reconnect();
    sim.linkUp = false;
    long laterSeconds = sim.wallMillis() / 1_000;
    logFor(600);
    assertThat(sim.summary().getEarliestWaiting()).isEqualTo(laterSeconds);
  }

  @Test
  void onlyConfirmedFilesThatMayBeDeletedAddToTheRoom() throws IOException {
    sim.disks.freeBytes = 123_456;
    take("a", "b");
    reconnect();
    assertThat(sim.room().getDeletableBytes()).isZero();

    delete(Deletion.WHEN_FULL);
    reconnect();
    letWait("c");
    Room room = sim.room();
    assertThat(List.of(room.getFreeBytes(), room.getDeletableBytes()))
        .containsExactly(120_000L, 20_000L);
  }

  @Test
  void aMovedFileKeepsItsDateButOneThatARestoreHasTakenDoesNot() throws IOException {
    sim.keepsRegistry = true;
    take("moved");
    reconnect();
    sim.collected.remove(CollectSimulation.HOME + "moved");
    Runnable backup = sim.collected.backUp();
    take("lost");
    sim.run(120);
    sim.restoreBase(backup);

    List<Long> dates = new ArrayList<>();
    ArrivalLog.forEachDate(
        sim.collected, sim.arrivalLogs, new SourceKey("station", "camera"), dates::add);
    assertThat(dates).containsExactly(1L);
  }
}
