package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.SimulatedTree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Changes a source's folder as other programs do, and remembers each file. Of the agent it knows
 * only when it was running, and what it deleted.
 */
final class WrittenFolder {
  /** Is told of each file whose deletion a power cut has undone. */
  BiConsumer<String, Bytes> returnListener = (path, content) -> {};

  /** Without an event, a change must be noticed within this time. */
  private static final long POLL_MILLIS = 60_000;

  /** Allows for the pauses between the checks of settling files. */
  private static final long MARGIN_MILLIS = 5_000;

  final AuditedStation station;

  /** Whether the kernel tells the agent of changes. */
  boolean sendsEvents = true;

  private final SimulatedTree disk;
  private final List<WrittenFile> files = new ArrayList<>();
  private long session = -1;

  private boolean everRestored;

  WrittenFolder(AuditedStation station) {
    this.station = station;
    this.disk = station.folder();
  }

  /** Returns the files in the folder, oldest first. */
  List<WrittenFile> present() {
    SortedMap<String, Bytes> unknown = disk.files();
    files.stream().filter(file -> !file.gone).forEach(file -> unknown.remove(file.path()));
    unknown.forEach(this::onReturned);
    return files.stream().filter(file -> !file.gone).toList();
  }

  List<WrittenFile> gone() {
    return files.stream().filter(file -> file.gone).toList();
  }

  Optional<WrittenFile> find(String path) {
    return present().stream().filter(file -> file.path().equals(path)).findAny();
  }

  /** A power cut has undone a deletion. Whether that makes one file or two is open. */
  private void onReturned(String path, Bytes content) {
    station.log(path + " is back");
    returnListener.accept(path, content);
    // The power cut may also have undone a write through a mapping.
    gone().stream()
        .filter(old -> old.path().equals(path))
        .reduce((earlier, later) -> later)
        .filter(old -> old.mapped && !old.content.equals(content))
        .ifPresent(old -> {
          returnListener.accept(path, old.content);
          old.content = content;
        });

    List<WrittenFile> same = gone().stream().filter(old -> old.content.equals(content)).toList();
    same.forEach(old -> old.seen = Optional.empty());
    WrittenFile file = create(path);
    // The base may have it under an earlier name.
    same.stream()
        .filter(old -> old.path().equals(path))
        .forEach(old -> file.paths.addAll(0, old.paths.subList(0, old.paths.size() - 1)));
    file.createdMillis = 0;
    file.returned = true;
    file.content = content;
    file.modified.accept(modifiedSeconds(path));
    markChanged(file);
  }

  long modifiedSeconds(String path) {
    return TimeUnit.NANOSECONDS.toSeconds(disk.stat(path).orElseThrow().modifiedNanos());
  }

  /** Creates a file, or changes it in place. */
  void write(String path, Bytes content, long modifiedSeconds) {
    WrittenFile file = find(path).orElseGet(() -> create(path));
    station.log(
        path
            + (content.startsWith(file.content) ? " grows from " : " is rewritten from ")
            + file.content.size()
            + " to "
            + content.size()
            + " bytes, dated "
            + modifiedSeconds);
    file.changed |= file.modified.getCount() > 0;
    file.justRewritten |= !content.startsWith(file.content);
    file.content = content;
    file.seen = file.seen.filter(content::startsWith);
    file.modified.accept(modifiedSeconds);
    disk.put(path, content, TimeUnit.SECONDS.toNanos(modifiedSeconds));
    markChanged(file);
    announce(path);
  }

  void writeThroughMapping(WrittenFile file) {
    station.log(file.path() + " changes through a memory mapping");
    disk.changeUnnoticed(file.path());
    file.content = disk.files().get(file.path());
    file.changed = true;
    file.mapped = true;
    file.seen = Optional.empty();
  }

  /** Renames a file or folder to a name that is free. */
  void move(String from, String to) {
    station.log(from + " is renamed to " + to);
    for (WrittenFile file : present()) {
      if ((file.path() + "/").startsWith(from + "/")) {
        String path = to + file.path().substring(from.length());
        if (station.disks().openPaths.remove(file.path())) {
          station.disks().openPaths.add(path);
        }
        name(file, path);
        file.changed = true;
        file.justRenamed = true;
        markChanged(file);
      }
    }
    disk.move(from, to);
    announce(from);
    announce(to);
  }

  void remove(WrittenFile file) {
    station.log(file.path() + " is removed");
    disk.removeDurably(file.path());
    station.disks().openPaths.remove(file.path());
    file.gone = true;
    if (looksOverwritten(file)) {
      file.seen = Optional.empty();
    }
    markChanged(file);
    announce(file.path());
  }

  /**
   * Whether a removed file has had its last name only between two scans, and another file has taken
   * an earlier one. Each scan then finds exactly what it would find after an overwrite.
   */
  private boolean looksOverwritten(WrittenFile file) {
    return file.justRenamed
        && station.now() < file.noticeableMillis
        && files.stream().anyMatch(other -> !other.gone && file.paths.contains(other.path()));
  }

  /** Called before the agent deletes a file. */
  void onDelete(String path, Bytes content) {
    WrittenFile file = find(path).orElseThrow();
    station.log("the agent deletes " + path);
    markChanged(file);
    file.content = content;
    file.gone = true;
    file.returned = false;
    file.atRest = true;
    file.justRenamed = false;
    markSeen(file);
  }

  /** Called whenever the agent has done all work that was due. */
  void onAgentStep() {
    long now = station.now();
    boolean restarted = session != station.agent().session;
    session = station.agent().session;
    for (WrittenFile file : files) {
      if (restarted && file.justRenamed) {
        file.seen = Optional.empty();
      }
      if ((restarted || file.noticedMillis.isEmpty()) && now >= file.noticeableMillis) {
        file.noticedMillis = OptionalLong.of(now);
      }
      if (!file.atRest
          && now - file.noticedMillis.orElse(now)
              >= station.source().settleMillis() + MARGIN_MILLIS) {
        file.atRest = true;
        file.justRenamed = false;
        file.justRewritten = false;
        if (!file.gone && !file.mapped) {
          markSeen(file);
        }
      }
    }
  }

  /** Called when the agent's own state is restored or erased, so that it may forget any file. */
  void onAgentRestored() {
    everRestored = true;
    for (WrittenFile file : files) {
      file.seen = Optional.empty();
      file.atRest = false;
      file.returned |= !file.gone;
      file.misremembered = file.changed;
    }
  }

  /**
   * The base may go back to a time that a restored agent has forgotten. Only the files in the
   * base's own log are then sure to be counted.
   */
  void onBaseRestored(Predicate<WrittenFile> isLogged) {
    if (everRestored) {
      List<WrittenFile> logged =
          gone().stream().filter(isLogged).filter(this::hasOwnNames).toList();
      onAgentRestored();
      for (WrittenFile file : logged) {
        markSeen(file);
        file.knownOnlyToBase = true;
      }
    }
  }

  private boolean hasOwnNames(WrittenFile file) {
    return files.stream().filter(other -> !Collections.disjoint(other.paths, file.paths)).count()
        == 1;
  }

  private WrittenFile create(String path) {
    WrittenFile file = new WrittenFile();
    file.createdMillis = station.now();
    name(file, path);
    files.add(file);
    return file;
  }

  /** To the agent, a file whose name is reused immediately may look overwritten. */
  private void name(WrittenFile file, String path) {
    for (WrittenFile old : files) {
      if ((!old.atRest || old.knownOnlyToBase) && old.paths.contains(path)) {
        old.seen = old.seen.filter(content -> !old.gone);
        file.createdMillis = Math.min(file.createdMillis, old.createdMillis);
      }
    }
    file.paths.add(path);
  }

  private void markChanged(WrittenFile file) {
    file.changedMillis = station.now();
    file.noticeableMillis = station.now() + (sendsEvents ? 0 : POLL_MILLIS);
    file.noticedMillis = OptionalLong.empty();
    file.atRest = false;
  }

  /** An empty file is left out, because nothing tells it from another. */
  private void markSeen(WrittenFile file) {
    if (!file.content.isEmpty() && !file.seen.equals(Optional.of(file.content))) {
      file.seen = Optional.of(file.content);
      file.seenMillis = station.now();
    }
  }

  private void announce(String path) {
    if (sendsEvents) {
      station.events().accept(path);
    }
  }
}
