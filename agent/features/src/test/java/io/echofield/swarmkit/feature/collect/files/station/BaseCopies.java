package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.SimulatedTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The collected files that the owner of a base has, and those that were lost with its disks. */
final class BaseCopies {
  private final Supplier<SimulatedTree> disk;

  /** What the owner has moved out of the base's folder. */
  private final List<Copy> archived = new ArrayList<>();

  /** The archived files whose arrival the present disk has recorded. */
  private List<Copy> archivedFromDisk = new ArrayList<>();

  private final List<Copy> unrecorded = new ArrayList<>();
  private final List<Copy> beforeLosses = new ArrayList<>();

  /** A file on the base. Its path has a suffix if it is an older version. */
  record Copy(String path, Bytes content) {
    boolean contains(Copy original) {
      return content.startsWith(original.content)
          && path.replaceFirst("~[0-9-]+", "").equals(original.path);
    }

    boolean isIn(List<Copy> copies) {
      return copies.stream().anyMatch(copy -> copy.contains(this));
    }
  }

  BaseCopies(Supplier<SimulatedTree> disk) {
    this.disk = disk;
  }

  void moveFilesAway() {
    for (Copy copy : join(List.of(), disk.get().files())) {
      archived.add(copy);
      archivedFromDisk.add(copy);
      disk.get().remove(copy.path());
    }
  }

  /** Takes a backup, and returns the action that restores it after {@link #beforeLoss}. */
  Runnable backUp() {
    Runnable restore = disk.get().backUp();
    List<Copy> recorded = List.copyOf(archivedFromDisk);
    return () -> {
      restore.run();
      archivedFromDisk = new ArrayList<>(recorded);
    };
  }

  /**
   * Called after a crash with what was there before the last piece. The base may have no record of
   * the rest.
   */
  void onCrash(List<Copy> before) {
    visible().stream().filter(copy -> !before.contains(copy)).forEach(unrecorded::add);
  }

  /** Called before the disk is erased, replaced or restored. */
  void beforeLoss() {
    beforeLosses.addAll(visible());
    archivedFromDisk.clear();
  }

  /** Returns what the owner can read now. */
  List<Copy> visible() {
    return join(archived, disk.get().files());
  }

  /** Returns what the owner would have after the worst power cut. */
  List<Copy> synced() {
    return join(archived, disk.get().syncedFiles());
  }

  /** As {@link #synced}, without the files of which a restored or crashed base cannot know. */
  List<Copy> recorded() {
    return join(archivedFromDisk, disk.get().syncedFiles()).stream()
        .filter(copy -> !unrecorded.contains(copy))
        .toList();
  }

  /** Returns all that the owner had at some moment when a disk was lost. */
  List<Copy> beforeLosses() {
    return beforeLosses;
  }

  private static List<Copy> join(List<Copy> archive, Map<String, Bytes> folder) {
    List<Copy> all = new ArrayList<>(archive);
    folder.forEach((path, content) -> all.add(new Copy(path, content)));
    return all;
  }
}
