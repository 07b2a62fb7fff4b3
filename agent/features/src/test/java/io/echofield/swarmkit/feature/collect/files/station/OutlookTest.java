package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.feature.collect.files.base.ArrivalLog;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.wire.collect.Room;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the base needs to tell until when data is complete, and when a station will be full. */
class OutlookTest extends SourceStory {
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
