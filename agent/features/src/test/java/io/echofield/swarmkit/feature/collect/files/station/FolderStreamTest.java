package io.echofield.swarmkit.feature.collect.files.station;

import static io.echofield.swarmkit.feature.collect.files.station.CollectSimulation.HOME;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.feature.collect.files.base.SourceInbox;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.SourceFault;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What arrives on the base, when, and at what cost. */
class FolderStreamTest {
  private static final long HOUR = 3_600;

  private final CollectSimulation sim =
      new CollectSimulation(1, CollectSimulation.source(Optional.empty()));

  private void deleteAfter(long seconds) {
    sim.source = CollectSimulation.source(Optional.of(1_000 * seconds));
  }

  @CanIgnoreReturnValue
  private Bytes write(String path, int size) {
    Bytes content = sim.randomBytes(size);
    sim.write(path, content, 86_400);
    return content;
  }

  private List<SourceFault.Kind> faults() {
    return sim.summary().getFaultsList().stream().map(SourceFault::getKind).toList();
  }

  @Test
  void aFileArrivesOnceItHasSettledWithItsFolderAndTime() {
    Bytes picture = write("day 1/a.jpg", 700_000);
    write("empty", 0);
    sim.run(29);
    assertThat(sim.collected.files()).isEmpty();
    sim.run(3);
    assertThat(sim.collected.syncedFiles())
        .isEqualTo(Map.of(HOME + "day 1/a.jpg", picture, HOME + "empty", Bytes.EMPTY));
    assertThat(sim.collected.stat(HOME + "day 1/a.jpg"))
        .map(FileTree.Stat::modifiedNanos)
        .contains(TimeUnit.DAYS.toNanos(1));
    assertThat(sim.sentBytes).isLessThan(701_000);
  }

  @Test
  void temporaryHiddenAndUnmatchedFilesStay() {
    sim.source = CollectSimulation.source(Optional.of(1_000L), "*.jpg*");
    Stream.of("A.JPG", "b.jpg.part", "c.jpg~", ".d.jpg", ".cache/e.jpg", "f.txt")
        .forEach(path -> write(path, 10));
    sim.run(60);
    assertThat(sim.collected.files()).containsOnlyKeys(HOME + "A.JPG");
    assertThat(sim.folder.files()).containsOnlyKeys("b.jpg.part", "c.jpg~", "f.txt");
    assertThat(sim.folder.stat(".d.jpg")).isPresent();
  }

  @Test
  void aGrowingFileSendsOnlyItsNewBytesAndIsNotDeleted() {
    deleteAfter(60);
    Bytes log = write("log", 50_000);
    for (int i = 0; i < 60; i++) {
      log = log.concat(sim.randomBytes(100));
      sim.write("log", log, 10L * i);
      sim.run(10);
    }
    assertThat(sim.folder.files()).containsKey("log");
    assertThat(sim.collected.files().get(HOME + "log").size()).isGreaterThan(54_000);
    sim.run(120);
    assertThat(sim.collected.files()).isEqualTo(Map.of(HOME + "log", log));
    assertThat(sim.sentBytes).isLessThan(58_000);
  }

  @Test
  void aReusedNameKeepsEveryVersionEvenWithTheSameSizeAndTime() {
    Map<String, Bytes> expected = new HashMap<>();
    for (String suffix : List.of("~19700102-000000", "~19700102-000000-2", "")) {
      expected.put(HOME + "IMG" + suffix + ".JPG", write("IMG.JPG", 100));
      sim.run(60);
    }
    assertThat(sim.collected.files()).isEqualTo(expected);
  }

  @Test
  void aFileMayBecomeAFolder() {
    write("x", 1);
    sim.run(60);
    sim.remove("x");
    write("x/y", 1);
    sim.run(60);
    assertThat(sim.collected.files()).containsOnlyKeys(HOME + "x/y", HOME + "x~19700102-000000");
  }

  @Test
  void whatTheBaseMovesAwayReturnsOnlyIfItGrows() {
    Bytes picture = write("a", 100);
    Bytes log = write("log", 100).concat(picture);
    sim.run(60);
    sim.collected.remove("station");
    sim.station.stop(true);
    sim.base.stop(false);
    // Only the attributes change, as by chmod.
    sim.write("a", picture, 86_400);
    sim.write("log", log, 90_000);
    sim.run(120);
    assertThat(sim.collected.files()).isEqualTo(Map.of(HOME + "log", log));
  }

  @Test
  void aRestoredBaseGetsOnlyWhatItLostAndANewOneGetsAll() {
    write("old", 10_000);
    sim.run(60);
    Runnable backup = sim.collected.backUp();
    write("new", 100);
    sim.run(60);
    sim.restoreBase(backup);
    sim.run(60);
    assertThat(sim.collected.files()).hasSize(2);
    assertThat(sim.sentBytes).isLessThan(11_000);
    sim.replaceBase();
    sim.run(60);
    assertThat(sim.collected.files()).hasSize(2);
  }

  @Test
  void aRestoredStationDoesNotAssumeThatABaseWhichIsAheadHasItsFiles() {
    Bytes old = write("old", 100);
    sim.run(60);
    List<Runnable> backups = List.of(sim.folder.backUp(), sim.state.backUp());
    sim.remove("old");
    sim.restoreBase(sim.collected::erase);
    for (String path : List.of("a", "b")) {
      write(path, 100);
      sim.run(60);
    }
    sim.station.stop(false);
    backups.forEach(Runnable::run);
    sim.run(120);
    assertThat(sim.collected.files()).containsEntry(HOME + "old", old);
  }

  @Test
  void aCloneThatKeepsMovingThePositionCostsAllFilesOnlyOnce() throws IOException {
    write("large", 100_000);
    sim.run(60);
    SourceInbox inbox = new SourceInbox(sim.collected, "station", "camera");
    for (String path : List.of("a", "b", "c")) {
      inbox.advanceTo(PieceFormat.next(inbox.position(), ProtoBytes.proto(sim.randomBytes(32))));
      write(path, 100);
      sim.run(120);
    }
    assertThat(sim.collected.files()).hasSize(4);
    assertThat(sim.sentBytes).isBetween(200_000L, 210_000L);
  }

  @Test
  void deletionWaitsForItsTimeAcrossRestartsAndForANewReceipt() {
    deleteAfter(24 * HOUR);
    write("a", 100);
    sim.run(12 * HOUR);
    sim.station.stop(true);
    sim.run(11 * HOUR);
    sim.linkUp = false;
    sim.run(2 * HOUR);
    assertThat(sim.folder.files()).containsKey("a");
    sim.linkUp = true;
    sim.run(5);
    assertThat(sim.folder.files()).isEmpty();
  }

  @Test
  void aStationWhoseDiskIsFullStillDeliversAndDeletes() {
    deleteAfter(1);
    sim.run(1);
    sim.state.full = true;
    IntStream.range(0, 700).forEach(i -> write("f" + i, 1));
    assertThat(faults()).containsExactly(SourceFault.Kind.NOT_RECORDED);
    sim.run(600);
    assertThat(sim.collected.files()).hasSize(700);
    assertThat(sim.folder.files()).isEmpty();
    assertThat(faults()).isEmpty();
  }

  @Test
  void smallFilesSharePieces() {
    IntStream.range(0, 1_200).forEach(i -> write("f" + i, 2_000));
    sim.run(60);
    assertThat(sim.collected.files()).hasSize(1_200);
    assertThat(sim.sentBytes).isLessThan(1_200 * 2_100);
    assertThat(sim.sentNotes).isLessThan(9);
  }

  @Test
  void aQuietFolderCausesNoReadsOfItsFilesAndFewReports() {
    write("a", 100);
    sim.run(60);
    long notes = sim.sentNotes;
    sim.folder.denied.add("a");
    Bytes index = sim.state.files().get("index");

    sim.run(23 * HOUR);

    assertThat(sim.state.files()).containsEntry("index", index);
    assertThat(sim.sentNotes - notes).isLessThan(4);
  }

  @Test
  void aStationStopsAtItsQuotaAndContinuesWhenFilesAreMovedAway() {
    sim.quotaBytes = Optional.of(1_000_000L);
    IntStream.range(0, 15).forEach(i -> write("f" + i, 100_000));
    sim.run(600);
    assertThat(sim.collected.files()).hasSize(9);
    assertThat(sim.summary().getHold()).isEqualTo(CollectHold.QUOTA_REACHED);
    sim.collected.remove("station");
    sim.run(600);
    assertThat(sim.collected.files()).hasSize(6);
  }

  @Test
  void filesLargerThanTheQuotaAreNamedHoldUpNoOtherAndTravelOnceTheyFit() {
    sim.quotaBytes = Optional.of(1_000_000L);
    write("huge", 5_000_000);
    write("large", 1_100_000);
    write("small", 1);
    sim.run(HOUR);
    write("later", 400_000);
    sim.run(40);

    assertThat(sim.collected.files()).containsOnlyKeys(HOME + "small", HOME + "later");
    assertThat(sim.sentBytes).isLessThan(401_000);
    assertThat(sim.summary().getHold()).isEqualTo(CollectHold.QUOTA_REACHED);
    assertThat(sim.summary().getTooLarge()).isEqualTo("huge");
    assertThat(sim.summary().getWaitingFiles()).isEqualTo(2);

    sim.quotaBytes = Optional.of(2_000_000L);
    sim.run(600);
    assertThat(sim.collected.files()).containsKey(HOME + "large");
    sim.remove("huge");
    sim.run(700);
    assertThat(sim.summary().getHold()).isEqualTo(CollectHold.NOT_HELD);
  }

  @Test
  void aFileThatTheBaseCannotStoreIsAFaultAndHoldsUpNoOther() {
    deleteAfter(1);
    sim.collected.denied.add(HOME + "12:00");
    write("12:00", 10_000);
    write("fine", 1);
    sim.run(HOUR);
    assertThat(sim.folder.files()).containsOnlyKeys("12:00");
    assertThat(sim.summary().getFaults(0).getDetail())
        .isEqualTo("12:00: the base cannot store it: permission denied");
    assertThat(sim.sentBytes).isLessThan(100_000);
    sim.collected.denied.clear();
    sim.run(HOUR);
    assertThat(sim.folder.files()).isEmpty();
    assertThat(faults()).isEmpty();
  }

  @Test
  void aFileThatAlwaysChangesOnTheWayIsRetriedEverMoreRarely() {
    write("live.db", 10_000);
    sim.beforeDownload = () -> write("live.db", 10_000);
    sim.run(HOUR);
    assertThat(faults()).containsExactly(SourceFault.Kind.UNSENDABLE);
    assertThat(sim.sentBytes).isLessThan(100_000);
    sim.beforeDownload = () -> {};
    sim.run(HOUR);
    assertThat(sim.collected.files())
        .containsEntry(HOME + "live.db", sim.folder.files().get("live.db"));
  }

  @Test
  void aDiskWithoutRoomForTheNextFileIsAFault() {
    write("a", 1_000);
    sim.run(5);
    assertThat(faults()).isEmpty();

    sim.disks.freeBytes = 999;
    write("b", 1_000);
    sim.run(5);
    assertThat(faults()).containsExactly(SourceFault.Kind.DISK_FULL);

    sim.disks.freeBytes = 1_000_000;
    sim.run(60);
    assertThat(faults()).isEmpty();
  }

  @Test
  void lastingFaultsCauseLittleTraffic() {
    deleteAfter(1);
    write("locked/a", 1);
    sim.folder.denied.addAll(List.of("secret.log", "locked"));
    for (int size = 1; size < 700; size++) {
      write("secret.log", size);
      sim.run(5);
    }
    assertThat(faults()).containsExactly(SourceFault.Kind.UNREADABLE, SourceFault.Kind.UNDELETABLE);
    assertThat(sim.sentNotes).isLessThan(30);
  }

  @Test
  void aNameThatCannotTravelIsAFault() {
    write("x/".repeat(TreePaths.DEPTH_MAX) + "deep", 1);
    sim.run(1);
    assertThat(faults()).containsExactly(SourceFault.Kind.UNSENDABLE);
  }

  @Test
  void silenceAddsUpOverRestarts() {
    write("a", 1);
    for (int i = 0; i < 5; i++) {
      sim.station.stop(true);
      sim.run(5 * HOUR);
    }
    assertThat(faults()).containsExactly(SourceFault.Kind.SILENT);
  }

  @Test
  void aCrashTakesAtMostTenMinutesFromTheAgeOfWaitingData() {
    sim.linkUp = false;
    write("a", 1);
    sim.run(2 * HOUR);
    sim.station.stop(false);
    sim.run(60);
    assertThat(sim.summary().getOldestAgeSeconds()).isBetween(2 * HOUR - 600, 2 * HOUR + 60);
  }

  @Test
  void aNearlyFullReceiverTakesNothing() {
    sim.collected.spareBytes = 0;
    write("a", 1);
    sim.run(60);
    assertThat(sim.summary().getHold()).isEqualTo(CollectHold.RECEIVER_FULL);
    assertThat(sim.sentBytes).isZero();
  }

  @Test
  void dataWaitsQuietlyOnAMeteredLinkUntilThatIsAProblem() {
    sim.metered = true;
    write("a", 100);
    sim.run(2 * HOUR);
    assertThat(sim.sentBytes).isZero();
    assertThat(sim.sentNotes).isLessThan(5);
    assertThat(sim.summary().getHold()).isEqualTo(CollectHold.METERED);
    assertThat(sim.summary().getOldestAgeSeconds()).isEqualTo(2 * HOUR);
    assertThat(faults()).containsExactly(SourceFault.Kind.LATE);
    sim.metered = false;
    sim.run(1);
    assertThat(faults()).isEmpty();
    sim.run(23 * HOUR);
    assertThat(faults()).containsExactly(SourceFault.Kind.SILENT);
  }

  @Test
  void missingPermissionsAreFaultsThatHoldUpNoOtherFile() {
    deleteAfter(1);
    Stream.of("secret", "locked/a", "fine").forEach(path -> write(path, 1));
    sim.folder.denied.addAll(List.of("secret", "locked"));
    sim.run(60);
    assertThat(sim.folder.files()).containsOnlyKeys("secret", "locked/a");
    assertThat(sim.summary().getFaultsList())
        .extracting(SourceFault::getDetail)
        .containsExactly("secret: permission denied", "locked/a: permission denied");
    sim.folder.denied.clear();
    sim.run(60);
    assertThat(sim.folder.files()).isEmpty();
    assertThat(faults()).isEmpty();
  }
}
