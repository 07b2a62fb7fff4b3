package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.run.RunFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Keeps the evidence of damage: the damaged files, and an empty marker file that stays until an
 * operator deletes it. Not thread-safe, except for {@link #marker}.
 */
public final class Quarantine {
  /** Maximum number of damaged files in each folder. The oldest are deleted. */
  static final int FILES_MAX = 4;

  private final StoreFolder folder;
  private final Path marker;
  private final Consumer<String> warnings;
  private final Set<Path> damagedSegments = new TreeSet<>();
  private volatile boolean isMarkerDue;

  Quarantine(StoreFolder folder, Consumer<String> warnings) {
    this.folder = folder;
    this.marker = folder.root().resolve("damaged");
    this.warnings = warnings;
  }

  /** Returns the marker if the store was damaged. */
  public Optional<Path> marker() {
    return Optional.of(marker).filter(file -> isMarkerDue || folder.disk().exists(file));
  }

  /**
   * Creates the marker in a store's folder, if possible, after damage to another file on its disk.
   */
  public static void markDamaged(Path storeFolder) {
    new Quarantine(new StoreFolder(storeFolder, Disk.real()), warning -> {}).markDamaged();
  }

  void markDamaged() {
    try {
      folder.disk().openToWrite(marker).close();
      folder.disk().forceFolder(folder.root());
      isMarkerDue = false;
    } catch (IOException e) {
      isMarkerDue = true; // A full disk must not prevent the repair.
    }
  }

  void addSegment(Path segment) {
    damagedSegments.add(segment);
    markDamaged();
  }

  public boolean isDamaged(Path segment) {
    return damagedSegments.contains(segment);
  }

  /** Renames the damaged segments. Call when all salvaged data is in sorted runs. */
  public void finish() throws IOException {
    if (isMarkerDue) {
      markDamaged();
    }
    for (Path segment : damagedSegments) {
      if (folder.disk().exists(segment)) {
        folder.rename(
            segment,
            segment.resolveSibling(StoreFolder.name(segment) + RunChain.quarantineSuffix()));
        warnings.accept("%s is damaged and was quarantined".formatted(segment));
      }
    }
    deleteOldest(folder.journal());
    deleteOldest(folder.runs());
  }

  private void deleteOldest(Path parent) throws IOException {
    List<String> names =
        folder.disk().list(parent, "").stream()
            .map(StoreFolder::name)
            .filter(name -> name.contains(RunFiles.QUARANTINE_MARKER))
            .sorted(Comparator.comparing(name -> name.substring(name.lastIndexOf('-'))))
            .toList();
    for (String name : names.subList(0, Math.max(0, names.size() - FILES_MAX))) {
      folder.disk().delete(parent.resolve(name));
    }
  }
}
