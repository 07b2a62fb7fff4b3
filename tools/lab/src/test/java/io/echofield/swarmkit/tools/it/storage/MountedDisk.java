package io.echofield.swarmkit.tools.it.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A small disk of its own, mounted for a test. */
public final class MountedDisk {
  private static final int BLOCK_BYTES = 4_096;

  private final Path folder;
  private int mounts;

  private MountedDisk(Path folder, String... options) throws Exception {
    this.folder = Files.createDirectories(folder);
    mount(options);
    asRoot("chmod", "777", folder.toString());
  }

  /** One in memory. */
  public static MountedDisk inMemory(Path folder, int megabytes) throws Exception {
    return new MountedDisk(folder, "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs");
  }

  /** One of blocks, in a file beside the folder; {@code make} is the command for that file. */
  static MountedDisk ofBlocks(Path folder, int megabytes, String... make) throws Exception {
    Files.createDirectories(folder);
    Path image = folder.resolveSibling(folder.getFileName() + ".img");
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength((long) megabytes << 20);
    }
    List<String> command = new ArrayList<>(List.of(make));
    command.add(image.toString());
    run(command);
    return new MountedDisk(folder, "-o", "loop", image.toString());
  }

  private void mount(String... options) throws Exception {
    List<String> command = new ArrayList<>(List.of("mount"));
    command.addAll(List.of(options));
    command.add(folder.toString());
    asRoot(command.toArray(String[]::new));
    mounts++;
  }

  /** From now on nobody can write here; who has a file open for writing keeps it. */
  void coverReadOnly() throws Exception {
    mount("--bind", folder.toString());
    asRoot("mount", "-o", "remount,bind,ro", folder.toString());
  }

  void uncover() throws Exception {
    asRoot("umount", folder.toString());
    mounts--;
  }

  /** What ext4 does on an error: it becomes read-only for good. */
  void fail() throws Exception {
    asRoot("mount", "-o", "remount,abort", folder.toString());
  }

  /** Takes every byte that is left. */
  Path fill() throws IOException {
    Path filler = folder.resolve("filler");
    byte[] block = new byte[BLOCK_BYTES];
    try (OutputStream out = Files.newOutputStream(filler)) {
      while (true) {
        out.write(block);
      }
    } catch (IOException e) {
      assertThat(filler).as("%s", e).isNotEmptyFile();
    }
    return filler;
  }

  public void unmount() throws Exception {
    for (; mounts > 0; mounts--) {
      asRoot("umount", "-l", folder.toString());
    }
  }

  private static void asRoot(String... command) throws Exception {
    run(List.of(command));
  }

  private static void run(List<String> command) throws Exception {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s: %s", command, output).isZero();
  }
}
