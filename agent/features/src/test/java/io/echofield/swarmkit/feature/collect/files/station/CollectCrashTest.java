package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random schedules of changing files, crashes, power cuts, full disks and restores on both ends,
 * judged by a {@link SourceAudit}.
 */
@Campaign
@Needs.Time
@Gate
class CollectCrashTest {
  private static final int STEPS = 80;
  private static final List<Optional<Deletion>> DELETIONS =
      List.of(
          Optional.empty(),
          Optional.of(Deletion.after(1_000)),
          Optional.of(Deletion.after(60_000)),
          Optional.of(Deletion.after(600_000)),
          Optional.of(Deletion.WHEN_FULL));
  private static final LossBounds BOUNDS = new LossBounds();

  private CollectSimulation sim;
  private BaseCopies copies;
  private SourceAudit audit;
  private EventMix events;
  private Optional<List<BaseCopies.Copy>> beforeLastPiece = Optional.empty();
  private long baseSession;
  private final List<Runnable> baseBackups = new ArrayList<>();
  private final List<Runnable> stationBackups = new ArrayList<>();

  /** The backups of a past that the base has left. Its log does not know what they have. */
  private final Set<Runnable> sideBackups = new HashSet<>();

  private boolean isLogComplete = true;
  private long largeBytes = Manifest.LARGE_FILE_BYTES;

  static LongStream seeds() {
    return Sizes.seeds("collect.seeds", 40, 1_000);
  }

  static LongStream seedsWithLargeFiles() {
    return Sizes.seeds("collect.seeds", 10, 300);
  }

  @AfterAll
  static void printBounds() {
    BOUNDS.print();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Shows({"Y-12", "Y-13", "Y-14"})
  void eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(long seed) {
    Hardship hardship = Hardship.of(seed);
    sim =
        new CollectSimulation(
            seed,
            CollectSimulation.sourceWith(DELETIONS.get(Math.floorMod(seed, DELETIONS.size()))));
    sim.largeBytes = largeBytes;
    copies = new BaseCopies(() -> sim.collected);
    audit = new SourceAudit(sim.fromOutside(), copies, sim::receivedSources);
    // A full disk cannot wait for a new receipt.
    audit.confirmedByLostDisk =
        () ->
            sim.disks.isFull.getAsBoolean()
                    && sim.source.deletion().equals(Optional.of(Deletion.WHEN_FULL))
                ? copies.beforeLosses()
                : List.of();
    sim.beforeDownload = () -> beforeLastPiece = Optional.of(copies.visible());
    sim.afterStep = this::afterStep;
    sim.afterReport = audit::requireTrueRow;
    sim.keepsRegistry = SourceAudit.keepsRegistry(seed);
    sim.lossy = sim.random.nextBoolean();
    addEvents(hardship);
    try {
      run(hardship);
    } catch (AssertionError | IOException | RuntimeException e) {
      throw new AssertionError(
          "-Dechofield.collect.seeds=1 -Dechofield.seed=" + seed + ": " + e + "\n" + sim.story(),
          e);
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seedsWithLargeFiles")
  void alsoIfSmallFilesOvertakeLargeOnes(long seed) {
    largeBytes = 20_000;
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(seed);
  }

  @Test
  void anOldLossHidesNoneThatOnlyTheBaseKnows() {
    alsoIfSmallFilesOvertakeLargeOnes(291);
  }

  @Test
  void aPowerCutHidesNoLossOfAFileThatWasEmptyWhenItBecameReady() {
    alsoIfSmallFilesOvertakeLargeOnes(3_300_202);
  }

  @Test
  void aRestoreOfTheBaseAfterOneOfTheStationIsNoClone() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(1_280_430);
  }

  @Test
  void aDelayedReportFromBeforeACrashLeavesNoBacklog() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(1_290_139);
  }

  @Test
  void aGrowingLogInThePlaceOfAWaitingOneCountsAsLost() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(1_174_239);
  }

  @Test
  void aDeliveredLogCountsOnceAfterACrashWithinItsRotation() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(1_454_050);
  }

  @Test
  void aReceiptThatAPowerCutInterruptsStillReachesARotatedLog() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(1_470_100);
  }

  @Test
  void aStationThatIsRestoredAfterItsBaseFindsWhatItHasDeliveredSince() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(1_602_283);
  }

  @Test
  void aRestoredStationDoesNotCountAgainWhatARestoreOfTheBaseHasTaken() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(1_800_259);
  }

  @Test
  void aRestoredStationDoesNotCountAgainWhatIsOnAFormerBase() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(2_100_099);
  }

  @Test
  void aRecordingThatIsFinishedAndRenamedAfterARestoreIsNoLoss() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(2_100_745);
  }

  @Test
  void whatARestoredStationCountsForAnotherCauseIsLostOnce() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(2_300_047);
  }

  @Test
  void aCountOnWhichBothEndsDisagreeIsAnEstimate() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(2_300_938);
  }

  @Test
  void aForgottenLossThatABackupMayHaveUndoneIsAnEstimate() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(2_400_146);
  }

  @Test
  void aFormerDiskAtAPieceThatTheHistoryLacksHidesNoLoss() {
    eachFileArrivesOrIsCountedAndNoneIsDeletedThatTheReceiverLacks(2_600_070);
  }

  @Test
  void aStationNoticesItsRestoreFromABackupOfJustAfterATakeover() {
    alsoIfSmallFilesOvertakeLargeOnes(4_300_275);
  }

  private void afterStep() {
    if (sim.base.session != baseSession) {
      beforeLastPiece.ifPresent(copies::onCrash);
    }
    baseSession = sim.base.session;
    beforeLastPiece = Optional.empty();
    audit.folder.onAgentStep();
  }

  private void run(Hardship hardship) throws IOException {
    SplittableRandom random = sim.random;
    FolderWriters writers =
        new FolderWriters(
            audit,
            hardship,
            random,
            () -> random.nextInt(random.nextInt(12) == 0 ? 200_000 : 2_000));
    for (int step = 0; step < STEPS; step++) {
      writers.act();
      events.runAny();
      sim.run(1 + random.nextInt(1 << random.nextInt(9)));
    }
    sim.log("all failures end");
    writers.finish();
    heal();
    sim.station.crashAfter(-1, false);
    sim.base.crashAfter(-1, false);
    sim.lossy = false;
    sim.collected.spareBytes = 1L << 40;
    sim.run(3_600);

    audit.requireAllAccountedFor(hardship, BOUNDS);
    assertThat(sim.summary().toBuilder().clearLosses().clearFoundFiles().clearRetraction().build())
        .as("the summary at rest")
        .isEqualTo(SourceSummary.getDefaultInstance());
  }

  private void addEvents(Hardship hardship) {
    SplittableRandom random = sim.random;
    events = new EventMix(random, sim::log);
    events.add(hardship == Hardship.PLAIN_LOSSES ? 4 : 11, "disks and link recover", this::heal);
    events.add(2, "the link goes", () -> sim.linkUp = false);
    events.add(1, "the base loses power", () -> sim.base.stop(true));
    events.add(1, "the base is full", () -> sim.collected.full = true);
    // Little room makes pieces small, so that files are split.
    events.add(
        2, "the base has little room", () -> sim.collected.spareBytes = random.nextInt(300_000));
    if (hardship == Hardship.PLAIN_LOSSES) {
      events.add(20, "time passes", () -> sim.run(30));
    } else {
      events.add(
          4,
          "the station will crash",
          () -> sim.station.crashAfter(random.nextInt(25), random.nextBoolean()));
      events.add(
          5,
          "the base will crash",
          () -> sim.base.crashAfter(random.nextInt(25), random.nextBoolean()));
      events.add(1, "a power cut", () -> sim.station.stop(true));
      events.add(1, "the station is full", () -> sim.state.full = true);
      events.add(1, "files are moved away", copies::moveFilesAway);
    }
    if (hardship != Hardship.ORDINARY) {
      events.add(1, "the base is backed up", () -> baseBackups.add(copies.backUp()));
      events.add(1, "the base is lost", this::loseBase);
    }
    // A restored station forgets its losses, which leaves less to check.
    if (hardship == Hardship.ANYTHING && random.nextBoolean()) {
      events.add(1, "the station is backed up", () -> stationBackups.add(sim.state.backUp()));
      events.add(1, "the station is lost", this::restoreStation);
    }
  }

  private void loseBase() {
    Optional<Runnable> backup = anyOrNone(baseBackups);
    isLogComplete = backup.isEmpty() || (isLogComplete && !sideBackups.contains(backup.get()));
    sideBackups.addAll(
        baseBackups.subList(backup.map(baseBackups::indexOf).orElse(-1) + 1, baseBackups.size()));
    audit.beforeLossOfBase(sim.keepsRegistry && backup.isPresent() && isLogComplete);
    copies.beforeLoss();
    backup.ifPresentOrElse(sim::restoreBase, sim::replaceBase);
  }

  private void restoreStation() {
    sim.station.stop(false);
    audit.folder.onAgentRestored();
    anyOrNone(stationBackups).orElse(sim.state::erase).run();
  }

  private Optional<Runnable> anyOrNone(List<Runnable> backups) {
    int number = sim.random.nextInt(backups.size() + 1);
    sim.log(number == 0 ? "it is replaced" : "it is restored from backup " + number);
    return number == 0 ? Optional.empty() : Optional.of(backups.get(number - 1));
  }

  private void heal() {
    sim.linkUp = true;
    sim.state.full = false;
    sim.collected.full = false;
    sim.collected.spareBytes = Math.max(130_000, sim.collected.spareBytes);
  }
}
