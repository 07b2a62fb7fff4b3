package io.echofield.swarmkit.tools.crash;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A small file system, mounted while this is open. Needs root. */
final class SmallDisk implements AutoCloseable {
  private static final int UNMOUNT_TRIES_MAX = 50;
  private static final long UNMOUNT_PAUSE_MILLIS = 40;

  private final List<String> mountCommand;
  private final Path folder;
  private boolean mounted;

  private SmallDisk(List<String> mountCommand, Path folder)
      throws IOException, InterruptedException {
    this.mountCommand = mountCommand;
    this.folder = folder;
    mount();
  }

  /** Mounts a disk in memory. */
  static SmallDisk inMemory(Path folder, long bytes) throws IOException, InterruptedException {
    return new SmallDisk(
        List.of("mount", "-t", "tmpfs", "-o", "size=" + bytes, "tmpfs", folder.toString()), folder);
  }

  /** Mounts an ext4 on a block device, backed by a file beside the folder. */
  static SmallDisk onBlockDevice(Path folder, long bytes) throws IOException, InterruptedException {
    Path image = folder.resolveSibling(folder.getFileName() + ".img");
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(bytes);
    }
    runCommand(List.of("mkfs.ext4", "-q", "-F", image.toString()));
    return new SmallDisk(
        List.of("mount", "-t", "ext4", "-o", "loop", image.toString(), folder.toString()), folder);
  }

  Path folder() {
    return folder;
  }

  void mount() throws IOException, InterruptedException {
    runCommand(mountCommand);
    mounted = true;
  }

  /** Makes a disk read-only, as its kernel does after an error. */
  void forceReadOnly() throws IOException, InterruptedException {
    runCommand(List.of("mount", "-o", "remount,abort", folder.toString()));
  }

  /** Unmounts the disk once no file on it is open, so that the next mount starts afresh. */
  void unmount() throws IOException, InterruptedException {
    for (int i = 1; mounted; i++) {
      // A mapped file stays in use until its mapping is garbage-collected.
      System.gc();
      try {
        runCommand(List.of("umount", folder.toString()));
        mounted = false;
      } catch (IOException e) {
        if (i == UNMOUNT_TRIES_MAX) {
          throw e;
        }
        TimeUnit.MILLISECONDS.sleep(UNMOUNT_PAUSE_MILLIS);
      }
    }
  }

  /** Unmounts everything below a folder, even if files are open. */
  static void unmountAllBelow(Path folder) throws IOException, InterruptedException {
    for (String line : Files.readAllLines(Path.of("/proc/mounts"), StandardCharsets.UTF_8)) {
      String mountPoint = line.split(" ", -1)[1];
      if (mountPoint.startsWith(folder + "/")) {
        runCommand(List.of("umount", "-l", mountPoint));
      }
    }
  }

  /** Writes until there is no space left. */
  static void fill(Path file) throws IOException {
    byte[] block = new byte[4_096];
    try (var out = Files.newOutputStream(file)) {
      while (true) {
        out.write(block);
      }
    } catch (IOException e) {
      if (!String.valueOf(e.getMessage()).contains("No space left")) {
        throw e;
      }
    }
  }

  private static void runCommand(List<String> words) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", words) + ": " + output.strip());
    }
  }

  @Override
  public void close() throws IOException {
    if (mounted) {
      try {
        // A lazy unmount succeeds even if files are open.
        runCommand(List.of("umount", "-l", folder.toString()));
        mounted = false;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
