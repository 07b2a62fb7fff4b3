package io.echofield.swarmkit.feature.collect.files.station;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.machine.Daemons;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Collects the paths below a folder that the kernel reports as changed. Thread-safe. */
final class FolderWatcher implements Closeable {
  /** Maximum number of watched folders. A source with more folders is also polled. */
  private static final int FOLDERS_MAX = 8_192;

  /** Maximum number of collected paths. Beyond it, the whole folder is scanned. */
  private static final int PATHS_MAX = 4_096;

  /** Pause between two reads of events, in which Java merges the repeated writes to one file. */
  private static final long MERGE_MILLIS = 20;

  private final Path root;
  private final Runnable onChange;
  private final Optional<WatchService> service;
  private final Map<WatchKey, String> folderByKey = new ConcurrentHashMap<>();

  @GuardedBy("this")
  private Set<String> changed = new LinkedHashSet<>();

  @GuardedBy("this")
  private Set<String> lostFolders = new HashSet<>();

  @GuardedBy("this")
  private boolean incomplete;

  /**
   * The paths that have changed, and the watched folders that were deleted or unmounted; {@code
   * incomplete} if events were lost.
   */
  record Changes(Set<String> paths, Set<String> lostFolders, boolean incomplete) {}

  private FolderWatcher(Path root, Runnable onChange, Optional<WatchService> service) {
    this.root = root;
    this.onChange = onChange;
    this.service = service;
  }

  /** Starts a watcher, which calls {@code onChange} on its own thread. */
  static FolderWatcher start(Path root, Runnable onChange) {
    FolderWatcher watcher = new FolderWatcher(root, onChange, newService(root));
    watcher.service.ifPresent(
        service -> Daemons.start("collect-watch", () -> watcher.run(service)));
    return watcher;
  }

  /**
   * Creates a watch service; empty if the folder must be polled, for example because the inotify
   * instance limit is reached.
   */
  private static Optional<WatchService> newService(Path root) {
    try {
      return Optional.of(root.getFileSystem().newWatchService());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Watches the entries of a folder, and returns false if that is not possible. */
  synchronized boolean watch(String folder) {
    if (service.isEmpty() || folderByKey.size() >= FOLDERS_MAX) {
      return false;
    }
    try {
      // A renamed folder keeps its key, which then stands for the new path.
      folderByKey.put(
          root.resolve(folder)
              .register(
                  service.get(),
                  StandardWatchEventKinds.ENTRY_CREATE,
                  StandardWatchEventKinds.ENTRY_MODIFY,
                  StandardWatchEventKinds.ENTRY_DELETE),
          folder);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns and clears the accumulated changes. */
  synchronized Changes drain() {
    Changes changes = new Changes(changed, lostFolders, incomplete);
    lostFolders = new HashSet<>();
    changed = new LinkedHashSet<>();
    incomplete = false;
    return changes;
  }

  private void run(WatchService events) {
    try {
      while (true) {
        for (WatchKey key = events.take(); key != null; key = events.poll()) {
          collect(key);
        }
        onChange.run();
        Thread.sleep(MERGE_MILLIS);
      }
    } catch (ClosedWatchServiceException e) {
      // The source has stopped.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void collect(WatchKey key) {
    String folder = folderByKey.getOrDefault(key, "");
    for (WatchEvent<?> event : key.pollEvents()) {
      if (event.context() instanceof Path name && changed.size() < PATHS_MAX) {
        changed.add(TreePaths.child(folder, name.toString()));
      } else {
        incomplete = true;
      }
    }
    if (!key.reset()) {
      Optional.ofNullable(folderByKey.remove(key)).ifPresent(lostFolders::add);
    }
  }

  @Override
  public void close() throws IOException {
    if (service.isPresent()) {
      service.get().close();
    }
  }
}
