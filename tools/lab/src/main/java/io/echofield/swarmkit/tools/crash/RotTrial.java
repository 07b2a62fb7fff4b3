package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Damages copies of one folder, each in one place, and checks what the next open does. */
final class RotTrial {
  /** The folder has at least this many runs; the journal no longer has the older ones. */
  private static final int RUNS_MIN = 4;

  /**
   * Upper bound on the batches needed to create {@code RUNS_MIN} sorted runs; a journal segment
   * holds a few batches.
   */
  private static final int BATCHES_MAX = 400;

  private final Path folder;
  private final Path pristine;
  private final List<Damage> damages;
  private final Trials trials;
  private final SeededBatches load;
  private final SplittableRandom random;
  private long batches;

  RotTrial(long seed, Path folder, List<Damage> damages, Trials trials) {
    this.folder = folder;
    this.pristine = folder.resolve("pristine");
    this.damages = damages;
    this.trials = trials;
    this.load = new SeededBatches(seed);
    this.random = new SplittableRandom(seed);
  }

  void run(int count) throws InvariantViolation, IOException {
    fill();
    for (int i = 0; i < count; i++) {
      Path damagedFolder = Folders.copy(pristine, folder.resolve("rotten"));
      Damage.AppliedDamage damage =
          damages.get(random.nextInt(damages.size())).applyToRandomFile(damagedFolder, random);
      Path evidence = Folders.copy(damagedFolder, folder.resolve("evidence"));
      try {
        trials.findings().count(open(damagedFolder, evidence, damage));
      } catch (InvariantViolation e) {
        throw new InvariantViolation(damage + ": " + e.getMessage(), evidence);
      }
      trials.tick();
    }
  }

  /** Writes until there are runs of several ages, and some more batches. */
  private void fill() throws InvariantViolation, IOException {
    try (MapDbStore store = TestStore.createDeterministic(Disk.real(), pristine)) {
      store.open();
      int more = random.nextInt(1, 6);
      while (batches < BATCHES_MAX && more > 0) {
        batches++;
        store.commit(load.batch(batches));
        if (Disk.real().list(pristine.resolve("runs"), ".db").size() >= RUNS_MIN - 1) {
          more--;
        }
      }
    } catch (StoreException e) {
      throw new InvariantViolation(
          "the store failed on a healthy disk: " + e.getMessage(), pristine);
    }
  }

  /** Opens a damaged store and returns the label of the outcome. */
  private String open(Path damagedFolder, Path evidence, Damage.AppliedDamage damage)
      throws InvariantViolation, IOException {
    try (MapDbStore store = TestStore.createDeterministic(Disk.real(), damagedFolder)) {
      long before = System.nanoTime();
      Restored restored = store.open();
      long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - before);
      trials.findings().recordOpen(new Inspection(batches, micros, store.notices()));
      Optional<String> difference = Inspection.difference(store, restored, load, batches);
      if (difference.isEmpty()) {
        return intactOutcome(store.notices());
      }
      boolean reported =
          store.notices().stream()
              .anyMatch(notice -> notice.contains("are lost") || notice.contains("quarantined"));
      if (reported) {
        new SalvageCheck(load.model(batches), damagedFolder, evidence).check(store, restored);
        return "put aside, the rest salvaged and the loss told";
      }
      return checkTruncatedJournal(store, restored, damage, difference.get());
    } catch (StoreException | RuntimeException e) {
      throw new InvariantViolation("the store failed: " + e, damagedFolder);
    }
  }

  /**
   * Returns the outcome for a store that lost nothing. These strings are keys in released JSON
   * output.
   */
  private static String intactOutcome(List<String> notices) {
    if (notices.isEmpty()) {
      return "no effect";
    }
    return notices.stream().allMatch(notice -> notice.startsWith("corrected "))
        ? "mended"
        : "made again from other files";
  }

  /**
   * Checks that only the end of the journal was lost, and returns the outcome. A truncated journal
   * looks like one after a crash. Only a peer can detect that its end is missing; a single flipped
   * bit never looks like this.
   */
  private String checkTruncatedJournal(
      MapDbStore store, Restored restored, Damage.AppliedDamage damage, String difference)
      throws InvariantViolation {
    long found = SeededBatches.batchesIn(restored);
    boolean plausible =
        damage.file().startsWith("journal")
            && damages.size() > 1
            && found < batches
            && Inspection.difference(store, restored, load, found).isEmpty();
    if (!plausible) {
      throw new InvariantViolation(
          "data is wrong or missing, but the store did not report it: %s; notices: %s"
              .formatted(difference, store.notices()),
          folder);
    }
    return store.notices().isEmpty()
        ? "end of the journal gone, as if it had not been written"
        : "end of the journal cut and told";
  }
}
