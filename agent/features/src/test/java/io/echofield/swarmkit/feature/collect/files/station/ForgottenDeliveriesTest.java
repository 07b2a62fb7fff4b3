package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.feature.collect.status.SourceList;
import io.echofield.swarmkit.feature.collect.status.SourceList.Stations;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a base shows if it loses files whose delivery their station has forgotten. */
class ForgottenDeliveriesTest extends SourceStory {
  private Runnable stationBackup;
  private Runnable baseBackup;

  /** The backups have "a". Of the three later files, the station keeps only the last. */
  @BeforeEach
  void deliverAfterBothBackups() {
    sim.keepsRegistry = true;
    deliver("a");
    stationBackup = sim.state.backUp();
    baseBackup = sim.collected.backUp();
    deliver("IMG_0001.JPG", "IMG_0002.JPG", "c");
    Stream.of("IMG_0001.JPG", "IMG_0002.JPG").forEach(sim::remove);
  }

  private void deliver(String... paths) {
    take(paths);
    reconnect();
  }

  private void restoreStation(boolean isReinstalled) {
    sim.station.stop(false);
    (isReinstalled ? (Runnable) sim.state::erase : stationBackup).run();
  }

  @ParameterizedTest(name = "reinstalled: {0}")
  @ValueSource(booleans = {false, true})
  void aStationLearnsThemFromItsBaseAndTellsTheNextOne(boolean isReinstalled) {
    restoreStation(isReinstalled);
    reconnect();
    assertThat(lossesOnBase()).isEmpty();
    assertThat(sim.summary().hasUnknownPieces()).isFalse();

    sim.replaceBase();
    reconnect();
    assertThat(lossesOnBase()).containsExactly("FORMER_DISK 2 2..3");
  }

  @Test
  void aFileThatIsRenamedWithoutAnEventBeforeItSettlesAgainIsNotAmongThem() {
    restoreStation(false);
    sim.run(10);
    sim.folder.move("c", "renamed");
    reconnect();

    sim.replaceBase();
    reconnect();
    assertThat(lossesOnBase()).containsExactly("FORMER_DISK 2 2..3");
  }

  @ParameterizedTest(name = "data folder kept: {0}")
  @ValueSource(booleans = {false, true})
  void aLaterRestoreCountsThemOnceUntilANewerBackupIsPutBack(boolean keepsDataFolder) {
    restoreStation(true);
    reconnect();
    sim.keepsRegistry = keepsDataFolder;
    Runnable newer = sim.collected.backUp();
    sim.restoreBase(baseBackup);
    reconnect();
    assertThat(lossesOnBase()).containsExactly("RESTORED 2 2..3");

    sim.restoreBase(newer);
    reconnect();
    assertThat(lossesOnBase()).isEmpty();
  }

  @ParameterizedTest(name = "reinstalled: {0}")
  @ValueSource(booleans = {false, true})
  void theBaseCountsThemIfBothEndsGoBackBeforeTheyMeet(boolean isReinstalled) {
    restoreStation(isReinstalled);
    sim.restoreBase(baseBackup);
    sim.afterReport =
        sentMillis -> assertThat(lossesOnBase()).noneMatch(text -> text.contains(" 3 "));
    reconnect();
    assertThat(losses()).isEmpty();
    assertThat(lossesOnBase()).containsExactly("RESTORED 2 2..3");
  }

  @ParameterizedTest(name = "removed before the restore: {0}")
  @ValueSource(booleans = {false, true})
  void theBaseCountsThoseOfARemovedStationUntilANewerBackupIsPutBack(boolean isRemovedFirst) {
    Runnable newer = sim.collected.backUp();
    sim.linkUp = false;
    if (isRemovedFirst) {
      sim.removeStation();
      assertThat(lossesOnBase()).isEmpty();
    }
    sim.restoreBase(baseBackup);
    sim.removeStation();
    assertThat(lossesOnBase()).containsExactly("RESTORED 3 2..4");
    assertThat(
            SourceList.of(
                statusOnBase().withLedger(Set.of(), Map.of()), Stations.NONE, name -> List.of()))
        .singleElement()
        .satisfies(row -> assertThat(row.text()).startsWith("3 files "));

    sim.restoreBase(newer);
    sim.removeStation();
    assertThat(lossesOnBase()).isEmpty();
  }

  @Test
  void aRemovedStationLeavesNoInterruptedDownload() {
    String inbox = ".echofield/station/camera/";
    sim.collected.put(inbox + "piece.part", Bytes.ofHex("01"), 0);
    sim.collected.put(inbox + "file.part", Bytes.ofHex("02"), 0);
    sim.removeStation();
    assertThat(sim.collected.stat(inbox + "piece.part")).isEmpty();
    assertThat(sim.collected.stat(inbox + "file.part"))
        .as("a carrier may have the rest of this file")
        .isPresent();
  }

  @Test
  void whatARemovedStationStillHadLeavesTheCountWhenItJoinsAgain() {
    sim.linkUp = false;
    sim.restoreBase(sim.collected::erase);
    sim.removeStation();
    assertThat(lossesOnBase()).containsExactly("FORMER_DISK 4 1..4");

    restoreStation(true);
    sim.sourceRemoved = false;
    reconnect();
    assertThat(lossesOnBase()).containsExactly("FORMER_DISK 2 2..3");
  }

  @Test
  void aStationAlsoLearnsThemFromABaseWhoseNumberIsNotAhead() {
    Runnable withMorePieces = sim.state.backUp();
    sim.restoreBase(sim.collected::erase);
    reconnect();
    deliver("d");
    sim.remove("d");
    sim.station.stop(false);
    withMorePieces.run();
    reconnect();

    sim.replaceBase();
    reconnect();
    assertThat(lossesOnBase()).anyMatch(loss -> loss.endsWith("..5"));
  }

  @Test
  void newPicturesWithTheSameNumbersEndNoLoss() {
    restoreStation(true);
    sim.restoreBase(sim.collected::erase);
    deliver("IMG_0001.JPG", "IMG_0002.JPG");
    sim.base.stop(false);
    reconnect();
    assertThat(lossesOnBase()).containsExactly("FORMER_DISK 2 2..3");
  }

  @Test
  void aFileThatTurnsUpLeavesTheCount() {
    take("d");
    reconnect();
    restoreStation(true);
    sim.folder.move("d", ".hidden");
    sim.restoreBase(baseBackup);
    reconnect();
    assertThat(lossesOnBase()).containsExactly("RESTORED 3 2..5");

    sim.folder.move(".hidden", "d");
    reconnect();
    assertThat(lossesOnBase()).containsExactly("RESTORED 2 2..3");
  }

  @Test
  void aLogThatGrowsAndAFileThatIsOverwrittenAreNoLoss() {
    deliver("log", "state");
    append("log", 100);
    deliver("state");
    restoreStation(false);
    sim.restoreBase(baseBackup);
    append("log", 100);
    deliver("state");
    assertThat(lossesOnBase()).containsExactly("RESTORED 2 2..3");
  }
}
