package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedCarrier;
import io.echofield.swarmkit.feature.carry.van.SimulatedVan;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Sizes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random schedules of journeys, changing files and failures. All data arrives once or is counted as
 * lost, nothing is deleted early, and all carriers end empty.
 */
@Campaign
@Needs.Time
@Gate
class CarryCrashTest {
  private static final int STEPS = 50;
  private static final int FINAL_ROUNDS_MAX = 8;
  private static final int LARGE_BYTES = 600_000;
  private static final LossBounds BOUNDS = new LossBounds();

  @TempDir Path folder;
  private CarrySimulation sim;
  private CarryAudit audit;
  private SplittableRandom random;
  private EventMix events;
  private final List<FileStep> replays = new ArrayList<>();
  private final Map<CarryMachine, Runnable> backups = new HashMap<>();
  private final Set<SimulatedCarrier> away = new HashSet<>();
  private final Map<CarryStation, FolderWriters> writers = new LinkedHashMap<>();

  /** Gets most of the visits and failures, so that they meet. */
  private CarryStation busyStation;

  private boolean hasLargeFiles;

  static LongStream seeds() {
    return Sizes.seeds("carry.seeds", 8, 1_000);
  }

  static LongStream seedsWithLargeFiles() {
    return Sizes.seeds("carry.seeds", 3, 300);
  }

  @AfterAll
  static void printBounds() {
    BOUNDS.print();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void allDataArrivesOnceAndAllCarriersEndEmpty(long seed) throws IOException {
    Deletion timed = new Deletion(seed % 5 == 2 ? 0 : 600_000, 600_000);
    sim = new CarrySimulation(folder, seed, seed % 5 < 2 ? Deletion.WHEN_FULL : timed);
    if (hasLargeFiles) {
      makeFilesLarge();
    }
    sim.keepsRegistry = SourceAudit.keepsRegistry(seed);
    audit = new CarryAudit(sim);
    random = sim.random;
    busyStation = sim.any(sim.stations);
    sim.vans.get(0).repeatsNotes = random.nextBoolean();
    sim.carriers.forEach(carrier -> carrier.luck = random);
    Hardship hardship = Hardship.of(seed);
    for (CarryStation station : sim.stations) {
      writers.put(station, new FolderWriters(audit.of(station), hardship, random, this::fileSize));
    }
    events = new EventMix(random, sim::log);
    addJourneyEvents();
    boolean disksFail = hardship != Hardship.PLAIN_LOSSES && seed % 3 != 0;
    boolean baseIsLost =
        hardship == Hardship.PLAIN_LOSSES || (hardship == Hardship.ANYTHING && disksFail);
    if (disksFail) {
      addDiskEvents();
    }
    if (baseIsLost) {
      addBaseRestores();
    }
    if (seed % 4 == 0) {
      addVersionChanges();
    }
    if (hardship == Hardship.ANYTHING && seed % 3 == 2) {
      addStationRestores();
    }
    try {
      for (int step = 0; step < STEPS; step++) {
        List<BaseCopies.Copy> before = audit.base.visible();
        long session = sim.base.session;
        step();
        if (sim.base.session != session || !sim.base.running) {
          audit.base.onCrash(before);
        }
      }
      finish();
      sim.stations.forEach(station -> audit.of(station).requireAllAccountedFor(hardship, BOUNDS));
      List<String> copies =
          audit.copies().stream().filter(path -> path.contains("/picture-")).toList();
      assertThat(copies)
          .as("second versions of files that never changed")
          .noneMatch(path -> path.contains("~"));
      if (!disksFail && !baseIsLost) {
        // After a failure of a disk, a file that was moved away may be stored again.
        assertThat(copies).doesNotHaveDuplicates();
      }
    } catch (AssertionError | IOException | RuntimeException e) {
      throw new AssertionError(
          "-Dechofield.carry.seeds=1 -Dechofield.seed=" + seed + ": " + e + "\n" + sim.story(), e);
    }
  }

  @Test
  void aFileThatIsRenamedAndDeletedBetweenTwoScansLooksOverwritten() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(3_200_103);
  }

  @Test
  void lateParcelsFromAFullStationDoNotPassForItsRestore() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_170_043);
  }

  @Test
  void aNewFileWithTheInodeOfOneThatWasEditedLongAgoIsNoRename() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_170_270);
  }

  @Test
  void aRestoredBaseFailsBeforeTheLastFailureThatItsLostDiskReported() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_172_677);
  }

  @Test
  void aFileThatIsTouchedAfterAnUnrecordedRenameIsNoLoss() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_173_438);
  }

  @Test
  void aFileThatIsTouchedAndRemovedBeforeItsReceiptIsNoLoss() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_174_125);
  }

  @Test
  void theArrivalOfAnEarlierHeaderHidesNoLoss() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_174_613);
  }

  @Test
  void aFileThatIsLostAfterACrashWithinItsRenameCountsOnce() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_174_786);
  }

  @Test
  void aShortLivedFileDoesNotInheritTheAgeOfAMissedOne() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_175_211);
  }

  @Test
  void aNewFileWithTheInodeOfOneThatHasJustGrownIsNoRename() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_175_323);
  }

  @Test
  void aBaseWithAnotherPieceOfTheSameNumberLacksTheStationsOwn() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_176_134);
  }

  @Test
  void aSecondRenameAfterACrashWithinTheFirstIsNoLoss() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_176_295);
  }

  @Test
  void whatVanishesBeforeARestoredStationsFirstReceiptIsTold() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_175_759);
  }

  @Test
  void aLossThatAReceiptShowsLeavesWithTheSameCarrier() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_220_135);
  }

  @Test
  void aNewBaseThatCatchesUpLacksTheUpdatesOfSkippedFiles() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_230_513);
  }

  @Test
  void aLaterFileWithTheInodeOfOneThatWasJustEditedIsNoRename() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_270_359);
  }

  @Test
  void aFileThatGoesBeforeAScanShowsItsRenameIsNoLoss() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_320_684);
  }

  @Test
  void theArrivalOfARecordingHidesNoLossOfItsHeader() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(1_601_310);
  }

  private void makeFilesLarge() throws IOException {
    for (CarryStation station : sim.stations) {
      station.largeBytes = LARGE_BYTES;
      station.stop(false);
      station.start();
    }
    for (SimulatedCarrier carrier : sim.carriers) {
      carrier.setLimit(LARGE_BYTES);
    }
  }

  /** A large file needs several pieces on a small carrier. */
  private int fileSize() {
    return hasLargeFiles && random.nextInt(10) == 0
        ? 2 * LARGE_BYTES
        : random.nextInt(3_000) + (random.nextInt(50) == 0 ? 270_000 : 0);
  }

  @Test
  void reportsThatACarrierHasOvertakenDoNotPassForARestore() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(2_110_073);
  }

  @Test
  void aCrashDoesNotProlongTheTimeInWhichAFileIsOnlyOverwritten() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(2_110_281);
  }

  @Test
  void anEmptyFileThatBothEndsMissIsLostOnce() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(2_800_415);
  }

  @Test
  void overtakenLinkReportsWithALowerCountAddNoLoss() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(3_500_062);
  }

  @Test
  void thePeriodIncludesWhatAStationDeliveredAfterItsBackup() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(3_500_246);
  }

  @Test
  void aFileThatChangedWhileItWasPackedForAFormerBaseLeavesItsDrive() throws IOException {
    alsoIfSmallFilesOvertakeLargeOnes(4_300_103);
  }

  @Test
  void aReceiptFromBeforeAStationsRestoreHidesNoArrival() throws IOException {
    allDataArrivesOnceAndAllCarriersEndEmpty(5_100_251);
  }

  private void addJourneyEvents() {
    events.add(3, "a carrier fetches a report", () -> fetchReport(carrier(), station()));
    events.add(4, "disks and quota recover", this::heal);
    events.add(1, "a carrier is lost", () -> carrier().loseAll());
    events.add(3, "a parcel is damaged", () -> carrier().damage(random));
    events.add(2, "a limit changes", () -> carrier().setLimit(random.nextInt(800_000)));
    events.add(
        4,
        "a carrier will crash",
        () -> carrier().crashAfter(random.nextInt(20), random.nextBoolean()));
    events.add(2, "a carrier loses power", () -> carrier().crash(true));
    events.add(1, "a van restarts", () -> sim.any(sim.vans).restart());
    events.add(1, "the key changes", () -> sim.base.self.roster.changeKey());
    events.add(1, "parcels are copied", () -> replays.add(carrier().recordForReplay()));
    events.add(
        1,
        "parcels are replayed",
        () -> {
          if (!replays.isEmpty()) {
            sim.any(replays).run();
          }
        });
    events.add(1, "weeks pass", () -> sim.pass(TimeUnit.DAYS.toSeconds(20)));
    events.add(1, "files are moved away", audit::moveFilesAway);
    events.add(1, "a link comes", () -> station().linkUp = true);
    events.add(3, "a link goes", () -> station().linkUp = false);
    events.add(2, "a station will crash", () -> station().crashAfter(random.nextInt(30), false));
    events.add(1, "the base restarts", () -> sim.base.stop(false));
  }

  private void addDiskEvents() {
    events.add(
        3, "a station will lose power", () -> station().crashAfter(random.nextInt(30), true));
    events.add(
        3,
        "the base will crash",
        () -> sim.base.crashAfter(random.nextInt(30), random.nextBoolean()));
    events.add(1, "a power cut", () -> sim.any(sim.machines()).stop(true));
    events.add(1, "a station is full", () -> station().state.full = true);
    events.add(1, "the base is full", () -> sim.base.collected.full = true);
    events.add(
        1, "the quota shrinks", () -> sim.base.quotaBytes = Optional.of(random.nextLong(100_000)));
  }

  /** Only the seals differ between the simulated releases. */
  private void addVersionChanges() {
    events.add(
        3, "the base changes its release", () -> sim.base.self.setSeals(random.nextBoolean()));
    events.add(
        3, "a station changes its release", () -> station().self.setSeals(random.nextBoolean()));
  }

  private void addStationRestores() {
    events.add(
        2, "a station is backed up", () -> backups.put(busyStation, busyStation.state.backUp()));
    events.add(
        1,
        "a station is restored",
        () -> {
          restore(busyStation, busyStation.state);
          audit.of(busyStation).folder.onAgentRestored();
        });
  }

  private void addBaseRestores() {
    events.add(2, "the base is backed up", () -> backups.put(sim.base, audit.base.backUp()));
    events.add(
        1,
        "the base is lost",
        () -> {
          boolean isReplaced = random.nextInt(3) == 0;
          audit.beforeLossOfBase(isReplaced);
          if (isReplaced) {
            sim.replaceBase();
          } else {
            restore(sim.base, sim.base.collected);
          }
        });
  }

  private void restore(CarryMachine machine, SimulatedTree disk) {
    machine.stop(false);
    sim.link.dropAll();
    backups.getOrDefault(machine, disk::erase).run();
  }

  private CarryStation station() {
    return random.nextBoolean() ? busyStation : sim.any(sim.stations);
  }

  /** Returns any carrier. The second drive is rare, so its parcels arrive very late. */
  private SimulatedCarrier carrier() {
    return sim.carriers.get(random.nextInt(12) == 0 ? 3 : random.nextInt(3));
  }

  private void step() throws IOException {
    writers.get(station()).act();
    writers.get(station()).act();
    events.runAny();
    sim.pass(1 + random.nextInt(1 << random.nextInt(11)));
    for (int notes = random.nextInt(6); notes > 0; notes--) {
      sim.link.deliverNext();
    }
    SimulatedCarrier carrier = carrier();
    boolean goesHome = away.contains(carrier) && random.nextInt(3) > 0;
    if (goesHome) {
      away.remove(carrier);
    } else {
      away.add(carrier);
    }
    stop(carrier, goesHome ? sim.base : station());
  }

  private void stop(SimulatedCarrier carrier, CarryMachine machine) throws IOException {
    // Parcels may be faster than the entries with a new key or base.
    if (carrier instanceof SimulatedVan || random.nextInt(5) > 0) {
      carrier.roster().syncWith(machine.self.roster);
    }
    int usualSteps = carrier instanceof SimulatedVan ? 50 : 8;
    int departure = random.nextInt(4) == 0 ? random.nextInt(usualSteps) : Integer.MAX_VALUE;
    int surprise = random.nextInt(2 * usualSteps);
    AtomicInteger steps = new AtomicInteger();
    sim.stop(
        carrier,
        machine,
        () -> {
          if (steps.get() == surprise) {
            actDuringStop(carrier, machine);
          }
          return steps.getAndIncrement() < departure;
        });
  }

  private void actDuringStop(SimulatedCarrier present, CarryMachine machine) {
    SimulatedCarrier other = carrier();
    sim.link.deliverNext();
    if (machine instanceof CarryStation station && random.nextBoolean()) {
      writers.get(station).act();
    } else if (!other.equals(present)) {
      try {
        other.roster().syncWith(machine.self.roster);
        sim.stop(other, machine, () -> true);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Lets a carrier go straight from a station to the base, whose row must then be true. */
  private void fetchReport(SimulatedCarrier carrier, CarryStation station) throws IOException {
    carrier.crashAfter(-1, false);
    carrier.setLimit(4_000_000);
    carrier.roster().syncWith(sim.base.self.roster);
    long sessions = station.session + sim.base.session;
    long startMillis = sim.now();
    sim.drive(carrier, station, sim.base);
    if (sessions == station.session + sim.base.session) {
      audit.of(station).requireTrueRow(startMillis);
    }
  }

  private void heal() {
    sim.stations.forEach(station -> station.state.full = false);
    sim.base.collected.full = false;
    sim.base.quotaBytes = Optional.empty();
  }

  /** Lets one carrier deliver the rest. The others return only after that. */
  private void finish() throws IOException {
    sim.log("all failures end");
    writers.values().forEach(FolderWriters::finish);
    sim.carriers.forEach(carrier -> carrier.crashAfter(-1, false));
    heal();
    sim.stations.forEach(station -> station.linkUp = false);
    sim.machines().forEach(machine -> machine.crashAfter(-1, false));
    sim.machines().forEach(machine -> machine.self.setSeals(true));
    List<SimulatedCarrier> carriers = new ArrayList<>(sim.carriers);
    Collections.rotate(carriers, random.nextInt(carriers.size()));
    for (SimulatedCarrier carrier : carriers) {
      carrier.setLimit(4_000_000);
      sim.drive(carrier, sim.base);
      for (int round = 0; carrier.usedBytes() > 0 || !unfinished().isEmpty(); round++) {
        assertThat(round)
            .as("rounds of %s, with %s unfinished", carrier, unfinished())
            .isLessThan(FINAL_ROUNDS_MAX);
        sim.pass(3_600);
        sim.drive(carrier, sim.machines().toArray(CarryMachine[]::new));
      }
    }
  }

  private List<String> unfinished() {
    List<String> all = new ArrayList<>();
    for (CarryStation station : sim.stations) {
      all.addAll(audit.unfinished(station));
      if (station.status().getSummary().getWaitingFiles() > 0) {
        all.add("the backlog of " + station);
      }
    }
    return all;
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seedsWithLargeFiles")
  void alsoIfSmallFilesOvertakeLargeOnes(long seed) throws IOException {
    hasLargeFiles = true;
    allDataArrivesOnceAndAllCarriersEndEmpty(seed);
  }
}
