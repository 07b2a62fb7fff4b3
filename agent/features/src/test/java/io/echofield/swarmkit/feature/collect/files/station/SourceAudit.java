package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.feature.collect.files.station.BaseCopies.Copy;
import io.echofield.swarmkit.feature.collect.status.CollectStatus;
import io.echofield.swarmkit.feature.collect.status.SourceList;
import io.echofield.swarmkit.feature.collect.status.SourceList.Stations;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Checks that each file that a source has seen is at home, is waiting, or is counted as lost. It
 * judges from outside: by what the writers did, the base's folder, and the base's row in {@code
 * file list}.
 */
final class SourceAudit {
  final WrittenFolder folder;

  /** What a lost disk had on whose receipts the station may still rely. */
  Supplier<List<Copy>> confirmedByLostDisk = List::of;

  private final AuditedStation station;
  private final BaseCopies base;
  private final Supplier<List<KnownSource>> registry;

  /** What the agent has deleted since the base last lost its disk. */
  private final List<Copy> deleted = new ArrayList<>();

  SourceAudit(AuditedStation station, BaseCopies base, Supplier<List<KnownSource>> registry) {
    this.station = station;
    this.base = base;
    this.registry = registry;
    this.folder = new WrittenFolder(station);
    station.folder().beforeDelete = this::onDelete;
    // Such a file may still be renamed or finished, and is judged like any other that is present.
    folder.returnListener = (path, content) -> deleted.remove(copy(path, content));
  }

  /**
   * Most bases keep their data folder. The choice is independent of the others that a seed makes.
   */
  static boolean keepsRegistry(long seed) {
    return Math.floorMod(seed, 7) < 5;
  }

  private void onDelete(String path, Bytes content) {
    folder.onDelete(path, content);
    assertThat(station.disks().openPaths).as("deleted while it is open").doesNotContain(path);
    assertThat(
            station
                .source()
                .deletion()
                .filter(rule -> rule.isTimed() || station.disks().isFull.getAsBoolean()))
        .as("a reason to delete: %s", path)
        .isPresent();
    Copy version = copy(path, content);
    if (!version.isIn(confirmedByLostDisk.get())) {
      assertThat(version.isIn(base.synced())).as("synced before its deletion: %s", path).isTrue();
      deleted.add(version);
    }
  }

  void beforeLossOfBase(boolean keepsDataFolder) {
    requireDeletedFiles();
    deleted.clear();
    folder.onBaseRestored(file -> keepsDataFolder && isAtHome(file));
  }

  void requireDeletedFiles() {
    List<Copy> kept = base.synced();
    assertThat(deleted.stream().filter(version -> !version.isIn(kept)).map(Copy::path))
        .as("deleted files that the base lacks")
        .isEmpty();
  }

  /** Returns the files that the station has yet to deliver or to delete. */
  List<String> unfinished() {
    List<Copy> kept = base.synced();
    return station.folder().files().entrySet().stream()
        .map(file -> copy(file.getKey(), file.getValue()))
        .filter(version -> station.source().deletion().isPresent() || !version.isIn(kept))
        .map(Copy::path)
        .toList();
  }

  /**
   * If the row says that nothing waits, checks that for all files that had settled before a time.
   */
  void requireTrueRow(long asOfMillis) {
    Optional<SourceRow> row =
        row()
            .filter(shown ->
                shown.text().endsWith("up to date") || shown.text().endsWith("nothing waits"));
    if (row.isPresent()) {
      assertThat(missing(folder.present(), asOfMillis))
          .as("waiting, although up to date: %s", row)
          .isEmpty();
      assertThat(missing(folder.gone(), asOfMillis))
          .as("lost, although up to date: %s", row)
          .hasSizeLessThanOrEqualTo(lostFiles());
    }
  }

  /** Checks the row once all has come to rest. */
  void requireAllAccountedFor(Hardship hardship, LossBounds bounds) {
    requireDeletedFiles();
    assertThat(unfinished()).as("files left on the station").isEmpty();
    SourceRow row = row().orElseThrow();
    assertThat(row.waitingFiles()).as("waiting at rest: %s", row).contains(0L);
    List<WrittenFile> certain = missing(folder.gone(), Long.MAX_VALUE);
    List<SourceRow.Loss> losses = row.losses().orElse(List.of());
    // A second backup or a late carrier can bring files back without the station's knowledge.
    List<Copy> inDoubt =
        losses.stream().anyMatch(loss -> loss.estimated().isPresent())
            ? base.beforeLosses()
            : List.of();
    boolean isUpperBound =
        losses.stream()
            .anyMatch(loss -> loss.cause().equals("deleted") && loss.estimated().isPresent());
    List<WrittenFile> possible =
        folder.gone().stream()
            .filter(file ->
                mayCountAsLost(file)
                    || isIn(inDoubt, file, file.content)
                    || (isUpperBound && file.misremembered))
            .toList();
    bounds.add(hardship, certain.size(), lostFiles(), possible.size());
    if (hardship == Hardship.ORDINARY) {
      assertThat(lostFiles()).as("losses after ordinary events: %s", row).isZero();
    }
    assertThat(certain)
        .as("losses that are not told: %s", row)
        .hasSizeLessThanOrEqualTo(lostFiles());

    assertThat(possible).as("false losses: %s", row).hasSizeGreaterThanOrEqualTo(lostFiles());
    requireTruePeriods(losses, certain);
  }

  private static void requireTruePeriods(List<SourceRow.Loss> losses, List<WrittenFile> lost) {
    assertThat(losses)
        .as("provisional losses at rest")
        .allMatch(loss -> loss.provisional().isEmpty());
    assertThat(lost)
        .as("losses outside the periods: %s", losses)
        .allMatch(file -> losses.stream().anyMatch(loss -> covers(loss, file)));
  }

  private static boolean covers(SourceRow.Loss loss, WrittenFile file) {
    return Instant.parse(loss.earliest()).getEpochSecond() <= file.modified.getMax()
        && Instant.parse(loss.latest()).getEpochSecond() >= file.modified.getMin();
  }

  /** Whether the base certainly has a file, under any of its names. */
  boolean isAtHome(WrittenFile file) {
    List<Copy> whole =
        base.recorded().stream().filter(copy -> copy.content().equals(file.content)).toList();
    return !file.content.isEmpty() && !file.returned && isIn(whole, file, file.content);
  }

  boolean isShortLived(WrittenFile file) {
    return (file.gone ? file.changedMillis : station.now()) - file.createdMillis
        < station.source().settleMillis();
  }

  /**
   * Returns the files that the agent had certainly seen before a time, and that the owner lacks.
   */
  private List<WrittenFile> missing(List<WrittenFile> files, long asOfMillis) {
    List<Copy> visible = base.visible();
    return files.stream()
        .filter(file -> Math.max(file.seenMillis, file.noticeableMillis) < asOfMillis)
        .filter(file -> file.seen.filter(content -> !isIn(visible, file, content)).isPresent())
        .toList();
  }

  private boolean mayCountAsLost(WrittenFile file) {
    Copy last = copy(file.path(), file.content);
    boolean lostItsName = last.isIn(base.beforeLosses()) && !last.isIn(base.recorded());
    return !isShortLived(file) && (!isAtHome(file) || lostItsName);
  }

  private boolean isIn(List<Copy> copies, WrittenFile file, Bytes content) {
    return file.paths.stream().anyMatch(path -> copy(path, content).isIn(copies));
  }

  private Copy copy(String path, Bytes content) {
    return new Copy(station.home() + path, content);
  }

  private int lostFiles() {
    return row().flatMap(SourceRow::lostFiles).orElse(0L).intValue();
  }

  private Optional<SourceRow> row() {
    CollectStatus status =
        new CollectStatus("base", false, Map.of(), registry.get(), station.now());
    return SourceList.of(status, Stations.NONE, name -> List.of()).stream()
        .filter(row -> station.home().startsWith(row.node() + "/"))
        .findAny();
  }
}
