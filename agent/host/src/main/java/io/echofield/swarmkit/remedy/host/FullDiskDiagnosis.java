package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.process.OpenFiles;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.FileVisitor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Finds out why a disk is still full after one of its folders was cleaned. */
final class FullDiskDiagnosis {
  private static final long SAMPLE_MILLIS = 2_000;
  private static final long DAY_SECONDS = TimeUnit.DAYS.toSeconds(1);
  private static final int FILES_MAX = 20_000;
  private static final int DEPTH_MAX = 8;

  private final Path folder;
  private final long deadlineNanos;

  FullDiskDiagnosis(Path folder, long deadlineNanos) {
    this.folder = folder;
    this.deadlineNanos = deadlineNanos;
  }

  /** A process that keeps deleted files open. */
  record Holder(long bytes, long pid, String process) {
    String text() {
      return Texts.size(bytes)
          + " of deleted files are held open by "
          + pid
          + " "
          + process
          + ", restart it";
    }
  }

  /**
   * Returns the process that keeps most of this folder's deleted files open, so that their space
   * does not become free.
   */
  Optional<Holder> deletedFileHolder() {
    Map<Long, Long> bytes = new TreeMap<>();
    Map<Long, String> names = new TreeMap<>();
    for (OpenFiles.OpenFile use : openFiles()) {
      if (use.deleted() && use.path().startsWith(folder) && use.bytes() > 0) {
        bytes.merge(use.pid(), use.bytes(), Long::sum);
        names.put(use.pid(), use.processName());
      }
    }
    return bytes.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(most -> new Holder(most.getValue(), most.getKey(), names.get(most.getKey())));
  }

  /**
   * Describes the files that fill the disk and the process that writes them. Compares their sizes
   * at two moments, some seconds apart. If the growth of one day is less than what the files
   * already hold, or nothing grows because the disk has no space left, it names the largest files
   * instead.
   */
  Optional<String> describeFiles() throws InterruptedException {
    Map<String, FileSize> before = scanSizes();
    if (deadlineNanos - System.nanoTime() < TimeUnit.MILLISECONDS.toNanos(2 * SAMPLE_MILLIS)) {
      return filesOfLargestFolder(inFolder(before)).map(this::describeSize);
    }
    long start = System.nanoTime();
    TimeUnit.MILLISECONDS.sleep(SAMPLE_MILLIS);
    Map<String, FileSize> after = scanSizes();
    double seconds = (System.nanoTime() - start) / 1e9;
    List<FileSize> growth = new ArrayList<>();
    after.forEach((key, file) -> {
      long more = file.bytes() - bytesBefore(before, key, file);
      growth.add(new FileSize(file.path(), Math.round(more / seconds)));
    });
    Optional<List<FileSize>> existing = filesOfLargestFolder(inFolder(after));
    return filesOfLargestFolder(growth)
        .filter(
            grown -> sum(grown) * DAY_SECONDS >= existing.map(FullDiskDiagnosis::sum).orElse(0L))
        .map(grown -> describe(grown, "grows", "grow", "/s"))
        .or(() -> existing.map(this::describeSize));
  }

  /**
   * Returns a file's size in the first listing. Treats a file as new only if the first listing was
   * complete; otherwise its growth is unknown.
   */
  private long bytesBefore(Map<String, FileSize> before, String key, FileSize file) {
    boolean isNew = file.path().startsWith(folder) && before.size() < FILES_MAX;
    return Optional.ofNullable(before.get(key))
        .map(FileSize::bytes)
        .orElse(isNew ? 0 : file.bytes());
  }

  private List<FileSize> inFolder(Map<String, FileSize> files) {
    return files.values().stream().filter(file -> file.path().startsWith(folder)).toList();
  }

  /** Returns the files of the folder that holds most bytes, without empty files. */
  private static Optional<List<FileSize>> filesOfLargestFolder(List<FileSize> files) {
    Map<Path, List<FileSize>> folders =
        files.stream()
            .filter(file -> file.bytes() > 0)
            .collect(Collectors.groupingBy(file -> file.path().getParent()));
    return folders.values().stream().max(Comparator.comparingLong(FullDiskDiagnosis::sum));
  }

  private String describeSize(List<FileSize> files) {
    return describe(files, "has", "have", "");
  }

  /**
   * Describes the largest file, and adds the number of other files if their total size is greater.
   */
  private String describe(
      List<FileSize> files, String singularVerb, String pluralVerb, String unit) {
    FileSize most = Collections.max(files, Comparator.comparingLong(FileSize::bytes));
    boolean alone = most.bytes() >= sum(files) / 2;
    String who =
        alone
            ? " " + singularVerb
            : " and " + (files.size() - 1) + " files beside it " + pluralVerb;
    String amount = Texts.size(alone ? most.bytes() : sum(files)) + unit;
    return name(most.path()) + who + " " + amount + describeWriter(most.path());
  }

  private static long sum(List<FileSize> files) {
    return files.stream().mapToLong(FileSize::bytes).sum();
  }

  /**
   * Describes the process that has the file open. If the file is already closed, as with a recorder
   * that writes a series of files, falls back to the heaviest writer in the same folder.
   */
  private String describeWriter(Path file) {
    List<OpenFiles.OpenFile> written =
        openFiles().stream().filter(use -> use.openForWriting() && !use.deleted()).toList();
    return written.stream()
        .filter(use -> use.path().equals(file))
        .findFirst()
        .map(use -> ", written by " + use.pid() + " " + use.processName())
        .or(() ->
            written.stream()
                .filter(use -> file.getParent().equals(use.path().getParent()))
                .max(Comparator.comparingLong(use -> bytesWritten(use.pid())))
                .map(use -> "; " + use.pid() + " " + use.processName() + " writes there"))
        .orElse("");
  }

  /**
   * Returns how much a process has written since its start, to any file. Source: proc(5), wchar.
   */
  private static long bytesWritten(long pid) {
    String counts = KernelFiles.readAll(Path.of("/proc", Long.toString(pid), "io"));
    return KernelFiles.wordAfter(counts, "wchar:", 0).map(Long::parseLong).orElse(0L);
  }

  private String name(Path file) {
    return (file.startsWith(folder) ? folder.relativize(file) : file).toString();
  }

  private List<OpenFiles.OpenFile> openFiles() {
    try {
      return OpenFiles.onFileSystemOf(folder, deadlineNanos);
    } catch (IOException e) {
      // The folder itself was removed.
      return List.of();
    }
  }

  /**
   * Returns the files in the folder, and those elsewhere on its disk that a process has open for
   * writing. Keyed by inode, so that a rename is not mistaken for growth.
   */
  private Map<String, FileSize> scanSizes() {
    Map<String, FileSize> files = new TreeMap<>();
    openFiles().stream()
        .filter(use -> use.openForWriting() && !use.deleted())
        .forEach(use -> files.put(key(use.path()), new FileSize(use.path(), use.bytes())));
    try {
      Files.walkFileTree(
          folder, EnumSet.noneOf(FileVisitOption.class), DEPTH_MAX, sizeCollector(files));
    } catch (IOException e) {
      // Use the files found so far.
      return files;
    }
    return files;
  }

  private static String key(Path file) {
    try {
      return key(Files.readAttributes(file, BasicFileAttributes.class));
    } catch (IOException e) {
      // The path is valid only inside the process's container.
      return file.toString();
    }
  }

  private static String key(BasicFileAttributes attributes) {
    return String.valueOf(attributes.fileKey());
  }

  /** A file with its size, or with its growth per second. */
  private record FileSize(Path path, long bytes) {}

  private static FileVisitor<Path> sizeCollector(Map<String, FileSize> files) {
    return new SimpleFileVisitor<>() {

      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (attributes.isRegularFile()) {
          files.put(key(attributes), new FileSize(file, attributes.size()));
        }
        return files.size() < FILES_MAX ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
      }

      @Override
      public FileVisitResult visitFileFailed(Path file, IOException failure) {
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult postVisitDirectory(Path below, IOException failure) {
        return FileVisitResult.CONTINUE;
      }
    };
  }
}
