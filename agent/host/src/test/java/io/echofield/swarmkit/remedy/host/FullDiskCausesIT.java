package io.echofield.swarmkit.remedy.host;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.mount.Mounts;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the reported cause when cleaning does not help, with real processes that fill the disk. */
@Needs.Python
class FullDiskCausesIT {
  /** Most of the file is sparse. */
  private static final long HUGE = 100_000_000_000L;

  private Path root;
  private Path spool;
  private Process other;

  @BeforeEach
  void make(@TempDir Path folder) throws IOException {
    root = folder.toRealPath();
    spool = Files.createDirectories(root.resolve("spool"));
  }

  @AfterEach
  void end() {
    if (other != null) {
      other.descendants().forEach(ProcessHandle::destroyForcibly);
      other.destroyForcibly();
    }
  }

  @Test
  void theWriterOfTheGrowingFileIsNamed() throws Exception {
    Path log = spool.resolve("now.log");
    // It writes 1 MB/s by the clock, however seldom it gets a CPU.
    start(
        Texts.format(
            """
            exec python3 -c '
            import time
            f = open("%s", "ab", 0)
            start = time.monotonic()
            while 1:
                f.write(b"x" * (int((time.monotonic() - start) * 1e6) - f.tell()))
                time.sleep(0.02)
            '
            """,
            log));
    await().until(() -> Files.exists(log));
    // A stall at either end of the measurement distorts the rate.
    await(Duration.ofSeconds(20)).untilAsserted(this::assertGrowthIsNamed);
    assertThat(log).exists();
  }

  private void assertGrowthIsNamed() {
    assertThatThrownBy(() -> clean(InstantSource.system()))
        .isInstanceOf(RemedyException.class)
        .hasMessageMatching(
            "nothing old enough in .*, kept 1; now\\.log grows (1\\.0 MB|9..\\.. kB|[78]..\\.. kB)/s, written by "
                + other.pid()
                + " python3");
  }

  /** A recorder closes each file before it opens the next, and the last one is empty. */
  @Test
  void theProcessThatFilledTheFolderIsFoundByItsNonEmptyFiles() throws Exception {
    recorder("if i == 7: time.sleep(60)", HUGE);
    await().until(() -> Files.exists(spool.resolve("video-7")));
    assertThatThrownBy(() -> clean(InstantSource.system()))
        .isInstanceOf(RemedyException.class)
        .hasMessageMatching(
            ".*, kept 9; video-[0-6] and 6 files beside it have 700\\.0 GB; "
                + other.pid()
                + " python3 writes there");
  }

  @Test
  void manyNewFilesAreGrowthToo() throws Exception {
    recorder("time.sleep(0.2)", 2_600_000);
    await().until(() -> Files.exists(spool.resolve("video-1")));
    assertThatThrownBy(() -> clean(InstantSource.system()))
        .hasMessageMatching(
            ".*; video-[0-9]+ and [0-9]+ files beside it grow [0-9.]+ MB/s(, written by|;) "
                + other.pid()
                + " python3.*");
  }

  @Test
  void aRenamedFileDoesNotCountAsGrowth() throws Exception {
    try (RandomAccessFile log = new RandomAccessFile(spool.resolve("now.log").toFile(), "rw")) {
      log.setLength(HUGE);
    }
    start("sleep 1; exec mv " + spool.resolve("now.log") + " " + spool.resolve("old.log"));
    assertThatThrownBy(() -> clean(InstantSource.system()))
        .hasMessageMatching(".*kept 1; (now|old)\\.log has 100\\.0 GB");
  }

  /**
   * Writes one file after the other next to a user's notes.
   *
   * @param before what it does before it writes into a file
   * @param bytes of each file. Others write to this disk too: what is to be named must be more
   */
  private void recorder(String before, long bytes) throws IOException {
    start(
        Texts.format(
            """
            (exec 5>%1$s/notes; exec sleep 60) &
            exec python3 -c '
            import time
            for i in range(99):
                f = open("%1$s/video-%%d" %% i, "wb", 0)
                %2$s
                f.write(bytes(2600000))
                f.truncate(%3$d)
                f.close()
            '
            """,
            spool, before, bytes));
  }

  @Test
  void aProcessThatHoldsDeletedFilesOpenIsNamed() throws Exception {
    Path old = Files.write(spool.resolve("old"), new byte[4_000_000]);
    start("exec 5<" + old + "; echo >" + root.resolve("open") + "; exec sleep 60");
    await().until(() -> Files.exists(root.resolve("open")));
    InstantSource later = InstantSource.fixed(Instant.now().plus(Duration.ofDays(9)));
    String holder =
        "4.0 MB of deleted files are held open by " + other.pid() + " sleep, restart it";
    assertThatThrownBy(() -> clean(later))
        .hasMessageStartingWith("deleted 1 file, 4.0 MB")
        .hasMessageEndingWith("but no space was freed: " + holder);
    assertThatThrownBy(() -> clean(later)).hasMessageEndingWith("kept 0; " + holder);
  }

  private void start(String script) throws IOException {
    other = new ProcessBuilder("/bin/sh", "-c", script).start();
  }

  private String clean(InstantSource clock) throws RemedyException {
    Path data = root.resolve("data");
    data.toFile().mkdirs();
    return new CleanDirectoryHandler(data, root.resolve("home"), clock, new Mounts())
        .run(
            new TreeMap<>(Map.of("path", spool.toString(), "older_than", "7d")),
            false,
            Waits.ampleDeadlineNanos());
  }
}
