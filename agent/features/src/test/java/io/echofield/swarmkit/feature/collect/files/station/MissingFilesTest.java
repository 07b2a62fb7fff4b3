package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.wire.collect.CollectHold;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which files that leave a station count as lost, and which do not. */
class MissingFilesTest extends SourceStory {
  @ParameterizedTest(name = "after {0} changes")
  @MethodSource("crashPoints")
  void aPowerCutWithinARotationMakesNoLossOfADeliveredLog(int changes) {
    for (int round = 0; round < 8; round++) {
      take("log.1", "log");
      reconnect();
      sim.linkUp = false;
      sim.station.stop(false);
      sim.folder.move("log.1", "log.2");
      sim.folder.move("log", "log.1");
      take("log");
      sim.station.crashAfter(changes, true);
      sim.run(120);
      sim.station.crashAfter(-1, false);
      Stream.of("log.1", "log.2").forEach(sim::remove);
      reconnect();
      sim.remove("log");
      sim.run(120);
    }
    assertThat(losses()).isEmpty();
  }

  static IntStream crashPoints() {
    return IntStream.range(12, 20);
  }

  /** Lets the base store what is ready, and cuts the link before its receipt. */
  private void deliverWithoutReceipt() {
    sim.beforeDownload = () -> sim.linkUp = false;
    sim.run(60);
    sim.beforeDownload = () -> {};
  }

  @Test
  void whatACleanerDeletesIsCountedOnceWhereverThePowerIsCut() {
    for (int changes = 0; changes < 12; changes++) {
      letWait("day/a", "day/b");
      sim.folder.remove("day");
      sim.folder.backUp().run();
      sim.station.crashAfter(changes, true);
      sim.run(200);
      sim.station.crashAfter(-1, false);
    }
    reconnect();

    assertThat(losses()).containsExactly("DELETED 24 1..24");
  }

  @Test
  void aWaitingFileThatWasRewrittenIsRecognisedAfterAPowerCut() {
    for (int round = 0; round < 6; round++) {
      letWait("a");
      take("a");
      sim.run(31);
      sim.station.stop(true);
      sim.folder.move("a", "renamed-" + round);
      sim.run(120);
    }
    reconnect();

    assertThat(losses()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFileThatArrivedJustAsTheBaseCrashedIsNoLoss(boolean powerCut) {
    for (int changes = 0; changes < 20; changes++) {
      String path = "file-" + changes;
      take(path);
      sim.base.crashAfter(changes, powerCut);
      sim.beforeDownload = () -> sim.linkUp = false;
      sim.run(40);
      sim.base.crashAfter(-1, false);
      sim.beforeDownload = () -> {};
      sim.remove(path);
      reconnect();
    }

    long arrived =
        sim.collected.files().keySet().stream()
            .filter(path -> path.startsWith(CollectSimulation.HOME))
            .count();
    assertThat(arrived).isBetween(1L, 19L);
    assertThat(sim.summary().getLosses(0).getFiles() - sim.receivedSources().get(0).getFoundFiles())
        .isEqualTo(20 - arrived);
  }

  @Test
  void aFileThatIsLostAfterACrashWithinAnUnannouncedRenameCountsOnce() {
    for (int changes = 0; changes < 12; changes++) {
      letWait("a");
      sim.folder.move("a", "b");
      sim.station.crashAfter(changes, false);
      for (int second = 0; second < 120 && sim.station.running; second++) {
        sim.run(1);
      }
      sim.station.crashAfter(-1, false);
      sim.remove("b");
      sim.run(200);
    }

    assertThat(losses()).containsExactly("DELETED 12 1..12");
  }

  @Test
  void anUpdateThatIsTouchedAndRemovedBeforeItsReceiptIsNoLoss() {
    take("log");
    sim.run(60);
    append("log", 100);
    deliverWithoutReceipt();
    write("log", content("log"));
    sim.run(60);
    sim.remove("log");
    reconnect();

    assertThat(losses()).isEmpty();
  }

  @Test
  void aFileThatReplacedAWaitingOneIsMissedAfterAPowerCut() {
    letWait("a");
    sim.folder.remove("a");
    take("a");
    sim.run(35);
    sim.station.stop(true);
    sim.remove("a");
    reconnect();

    assertThat(losses()).containsExactly("DELETED 1 2..2");
  }

  @Test
  void aRenamedFileIsMissedAlthoughItsOldNameIsTakenAgain() {
    letWait("a");
    sim.folder.move("a", "b");
    sim.announce("b");
    take("a");
    sim.remove("b");
    reconnect();

    assertThat(losses()).containsExactly("DELETED 1 1..1");
  }

  @Test
  void aMissingFileWaitsUntilItIsCounted() {
    letWait("a");
    sim.remove("a");
    for (int second = 0; second < 40; second++) {
      sim.run(1);
      assertThat(sim.summary().getWaitingFiles() + losses().size()).isOne();
    }
    assertThat(losses()).containsExactly("DELETED 1 1..1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void renamedCompressedOverwrittenAndShortLivedFilesAreNoLoss(boolean stopped) {
    letWait("day/a", "current.csv", "old.log", "latest.jpg", "db", "db-wal");
    take("brief");
    if (stopped) {
      sim.station.stop(false);
    }
    sim.remove("brief");
    sim.remove("db-wal");
    sim.folder.move("day", "archive/day");
    append("current.csv", 10);
    sim.folder.move("current.csv", "monday.csv");
    take("old.log.gz");
    sim.remove("old.log");
    sim.remove("latest.jpg");
    take("latest.jpg");
    reconnect();

    assertThat(losses()).isEmpty();
  }

  @Test
  void filesOfOneSecondThatAreCompressedInTurnAreNoLoss() {
    sim.linkUp = false;
    for (int i = 1; i <= 6; i++) {
      sim.folder.put(i + ".csv", sim.randomBytes(1_000), 1_000_000_000L + i * 10_000_000L);
      sim.announce(i + ".csv");
    }
    sim.run(60);
    for (int i = 1; i <= 6; i++) {
      sim.folder.put(i + ".csv.gz", sim.randomBytes(100), 1_000_000_000L + i * 10_000_000L);
      sim.announce(i + ".csv.gz");
      sim.remove(i + ".csv");
    }
    reconnect();

    assertThat(losses()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void waitingFilesThatArePutBackAreNoLossOnceTheyArrive(int absences) {
    letWait("day/a", "day/b", "deleted");
    sim.remove("deleted");
    for (int i = 0; i < absences; i++) {
      sim.folder.move("day", ".day");
      sim.run(180);
      assertThat(losses()).containsExactly("DELETED " + (3 + 2 * i) + " 1..3");
      sim.folder.move(".day", "day");
      sim.run(180);
    }
    reconnect();

    assertThat(lossesOnBase()).containsExactly("DELETED 1 1..3");
  }

  @Test
  void rotationLosesALogOnlyIfItWasNeverDelivered() {
    take("log.2", "log.1", "log");
    sim.run(60);
    for (int day = 0; day < 4; day++) {
      assertThat(losses()).isEmpty();
      sim.folder.move("log.1", "log.2");
      sim.folder.move("log", "log.1");
      letWait("log");
      sim.run(120);
    }
    reconnect();

    assertThat(losses()).containsExactly("DELETED 1 4..4");
  }

  @Test
  void aChangedFilterOrFolderIsNoLoss() {
    letWait("a.RAW", "b.jpg");
    configure("/camera", Optional.empty(), "*.raw");
    assertThat(sim.summary().getWaitingFiles()).isOne();
    sim.folder.erase();
    configure("/other", Optional.empty());
    reconnect();

    assertThat(losses()).isEmpty();
  }

  @Test
  void theFilesOfARemovedCardWaitForItEvenIfAnotherHasTheirNames() {
    letWait("a", "b");
    Runnable firstCard = sim.folder.backUp();
    sim.station.stop(false);
    sim.folder.erase();
    sim.disks.disk = new SourceDisks.Disk(2, true);
    take("a");
    sim.linkUp = true;
    sim.run(600);
    assertThat(sim.summary().getWaitingFiles()).isEqualTo(2);
    assertThat(sim.summary().getHold()).isEqualTo(CollectHold.DISK_ABSENT);

    sim.station.stop(false);
    firstCard.run();
    sim.disks.disk = new SourceDisks.Disk(1, true);
    reconnect();

    assertThat(losses()).isEmpty();
  }

  @Test
  void aRestartDoesNotTakeARewrittenFileForTheDeliveredOne() {
    sim.run(600);
    take("a");
    sim.run(35);
    sim.linkUp = false;
    sim.write("a", sim.randomBytes(10_000), 1);
    sim.run(35);
    sim.station.stop(false);
    sim.folder.remove("a");
    reconnect();

    assertThat(losses()).containsExactly("DELETED 1 1..1");
  }

  @Test
  void aFileThatIsRenamedAndTouchedUnseenIsNoLoss() {
    letWait("a");
    sim.station.stop(false);
    sim.folder.move("a", "b");
    sim.write("b", sim.folder.files().get("b"), 99);
    reconnect();
    assertThat(losses()).isEmpty();
  }

  @Test
  void aNewFileWithTheNameOfAMissingOneSettlesFirst() {
    letWait("a");
    sim.run(600);
    sim.remove("a");
    sim.linkUp = true;
    take("a");
    sim.run(20);
    assertThat(sim.collected.files()).isEmpty();
    reconnect();
  }

  @Test
  void aScanDuringTheSearchDoesNotDelayTheCount() {
    letWait("a");
    sim.remove("a");
    sim.run(25);
    take("day/b");
    sim.announce("day");
    sim.remove("day");
    sim.run(10);
    assertThat(losses()).containsExactly("DELETED 1 1..1");
  }

  @Test
  void aWaitingLogThatRotationTakesOutOfTheFilterIsLost() {
    configure("/camera", Optional.empty(), "*.1");
    letWait("log");
    sim.folder.move("log", "log.1");
    take("log");
    sim.run(120);

    assertThat(losses()).containsExactly("DELETED 1 1..1");
  }

  @Test
  void aSmallerFileWithTheInodeOfADeletedOneHidesNoLoss() {
    sim.folder.reusesInodes = true;
    letWait("log");
    append("log", 10);
    sim.folder.removeDurably("log");
    sim.announce("log");
    take("a");
    reconnect();
    assertThat(losses()).hasSize(1);
  }

  @Test
  void picturesOfAWipedCardAreLostAlthoughTheirNamesComeBack() {
    letWait("IMG_0001.JPG", "latest.jpg");
    sim.station.stop(false);
    take("IMG_0001.JPG", "latest.jpg");
    reconnect();

    assertThat(losses()).containsExactly("DELETED 1 1..1");
  }

  @Test
  void picturesOfACameraFolderThatIsMadeAnewAreLost() {
    letWait("DCIM/IMG_0001.JPG");
    sim.folder.move("DCIM", ".trash");
    take("DCIM/IMG_0001.JPG");
    reconnect();

    assertThat(losses()).containsExactly("DELETED 1 1..1");
  }

  @Test
  void aReceiptReachesAFileWhoseNameWasReusedMeanwhile() {
    take("a");
    sim.run(60);
    take("a");
    deliverWithoutReceipt();
    assertThat(sim.summary().getWaitingFiles()).isOne();

    sim.remove("a");
    sim.run(120);
    take("a");
    reconnect();

    assertThat(losses()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 31, 42})
  void aFileThatIsRenamedUnseenAndThenDeletedIsLostOnce(int seconds) {
    letWait("a");
    sim.run(seconds);

    sim.folder.move("a", "b");
    sim.announce("b");
    sim.run(34);
    sim.remove("b");
    reconnect();

    assertThat(losses()).containsExactly("DELETED 1 1..1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"departed", "departed-2", "index", "checkpoint"})
  void junkInOneFileTakesNoLossBack(String name) {
    letWait("a", "b");
    sim.remove("a");
    reconnect();

    sim.station.stop(false);
    sim.state.put(name, sim.randomBytes(sim.state.files().get(name).size()), 0);
    reconnect();

    assertThat(losses()).containsExactly("DELETED 1 1..1");
  }

  @Test
  void aWaitingLogThatRotationTakesOutOfTheFolderIsLost() {
    letWait("app.log");

    sim.folder.move("app.log", ".elsewhere");
    take("app.log");
    sim.remove(".elsewhere");
    reconnect();

    assertThat(losses()).containsExactly("DELETED 1 1..1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"app.log.1.gz", "app-2027-01-15.log.gz"})
  void aLogThatGrowsAndIsCompressedUnseenIsNoLoss(String name) {
    letWait("app.log");
    sim.station.stop(false);

    append("app.log", 10);
    take(name);
    sim.remove("app.log");
    take("app.log");
    reconnect();

    assertThat(losses()).isEmpty();
  }

  @Test
  void theArrivalOfAnEmptyFileHidesNoLossOfItsLaterContent() {
    write("a", Bytes.EMPTY);
    sim.beforeDownload = () -> append("a", 100);
    sim.run(35);

    sim.remove("a");
    reconnect();

    assertThat(losses()).hasSize(1);
    assertThat(sim.receivedSources().get(0).getFoundFiles()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReceiptReachesAFileThatWasRenamedMeanwhile(boolean restarts) {
    take("a");
    sim.run(60);
    take("a");
    deliverWithoutReceipt();

    sim.folder.move("a", "b");
    sim.run(120);
    if (restarts) {
      sim.station.stop(false);
    }
    sim.remove("b");
    reconnect();

    assertThat(losses()).isEmpty();
  }

  @Test
  void aDeliveredFileIsNoLossEvenIfItsNewNameSettlesBeforeAScan() {
    take("a");
    sim.run(91);
    sim.linkUp = false;

    sim.folder.move("a", "b");
    sim.announce("b");
    sim.run(120);
    sim.remove("b");
    reconnect();

    assertThat(losses()).isEmpty();
  }

  @Test
  void aTouchedFileIsStillFoundOnTheBaseByItsHash() {
    take("a");
    deliverWithoutReceipt();

    sim.folder.move("a", "b");
    sim.run(120);
    write("b", content("b"));
    sim.run(60);
    sim.remove("b");
    reconnect();

    assertThat(sim.receivedSources().get(0).getFoundFiles()).isEqualTo(losses().size());
  }

  @Test
  void anEmptyLogThatRotationTakesAwayIsNoLoss() {
    configure("/camera", Optional.empty(), "*.1");
    write("app.log", Bytes.EMPTY);
    letWait();

    sim.folder.move("app.log", "app.log.1");
    write("app.log", Bytes.EMPTY);
    sim.run(120);

    assertThat(losses()).isEmpty();
  }
}
