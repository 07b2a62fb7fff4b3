package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random schedules of changing files, crashes, power cuts, full disks and restores on both ends.
 */
@Campaign
@Needs.Time
@Gate
class CollectCrashTest {
  private static final List<String> PATHS =
      List.of("a", "b", "c", "day/a", "day/b", "day/deep/c", "night/a");
  private static final int STEPS = 80;

  private CollectSimulation sim;

  /** The versions that the station has deleted since the base last lost its disk. */
  private final List<Version> deleted = new ArrayList<>();

  /** The versions that an operator has moved out of the base's folder. */
  private final List<Version> archived = new ArrayList<>();

  private final List<Runnable> baseBackups = new ArrayList<>();
  private final List<Runnable> stationBackups = new ArrayList<>();

  private record Version(String path, Bytes content) {
    boolean contains(Version original) {
      return path.replaceFirst("~.*", "").equals(CollectSimulation.HOME + original.path)
          && content.startsWith(original.content);
    }
  }

  static LongStream seeds() {
    return Sizes.seeds("collect.seeds", 24, 1_000);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Shows({"Y-12", "Y-13", "Y-14"})
  void noFileIsDeletedThatTheReceiverLacksAndAllArriveInTheEnd(long seed) {
    long deleteMillis = List.of(1_000L, 60_000L, 600_000L).get(Math.floorMod(seed, 3));
    sim = new CollectSimulation(seed, CollectSimulation.source(Optional.of(deleteMillis)));
    sim.folder.beforeDelete =
        (path, content) -> {
          requireSynced(new Version(path, content));
          deleted.add(new Version(path, content));
        };
    sim.lossy = seed % 2 == 0;
    for (int step = 0; step < STEPS; step++) {
      changeFile(PATHS.get(sim.random.nextInt(PATHS.size())));
      disturb();
      sim.run(1 + sim.random.nextInt(1 << sim.random.nextInt(9)));
    }
    heal();
    sim.station.crashAfter(-1, false);
    sim.base.crashAfter(-1, false);
    sim.lossy = false;
    sim.collected.spareBytes = 1L << 40;
    sim.run(3_600);

    assertThat(sim.folder.files().keySet()).as("files left on the station").isEmpty();
    assertThat(sim.summary()).isEqualTo(SourceSummary.getDefaultInstance());
    deleted.forEach(this::requireSynced);
  }

  private void requireSynced(Version original) {
    Stream<Version> stored =
        sim.collected.syncedFiles().entrySet().stream()
            .map(file -> new Version(file.getKey(), file.getValue()));
    assertThat(Stream.concat(stored, archived.stream()).anyMatch(copy -> copy.contains(original)))
        .as("the base has synced %s", original.path())
        .isTrue();
  }

  private void changeFile(String path) {
    Bytes old = sim.folder.files().getOrDefault(path, Bytes.EMPTY);
    Bytes fresh =
        sim.randomBytes(sim.random.nextInt(sim.random.nextInt(12) == 0 ? 200_000 : 2_000));
    long time = sim.random.nextInt(3) * 10L;
    switch (sim.random.nextInt(9)) {
      case 0, 1, 2 -> sim.write(path, fresh, time);
      case 3, 4 -> sim.write(path, old.concat(fresh), time);
      case 5 -> sim.write(path, sim.randomBytes(old.size()), time);
      case 6 -> sim.write(path, old.slice(0, old.size() / 2), time);
      case 7 -> {
        if (!old.isEmpty()) {
          sim.folder.changeUnnoticed(path);
        }
      }
      default -> sim.remove(path);
    }
  }

  private void disturb() {
    SplittableRandom random = sim.random;
    switch (random.nextInt(32)) {
      case 0, 1, 2, 3 -> sim.station.crashAfter(random.nextInt(25), random.nextBoolean());
      case 4, 5, 6, 7, 8 -> sim.base.crashAfter(random.nextInt(25), random.nextBoolean());
      case 9 -> sim.station.stop(true);
      case 10 -> sim.base.stop(true);
      case 11 -> sim.linkUp = false;
      case 12 -> sim.state.full = true;
      case 13 -> sim.collected.full = true;
      // Little room makes pieces small, so that files are split.
      case 14, 15 -> sim.collected.spareBytes = random.nextInt(300_000);
      case 16 -> baseBackups.add(sim.collected.backUp());
      case 17 -> stationBackups.add(sim.state.backUp());
      case 18 -> loseBase();
      case 19 -> restoreStation();
      case 20 ->
          sim.collected
              .files()
              .forEach(
                  (path, content) -> {
                    archived.add(new Version(path, content));
                    sim.collected.remove(path);
                  });
      default -> heal();
    }
  }

  private void loseBase() {
    deleted.forEach(this::requireSynced);
    deleted.clear();
    int backup = sim.random.nextInt(baseBackups.size() + 1);
    if (backup == baseBackups.size()) {
      sim.replaceBase();
    } else {
      sim.restoreBase(baseBackups.get(backup));
    }
  }

  private void restoreStation() {
    sim.station.stop(false);
    int backup = sim.random.nextInt(stationBackups.size() + 1);
    if (backup == stationBackups.size()) {
      sim.state.erase();
    } else {
      stationBackups.get(backup).run();
    }
  }

  private void heal() {
    sim.linkUp = true;
    sim.state.full = false;
    sim.collected.full = false;
    sim.collected.spareBytes = Math.max(130_000, sim.collected.spareBytes);
  }
}
