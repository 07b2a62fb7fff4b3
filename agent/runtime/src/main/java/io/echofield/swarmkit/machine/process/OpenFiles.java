package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.machine.KernelFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds which processes have files open, on systems with /proc. Only root sees the processes of
 * other users.
 */
public final class OpenFiles {
  private static final String DELETED = " (deleted)";
  private static final int ACCESS_MODE = 3;

  private OpenFiles() {}

  /**
   * A regular file that a process has open.
   *
   * @param key identifies the file, and is the same for all its hard links
   * @param path the file's current or last path
   * @param deleted whether it has no name any more but still uses space
   * @param written whether it is open for writing
   * @param process name of the program, never its arguments
   */
  public record Use(
      Object key,
      Path path,
      long bytes,
      boolean deleted,
      boolean written,
      long pid,
      String process) {}

  /** Returns the open files on one file system, as far as they are found before the deadline. */
  public static List<Use> on(Path folder, long deadlineNanos) throws IOException {
    return all(Optional.of(Files.getAttribute(folder, "unix:dev")), deadlineNanos);
  }

  /**
   * Returns the files that are open for writing, as far as they are found before the deadline. They
   * are indexed by file key, because on overlayfs a file may report a different device from its
   * folder.
   */
  public static Map<Object, Use> written(long deadlineNanos) {
    Map<Object, Use> written = new HashMap<>();
    all(Optional.empty(), deadlineNanos).stream()
        .filter(Use::written)
        .forEach(use -> written.put(use.key(), use));
    return written;
  }

  private static List<Use> all(Optional<Object> device, long deadlineNanos) {
    List<Use> uses = new ArrayList<>();
    for (long pid : ProcessTable.pids()) {
      if (System.nanoTime() - deadlineNanos >= 0) {
        break;
      }
      // The list is empty if the process has ended or belongs to another user.
      for (Path file : KernelFiles.list(ProcessTable.PROC.resolve(pid + "/fd"), "*")) {
        use(pid, file, device).ifPresent(uses::add);
      }
    }
    return uses;
  }

  private static Optional<Use> use(long pid, Path open, Optional<Object> device) {
    try {
      String target = Files.readSymbolicLink(open).toString();
      if (!target.startsWith("/")) {
        return Optional.empty();
      }
      BasicFileAttributes file = Files.readAttributes(open, BasicFileAttributes.class);
      boolean isElsewhere =
          device.isPresent() && !device.get().equals(Files.getAttribute(open, "unix:dev"));
      if (!file.isRegularFile() || isElsewhere) {
        return Optional.empty();
      }
      boolean deleted = target.endsWith(DELETED);
      String path = deleted ? target.substring(0, target.length() - DELETED.length()) : target;
      String name = ProcessTable.stat(pid).map(ProcessTable.Stat::name).orElse("?");
      return Optional.of(
          new Use(
              file.fileKey(),
              Path.of(path),
              file.size(),
              deleted,
              isWritten(pid, open),
              pid,
              name));
    } catch (IOException e) {
      // The descriptor was closed concurrently.
      return Optional.empty();
    }
  }

  private static boolean isWritten(long pid, Path open) throws IOException {
    Path info = ProcessTable.PROC.resolve(pid + "/fdinfo").resolve(open.getFileName());
    return Files.readAllLines(info, StandardCharsets.ISO_8859_1).stream()
        .filter(line -> line.startsWith("flags:"))
        .anyMatch(line -> (Integer.parseInt(line.substring(6).strip(), 8) & ACCESS_MODE) != 0);
  }
}
