package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.feature.collect.files.DeliveredRanges;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.feature.collect.status.SourceLoss;
import io.echofield.swarmkit.wire.collect.FileLoss;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which files count as lost after a base or a station was restored or replaced. */
class RestoredEndsTest extends SourceStory {
  @Test
  void aNewBaseGetsAnUpperBoundForFilesThatARestoredStationStillSeeks() {
    take("first");
    sim.run(60);
    letWait("a");
    Runnable backup = sim.state.backUp();
    reconnect();
    sim.station.stop(false);
    sim.remove("a");
    backup.run();
    sim.replaceBase();
    reconnect();

    assertThat(sim.summary().getLossesList()).singleElement().matches(loss -> loss.getEstimated());
  }

  @Test
  void aDiskThatFillsBeforeTheFirstDeliveryKeepsTheCountExact() {
    delete(Deletion.after(1_000));
    sim.state.full = true;
    take("a");
    sim.run(60);
    Runnable backup = sim.collected.backUp();
    sim.replaceBase();
    take("b");
    sim.run(60);
    sim.restoreBase(backup);
    reconnect();

    assertThat(losses()).singleElement().asString().endsWith(" 1 2..2");
  }

  @Test
  void aRestoredBaseLacksTheDeletedFilesUntilANewerBackupIsPutBack() {
    delete(Deletion.after(300_000));
    take("a", "b");
    sim.run(400);
    Runnable older = sim.collected.backUp();
    take("c", "d", "e");
    sim.run(400);
    take("f");
    sim.run(60);
    Runnable newer = sim.collected.backUp();

    sim.restoreBase(older);
    sim.run(60);
    assertAllAtHome();
    assertThat(losses()).containsExactly("RESTORED 3 3..5");
    sim.restoreBase(newer);
    sim.run(60);
    assertThat(losses()).isEmpty();
    sim.replaceBase();
    sim.run(60);
    assertThat(losses()).containsExactly("FORMER_DISK 5 1..5");
  }

  @Test
  void aFileThatTheBackupHasUnderItsOldNameIsNoLoss() {
    take("a");
    sim.run(60);
    Runnable backup = sim.collected.backUp();
    sim.folder.move("a", "b");
    sim.run(120);
    sim.remove("b");
    sim.run(120);
    sim.restoreBase(backup);
    reconnect();

    assertThat(losses()).isEmpty();
  }

  /** Restores the station to a moment at which the files waited that it has since deleted. */
  private void restoreStationAfterDelivering(String... paths) {
    delete(Deletion.after(1_000));
    letWait(paths);
    Runnable backup = sim.state.backUp();
    reconnect();
    assertThat(sim.folder.files()).isEmpty();
    sim.station.stop(false);
    backup.run();
    sim.linkUp = false;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestoredStationDoesNotMissWhatItHasDeliveredSinceItsBackup(boolean linkUp) {
    restoreStationAfterDelivering("a", "b");
    sim.linkUp = linkUp;
    sim.afterReport = sentMillis -> assertThat(statusOnBase().losses()).isEmpty();
    reconnect();
    sim.linkUp = false;
    sim.station.stop(false);
    sim.run(1);

    assertThat(statusOnBase().losses()).isEmpty();
    assertThat(losses()).containsExactly("DELETED 2 1..2");
    assertThat(sim.summary().getFoundFiles()).isEqualTo(2);
  }

  @Test
  void aRestoredStationDoesNotMissTheEndOfALogThatItHasDelivered() {
    take("log");
    sim.run(60);
    sim.linkUp = false;
    append("log", 100);
    sim.run(60);
    Runnable backup = sim.state.backUp();
    reconnect();
    sim.station.stop(false);
    sim.folder.remove("log");
    backup.run();
    reconnect();

    assertThat(losses()).containsExactly("DELETED 1 2..2");
    assertThat(statusOnBase().losses()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 120})
  void whatVanishesBeforeARestoredStationsFirstReceiptIsLost(int secondsBeforeReceipt) {
    restoreStationAfterDelivering("a", "b");
    letWait("c");
    sim.remove("c");
    sim.run(secondsBeforeReceipt);
    sim.linkUp = true;
    sim.run(240);

    assertThat(statusOnBase().losses())
        .singleElement()
        .satisfies(loss -> assertThat(loss.extent().files()).isOne())
        .matches(SourceLoss::estimated);
  }

  @Test
  void aRestoredStationMissesAnotherFileWithTheNameSizeAndDateOfADeliveredOne() {
    restoreStationAfterDelivering("a");
    sim.run(120);
    sim.write("a", sim.randomBytes(10_000), 1);
    sim.run(60);
    sim.remove("a");
    reconnect();

    assertThat(statusOnBase().losses())
        .singleElement()
        .satisfies(loss -> assertThat(loss.extent().files()).isOne());
  }

  @Test
  void aRestoredStationDoesNotMissADeliveredLogThatItNeverSawGrow() {
    take("first");
    reconnect();
    Runnable backup = sim.state.backUp();
    take("log");
    sim.run(60);
    append("log", 100);
    reconnect();
    sim.station.stop(false);
    backup.run();
    sim.linkUp = false;
    sim.run(120);
    sim.remove("log");
    reconnect();

    assertThat(lossesOnBase()).isEmpty();
  }

  @Test
  void lossesOutliveTheLimitOfBranches() {
    delete(Deletion.after(1_000));
    for (int i = 0; i < 20; i++) {
      take("a");
      sim.run(60);
      sim.replaceBase();
      sim.run(10);
    }

    assertThat(losses()).containsExactly("FORMER_DISK 20 1..20");
  }

  @Test
  void aCutThroughJoinedRangesIsWithinThreePercent() {
    DeliveredRanges ranges = new DeliveredRanges(List.of());
    long later = 0;
    for (long piece = 1; piece <= 3_000; piece++) {
      int files = 1 + sim.random.nextInt(20);
      later += piece > 1_234 ? files : 0;
      ranges.add(0, piece, FileLoss.newBuilder().setFiles(files).build());
    }
    ranges.compact(LossRecord.RANGES_MAX);
    assertThat(ranges.all()).hasSize(512);

    ranges.cutAfter(branch -> 1_234);
    ranges.replaceAll(range -> range.getFirst() > 1_234 ? List.of(range) : List.of());

    assertThat(ranges.all().stream().mapToLong(range -> range.getFiles().getFiles()).sum())
        .isBetween(later * 97 / 100, later * 103 / 100);
  }

  @Test
  void aNewBaseLacksTheFilesOfAnEarlierCardWithTheSameNames() {
    take("a");
    sim.run(60);
    sim.station.stop(false);
    sim.disks.disk = new SourceDisks.Disk(2, false);
    take("a");
    sim.run(120);
    sim.replaceBase();
    reconnect();

    assertThat(losses()).containsExactly("FORMER_DISK 1 1..1");
  }

  @Test
  void aNumberIsEstimatedIfTheBackupMayHaveFilesThatWereSentAgain() {
    take("a");
    sim.run(60);
    Runnable backup = sim.collected.backUp();
    sim.replaceBase();
    sim.run(60);
    sim.restoreBase(backup);
    sim.run(60);
    sim.remove("a");
    sim.run(120);

    sim.restoreBase(backup);
    reconnect();

    assertThat(sim.summary().getLossesList()).allMatch(FileLoss::getEstimated);
  }

  @Test
  void aBackupThatTheHistoryLacksHidesNoLoss() {
    delete(Deletion.after(1_000));
    sim.state.remove("history");
    sim.state.full = true;
    take("a");
    sim.run(60);
    sim.state.full = false;
    Runnable backup = sim.collected.backUp();
    sim.replaceBase();
    take("b");
    sim.run(60);

    sim.restoreBase(backup);
    reconnect();

    assertThat(sim.summary().getLossesList()).anyMatch(loss -> loss.getLatest() == 2);
  }

  @Test
  void aBackupThatIsPutBackTwiceIsNotTakenForAClone() {
    for (String path : List.of("a", "b", "c", "d")) {
      take(path);
      sim.run(60);
    }
    Runnable backup = sim.collected.backUp();

    for (String path : List.of("e", "f")) {
      sim.restoreBase(sim.collected::erase);
      take(path);
      reconnect();
      sim.restoreBase(backup);
      reconnect();
    }

    assertThat(losses()).isEmpty();
  }
}
