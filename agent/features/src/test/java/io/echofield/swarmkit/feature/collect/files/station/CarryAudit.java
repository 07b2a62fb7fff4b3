package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that the base of a {@link CarrySimulation} has synced each file before a station deletes
 * it.
 */
final class CarryAudit {
  private final CarrySimulation sim;

  /** The versions that must be on the present base, or in its archive. */
  private final List<Version> deleted = new ArrayList<>();

  /** The versions that an operator has moved out of the base's folder. */
  private final List<Version> archived = new ArrayList<>();

  /** What each base had before it lost its disk. Its receipts for that may still be under way. */
  private final Map<Author, List<Version>> lostByBase = new HashMap<>();

  private record Version(String path, Bytes content) {
    boolean isOf(String original) {
      return path.equals(original) || path.startsWith(original + "~");
    }

    boolean isIn(List<Version> copies) {
      return copies.stream().anyMatch(copy -> copy.isOf(path) && copy.content.startsWith(content));
    }
  }

  CarryAudit(CarrySimulation sim) {
    this.sim = sim;
    for (CarryStation station : sim.stations) {
      station.folder.beforeDelete =
          (path, content) -> onDelete(station, new Version(station.pathAtBase(path), content));
    }
  }

  private void onDelete(CarryStation station, Version version) {
    sim.log("deleted " + version.path());
    if (!version.isIn(lostByBase.getOrDefault(station.self.roster.base(), List.of()))) {
      assertThat(version.isIn(kept()))
          .as("the base has synced %s before its deletion", version.path())
          .isTrue();
      deleted.add(version);
    }
  }

  private List<Version> kept() {
    List<Version> all = new ArrayList<>(archived);
    sim.base
        .collected
        .syncedFiles()
        .forEach((path, content) -> all.add(new Version(path, content)));
    return all;
  }

  void moveFilesAway() {
    sim.base
        .collected
        .files()
        .forEach(
            (path, content) -> {
              archived.add(new Version(path, content));
              sim.base.collected.remove(path);
            });
    sim.base.collected.backUp().run();
  }

  void beforeLossOfBase() {
    requireDeletedFiles();
    deleted.clear();
    lostByBase.computeIfAbsent(sim.base.self.author(), base -> new ArrayList<>()).addAll(kept());
  }

  void requireDeletedFiles() {
    List<Version> kept = kept();
    assertThat(deleted.stream().filter(version -> !version.isIn(kept)).map(Version::path))
        .as("deleted files that the base lacks")
        .isEmpty();
  }

  boolean hasArrived(CarryStation station, String path, Bytes content) {
    return new Version(station.pathAtBase(path), content).isIn(kept());
  }

  /** Returns the paths of the copies on the base and in its archive. */
  List<String> copies() {
    return kept().stream().map(Version::path).toList();
  }

  /** Returns the files that a station has yet to deliver or to delete. */
  List<String> unfinished(CarryStation station) {
    List<Version> kept = kept();
    return station.folder.files().entrySet().stream()
        .map(file -> new Version(station.pathAtBase(file.getKey()), file.getValue()))
        .filter(version -> station.options().deletion().isPresent() || !version.isIn(kept))
        .map(Version::path)
        .toList();
  }
}
