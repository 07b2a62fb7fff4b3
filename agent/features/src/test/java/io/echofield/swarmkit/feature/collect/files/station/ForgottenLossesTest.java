package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.feature.collect.status.LossExtent;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the base shows after a station has forgotten its losses. */
class ForgottenLossesTest extends SourceStory {
  @BeforeEach
  void deleteDeliveredFiles() {
    sim.keepsRegistry = true;
    delete(Deletion.after(1_000));
  }

  private void deliver(String... paths) {
    take(paths);
    reconnect();
  }

  private void lose(String... paths) {
    letWait(paths);
    Stream.of(paths).forEach(sim::remove);
    reconnect();
  }

  private void restoreStation(Runnable backup) {
    sim.station.stop(false);
    backup.run();
    reconnect();
  }

  @Test
  void aReinstalledStationEndsNoLossOfARestore() {
    deliver("a");
    Runnable backup = sim.collected.backUp();
    deliver("b", "c");
    sim.restoreBase(backup);
    reconnect();
    restoreStation(sim.state::erase);

    assertThat(losses()).isEmpty();
    assertThat(lossesOnBase()).containsExactly("RESTORED 2 2..3");
  }

  @Test
  void theLossesOfAReinstalledStationAddUpAlthoughTheirDatesAreTheSame() {
    lose("a", "b", "c");
    LossExtent acknowledged = statusOnBase().losses().get(0).extent();
    restoreStation(sim.state::erase);
    assertThat(statusOnBase().losses().get(0).extent()).isEqualTo(acknowledged);

    sim.linkUp = false;
    sim.write("d", sim.randomBytes(100), 2);
    sim.run(60);
    sim.remove("d");
    reconnect();

    assertThat(lossesOnBase()).containsExactly("DELETED 4 1..3");
    assertThat(acknowledged.covers(statusOnBase().losses().get(0).extent())).isFalse();
  }

  @Test
  void aRestoredStationAddsItsNewLossesToThoseThatItHasForgotten() {
    Runnable backup = sim.state.backUp();
    lose("a", "b");
    restoreStation(backup);
    lose("c");

    assertThat(lossesOnBase()).containsExactly("DELETED 3 1..3");
  }

  @Test
  void aRestoredStationAddsItsNewLossesAlsoIfItsBackupHadOne() {
    lose("a");
    Runnable backup = sim.state.backUp();
    lose("b", "c");
    restoreStation(backup);
    sim.run(600);
    assertThat(lossesOnBase()).containsExactly("DELETED 3 1..3");

    lose("d", "e");
    assertThat(lossesOnBase()).containsExactly("DELETED 5 1..5");
    lose("f");
    assertThat(lossesOnBase()).containsExactly("DELETED 6 1..6");
  }

  @Test
  void whatARestoredStationCountsAgainIsLostOnce() {
    letWait("a");
    Runnable backup = sim.state.backUp();
    sim.remove("a");
    lose("b");
    restoreStation(backup);

    assertThat(losses()).containsExactly("DELETED 1 1..1");
    assertThat(lossesOnBase()).containsExactly("DELETED 2 1..2");
  }

  @Test
  void aFoundFileIsLostAgainOnlyIfARestoreTakesIt() {
    deliver("a");
    Runnable without = sim.collected.backUp();
    letWait("b");
    Runnable ofStation = sim.state.backUp();
    reconnect();
    restoreStation(ofStation);
    assertThat(losses()).containsExactly("DELETED 1 2..2");

    sim.restoreBase(() -> sim.collected.files().keySet().forEach(sim.collected::remove));
    reconnect();
    assertThat(lossesOnBase()).as("after all files were moved away").isEmpty();
    sim.restoreBase(without);
    reconnect();
    assertThat(lossesOnBase()).containsExactly("DELETED 1 2..2");
  }

  @Test
  void aNewerBackupEndsALossButNotThatOfTheStationBefore() {
    lose("x");
    restoreStation(sim.state::erase);
    deliver("a");
    Runnable older = sim.collected.backUp();
    deliver("b", "c");
    Runnable newer = sim.collected.backUp();
    sim.restoreBase(older);
    reconnect();
    assertThat(lossesOnBase()).containsExactly("DELETED 1 1..1", "RESTORED 2 3..4");

    sim.restoreBase(newer);
    reconnect();
    assertThat(lossesOnBase()).containsExactly("DELETED 1 1..1");
  }
}
