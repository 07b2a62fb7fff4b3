package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.process.FileClock;
import io.echofield.swarmkit.machine.process.OpenFiles;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A single cleanup of one folder. Every operation is relative to an open directory (openat,
 * unlinkat), so that swapping a folder for a symbolic link cannot redirect it.
 */
final class FolderCleanup {
  /** Maximum recursion depth. Deeper files are kept. */
  static final int DEPTH_MAX = 32;

  private static final int EXAMPLES_MAX = 2;

  private final NeededFiles needed;
  private final Path root;
  private final boolean recursive;
  private final int filesMax;
  private final boolean dryRun;
  private final long deadlineNanos;

  /** Called before each file: whether enough space is free. */
  private final BooleanSupplier enough;

  /** Some files that a dry run would delete. */
  private final List<String> examples = new ArrayList<>();

  private long changedBeforeMillis;
  private Object device = "";
  private long files;
  private long bytes;
  private long kept;
  private long failed;
  private long vanished;
  private Optional<IOException> firstFailure = Optional.empty();
  private String stopped = "";

  /** Files that processes had open for writing at the beginning. */
  private Optional<Map<Object, OpenFiles.Use>> written = Optional.empty();

  private Optional<FileClock> clock = Optional.empty();

  /** Number of protected folders that were skipped. */
  private long leftOut;

  private String firstLeftOut = "";

  private long keptWritten;
  private long biggestBytes;
  private String biggest = "";

  /** Collects the timestamps of deletable files during {@link #survey}; empty otherwise. */
  private Optional<List<Long>> surveyed = Optional.empty();

  FolderCleanup(
      NeededFiles needed,
      boolean recursive,
      int filesMax,
      boolean dryRun,
      BooleanSupplier enough,
      long deadlineNanos) {
    this.needed = needed;
    this.root = needed.root();
    this.recursive = recursive;
    this.filesMax = filesMax;
    this.dryRun = dryRun;
    this.enough = enough;
    this.deadlineNanos = deadlineNanos;
  }

  /**
   * Makes one deletion pass. The totals accumulate across calls.
   *
   * @param changedBeforeMillis deletes only files that arrived and changed before this time
   * @throws IOException if the folder itself cannot be read
   */
  void run(long changedBeforeMillis) throws IOException {
    if (!stopped.isEmpty()) {
      return;
    }
    this.changedBeforeMillis = changedBeforeMillis;
    kept = 0;
    keptWritten = 0;
    leftOut = 0;
    biggestBytes = -1;
    device = device(root);
    if (written.isEmpty()) {
      written = Optional.of(OpenFiles.written(deadlineNanos));
      clock = Optional.of(FileClock.read());
    }
    Path top = top();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(top)) {
      if (!(stream instanceof SecureDirectoryStream<Path> secure)) {
        throw new IOException("this system has no safe way to walk a folder");
      }
      descend(secure, top);
    }
  }

  /**
   * Returns the highest folder from which this user may list all folders down to the one to clean.
   * For root this is {@code /}, so that no user can insert a symbolic link into the path.
   */
  private Path top() {
    Path top = root.getParent();
    while (top.getParent() != null && Files.isReadable(top.getParent())) {
      top = top.getParent();
    }
    return top;
  }

  private void descend(SecureDirectoryStream<Path> folder, Path path) throws IOException {
    if (path.equals(root)) {
      clean(folder, root, 0);
      return;
    }
    Path next = path.resolve(root.getName(path.getNameCount()));
    try (SecureDirectoryStream<Path> below = open(folder, next)) {
      descend(below, next);
    }
  }

  /**
   * Returns the arrival times of the files that {@link #run} would delete, oldest first. Deletes
   * nothing.
   */
  List<Long> survey(long changedBefore) throws IOException {
    List<Long> times = new ArrayList<>();
    surveyed = Optional.of(times);
    run(changedBefore);
    surveyed = Optional.empty();
    Collections.sort(times);
    return times;
  }

  /** Whether there were files to delete but none could be deleted. */
  boolean nothingWorked() {
    return files == 0 && failed > 0;
  }

  /** Whether all files were checked and none was old enough. */
  boolean nothingOld() {
    return files == 0 && failed == 0 && stopped.isEmpty();
  }

  /** Whether old files stayed because a process has them open for writing. */
  boolean keptWritten() {
    return keptWritten > 0;
  }

  /**
   * Describes the kept files and skipped folders. After an early stop the total is unknown, so it
   * is given only if open files were kept.
   */
  String kept() {
    List<String> parts = new ArrayList<>();
    if (stopped.isEmpty() || keptWritten > 0) {
      parts.add(
          "kept "
              + kept
              + (keptWritten == 0
                  ? ""
                  : ", " + keptWritten + " of them open for writing: " + biggest));
    }
    if (leftOut > 0) {
      String folders = leftOut == 1 ? " folder, " : " folders, first: ";
      parts.add("left out " + leftOut + folders + firstLeftOut);
    }
    return String.join("; ", parts);
  }

  long bytes() {
    return bytes;
  }

  boolean foundFiles() {
    return files > 0;
  }

  /** Describes in one line what was done, or would have been. */
  String result() {
    return (dryRun ? "would delete " : "deleted ") + files();
  }

  /** Describes the files that were deleted, or would be in a dry run. */
  String files() {
    StringBuilder text = new StringBuilder();
    text.append(files).append(files == 1 ? " file, " : " files, ").append(Texts.size(bytes));
    text.append(", in ").append(root);
    if (!examples.isEmpty()) {
      text.append(", such as ").append(String.join(" and ", examples));
    }
    String stayed = kept();
    text.append(stayed.isEmpty() ? "" : "; ").append(stayed);
    if (vanished > 0) {
      text.append("; vanished meanwhile ").append(vanished);
    }
    if (failed > 0) {
      text.append("; failed ").append(failed);
      firstFailure.ifPresent(first -> text.append(", first: ").append(first));
    }
    return text.append(stopped).toString();
  }

  private void clean(SecureDirectoryStream<Path> folder, Path path, int depth) throws IOException {
    Optional<String> why = needed.reason(folder, path, deadlineNanos);
    if (why.isPresent()) {
      if (leftOut++ == 0) {
        firstLeftOut = path + " " + why.get();
      }
      return;
    }
    try {
      cleanEach(folder, path, depth);
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
  }

  private void cleanEach(SecureDirectoryStream<Path> folder, Path path, int depth) {
    for (Path entry : folder) {
      if (files >= filesMax) {
        stopped = "; stopped at " + filesMax + " files, there may be more";
      } else if (System.nanoTime() - deadlineNanos >= 0) {
        stopped = "; stopped at the deadline, there may be more";
      } else if (enough.getAsBoolean()) {
        stopped = "; enough is free now";
      }
      if (!stopped.isEmpty()) {
        return;
      }
      try {
        visit(folder, path.resolve(entry.getFileName()), depth);
      } catch (NoSuchFileException e) {
        vanished++;
      } catch (IOException e) {
        failed++;
        firstFailure = firstFailure.or(() -> Optional.of(e));
      }
    }
  }

  private void visit(SecureDirectoryStream<Path> folder, Path path, int depth) throws IOException {
    Path name = path.getFileName();
    BasicFileAttributes attributes = NeededFiles.attributes(folder, name);
    if (attributes.isDirectory()) {
      if (recursive && depth < DEPTH_MAX && device.equals(device(path))) {
        try (SecureDirectoryStream<Path> below = open(folder, path)) {
          clean(below, path, depth + 1);
        }
      }
    } else if (attributes.isRegularFile()
        && FileAge.millis(path, attributes, clock.orElseThrow()) < changedBeforeMillis
        && !needed.keeps(folder, path)) {
      OpenFiles.Use use = written.orElseThrow().get(attributes.fileKey());
      if (use != null) {
        keep(path, attributes.size(), use);
        return;
      }
      if (surveyed.isPresent()) {
        surveyed.get().add(FileAge.millis(path, attributes, clock.orElseThrow()));
        return;
      }
      if (!dryRun) {
        folder.deleteFile(name);
      } else if (examples.size() < EXAMPLES_MAX) {
        examples.add(root.relativize(path).toString());
      }
      files++;
      bytes += attributes.size();
    } else {
      kept++;
    }
  }

  /**
   * Keeps a file that a process has open for writing: it would continue to write to the deleted
   * file, and the space would not become free.
   */
  private void keep(Path path, long size, OpenFiles.Use use) {
    kept++;
    keptWritten++;
    if (size > biggestBytes) {
      biggestBytes = size;
      biggest =
          root.relativize(path)
              + ", "
              + Texts.size(size)
              + ", by "
              + use.pid()
              + " "
              + use.process();
    }
  }

  /**
   * Opens a subfolder of an open folder. Fails for a link, and for a folder that was replaced in
   * the meantime.
   */
  private static SecureDirectoryStream<Path> open(SecureDirectoryStream<Path> parent, Path path)
      throws IOException {
    SecureDirectoryStream<Path> opened =
        parent.newDirectoryStream(path.getFileName(), LinkOption.NOFOLLOW_LINKS);
    BasicFileAttributes inside =
        opened.getFileAttributeView(BasicFileAttributeView.class).readAttributes();
    BasicFileAttributes outside =
        Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (!inside.fileKey().equals(outside.fileKey())) {
      opened.close();
      throw new IOException(path + " was swapped while it was opened");
    }
    return opened;
  }

  /** Returns the file system of a path. */
  private static Object device(Path path) throws IOException {
    return Files.getAttribute(path, "unix:dev", LinkOption.NOFOLLOW_LINKS);
  }
}
