package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.machine.FolderListing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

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
   * @param deleted whether the file was deleted but still occupies space
   * @param openForWriting whether it is open for writing
   * @param processName name of the program, never its arguments
   */
  public record OpenFile(
      Object key,
      Path path,
      long bytes,
      boolean deleted,
      boolean openForWriting,
      long pid,
      String processName) {}

  /** Returns the open files on a file system. The list may be incomplete if the deadline passes. */
  public static List<OpenFile> onFileSystemOf(Path folder, long deadlineNanos) throws IOException {
    return scan(Optional.of(Files.getAttribute(folder, "unix:dev")), deadlineNanos);
  }

  /**
   * Returns the files that are open for writing, as far as they are found before the deadline. They
   * are indexed by file key, because on overlayfs a file may report a different device from its
   * folder.
   */
  public static Map<Object, OpenFile> openForWriting(long deadlineNanos) {
    Map<Object, OpenFile> openForWriting = new HashMap<>();
    scan(Optional.empty(), deadlineNanos).stream()
        .filter(OpenFile::openForWriting)
        .forEach(use -> openForWriting.put(use.key(), use));
    return openForWriting;
  }

  private static List<OpenFile> scan(Optional<Object> device, long deadlineNanos) {
    List<OpenFile> uses = new ArrayList<>();
    for (long pid : ProcessTable.pids()) {
      if (System.nanoTime() - deadlineNanos >= 0) {
        break;
      }
      try {
        forEachOf(
            pid,
            path -> false,
            (descriptor, target, file) -> {
              if (device.isEmpty()
                  || device.get().equals(Files.getAttribute(descriptor, "unix:dev"))) {
                uses.add(describe(pid, descriptor, target.toString(), file));
              }
            });
      } catch (IOException e) {
        // The process has ended or belongs to another user.
      }
    }
    return uses;
  }

  interface DescriptorVisitor {
    void visit(Path descriptor, Path target, BasicFileAttributes file) throws IOException;
  }

  /** Visits the regular files that a process has open, without touching the skipped ones. */
  static void forEachOf(long pid, Predicate<Path> isSkipped, DescriptorVisitor visitor)
      throws IOException {
    for (Path descriptor : FolderListing.of(ProcessTable.PROC.resolve(pid + "/fd"), "*")) {
      try {
        Path target = Files.readSymbolicLink(descriptor);
        if (target.isAbsolute() && !isSkipped.test(target) && Files.isRegularFile(descriptor)) {
          visitor.visit(
              descriptor, target, Files.readAttributes(descriptor, BasicFileAttributes.class));
        }
      } catch (AccessDeniedException e) {
        throw e;
      } catch (IOException e) {
        // The descriptor was closed concurrently.
      }
    }
  }

  private static OpenFile describe(
      long pid, Path descriptor, String target, BasicFileAttributes file) throws IOException {
    boolean deleted = target.endsWith(DELETED);
    String path = deleted ? target.substring(0, target.length() - DELETED.length()) : target;
    String name = ProcessTable.stat(pid).map(ProcessTable.Stat::name).orElse("?");
    return new OpenFile(
        file.fileKey(),
        Path.of(path),
        file.size(),
        deleted,
        isOpenForWriting(pid, descriptor),
        pid,
        name);
  }

  static boolean isOpenForWriting(long pid, Path descriptor) throws IOException {
    Path info = ProcessTable.PROC.resolve(pid + "/fdinfo").resolve(descriptor.getFileName());
    return Files.readAllLines(info, StandardCharsets.ISO_8859_1).stream()
        .filter(line -> line.startsWith("flags:"))
        .anyMatch(line -> (Integer.parseInt(line.substring(6).strip(), 8) & ACCESS_MODE) != 0);
  }
}
