package io.echofield.swarmkit.store.mapdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import io.echofield.swarmkit.testkit.NodeStoreContract;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A second process in the same folder, and special file systems. CrashTestIT covers crashes. */
@Needs.Nothing
final class MapDbStoreIT {
  private static final Duration IDLE_MAX = Duration.ofSeconds(20);
  private static final long BTRFS_BYTES = 48 << 20;

  @TempDir private Path root;

  @Test
  @Needs.Time
  @Gate
  void anOpenByAnotherProcessFailsAndNamesTheHolderOfTheFolder() throws Exception {
    Path folder = root.resolve("node");
    try (MapDbStore store = store(folder)) {
      store.open();
      // Closing the lock file in this process a second time must not release the lock.
      assertThatThrownBy(() -> store(folder).open()).isInstanceOf(StoreException.class);
      Process second = startSecond(folder);
      String error = new String(second.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(Waits.awaitExit(second, IDLE_MAX)).isTrue();
      assertThat(error)
          .contains("is in use by pid " + ProcessHandle.current().pid() + ", node alpha");
    }
  }

  @Test
  @Needs.Time
  @Gate
  void anAgentWaitsForACommandThatIsAboutToEnd() throws Exception {
    Path folder = root.resolve("data");
    Process second;
    try (MapDbStore store = store(folder)) {
      store.open();
      second = startSecond(folder);
      assertThat(second.inputReader().readLine()).isEqualTo("opening");
      assertThat(second.waitFor(500, TimeUnit.MILLISECONDS)).isFalse();
    }
    assertThat(Waits.awaitExit(second, IDLE_MAX)).isTrue();
    assertThat(second.exitValue()).isZero();
  }

  @Test
  @Needs.Root
  void aReadOnlyDiskIsNotWritable() throws Exception {
    Path disk = Files.createDirectory(root.resolve("disk"));
    run("mount", "-t", "tmpfs", "-o", "size=1m,ro", "tmpfs", disk.toString());
    try {
      assertThatThrownBy(store(disk.resolve("node"))::open)
          .isInstanceOfSatisfying(
              StoreException.class,
              e -> assertThat(e.reason()).isEqualTo(StoreException.Reason.NOT_WRITABLE));
    } finally {
      run("umount", "-l", disk.toString());
    }
  }

  /** A folder on squashfs cannot be synced, but it has no new names either. */
  @Test
  @Needs.Root
  @Needs.Tools
  void aStoreBeginsOnADiskThatIsMountedInASystemImage() throws Exception {
    Files.createDirectories(root.resolve("system/var/data"));
    Path mounted = Files.createDirectory(root.resolve("mounted"));
    Path image = root.resolve("image");
    run("mksquashfs", root.resolve("system").toString(), image.toString(), "-quiet");
    run("mount", "-t", "squashfs", "-o", "loop", image.toString(), mounted.toString());
    Path data = mounted.resolve("var/data");
    try {
      run("mount", "-t", "tmpfs", "-o", "size=4m,mode=777", "tmpfs", data.toString());
      try (MapDbStore store = store(data.resolve("node"))) {
        store.open();
      } finally {
        run("umount", "-l", data.toString());
      }
    } finally {
      run("umount", "-l", mounted.toString());
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"EINVAL, 0", "EIO, 1"})
  @Needs.Tools
  void folderSyncsMayBeImpossibleButMayNotFail(String error, int exit) throws Exception {
    List<String> strace = new ArrayList<>(List.of("strace", "-f", "-o", "/dev/null"));
    strace.addAll(List.of("-e", "trace=fsync", "-e", "inject=fsync:error=" + error));
    Path folder = root.resolve("data");
    if (error.equals("EINVAL")) {
      for (Path path : List.of(root, folder, folder.resolve("journal"))) {
        strace.addAll(List.of("-P", path.toString()));
      }
    }
    Process process = startSecond(strace, folder);
    String output = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exit);
  }

  @Test
  @Needs.Root
  void aDiskWithoutInodesIsFullAlthoughBytesAreFree() throws Exception {
    Path disk = Files.createDirectory(root.resolve("disk"));
    run("mount", "-t", "tmpfs", "-o", "size=32m,nr_inodes=20,mode=777", "tmpfs", disk.toString());
    try (MapDbStore store = store(disk.resolve("node"))) {
      store.open();
      store.checkDisk(true);
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 20; i++) {
                  Files.createFile(disk.resolve("file" + i));
                }
              })
          .isInstanceOf(IOException.class);
      assertThatThrownBy(() -> store.checkDisk(true))
          .isInstanceOfSatisfying(
              StoreException.class,
              e -> assertThat(e.reason()).isEqualTo(StoreException.Reason.NO_SPACE))
          .hasMessageContaining("quota or inodes");
    } finally {
      run("umount", "-l", disk.toString());
    }
  }

  /** btrfs copies on write, so even a write that keeps the length needs space. */
  @Test
  @Needs.Root
  @Needs.Tools
  void aFullDiskThatCopiesOnWritingCanBeOpenedToRead() throws Exception {
    Path disk = Files.createDirectory(root.resolve("disk"));
    Path image = root.resolve("image");
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(BTRFS_BYTES);
    }
    run("mkfs.btrfs", "-q", "--mixed", image.toString());
    run("mount", "-o", "loop", image.toString(), disk.toString());
    run("chmod", "777", disk.toString());
    try {
      try (MapDbStore store = store(disk.resolve("node"))) {
        store.open();
      }
      assertThatThrownBy(() -> fill(disk.resolve("filler"))).isInstanceOf(IOException.class);
      try (MapDbStore store = store(disk.resolve("node"))) {
        store.open();
        assertThatThrownBy(() -> store.checkDisk(true))
            .isInstanceOfSatisfying(
                StoreException.class,
                e -> assertThat(e.reason()).isEqualTo(StoreException.Reason.NO_SPACE));
      }
    } finally {
      run("umount", "-l", disk.toString());
    }
  }

  private static void fill(Path file) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      while (true) {
        out.write(new byte[4_096]);
      }
    }
  }

  private static MapDbStore store(Path folder) {
    return new MapDbStore(folder, NodeStoreContract.CODEC, StoreSettings.of("alpha"));
  }

  private static Process startSecond(Path folder) throws IOException {
    return startSecond(List.of(), folder);
  }

  private static Process startSecond(List<String> under, Path folder) throws IOException {
    List<String> command = new ArrayList<>(under);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(SecondOpener.class.getName(), folder.toString()));
    return new ProcessBuilder(command).start();
  }

  /** Runs a command that needs root. */
  private static void run(String... command) throws Exception {
    List<String> words = List.of(command);
    Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s: %s", words, output).isZero();
  }
}
