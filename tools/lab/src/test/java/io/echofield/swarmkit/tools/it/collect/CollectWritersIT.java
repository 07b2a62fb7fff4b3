package io.echofield.swarmkit.tools.it.collect;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.feature.transfer.answers.FileList;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real programs write into collected folders. All tests share one base and one station. */
@Needs.Tools
class CollectWritersIT {
  private static final String STATION = "station";
  private static final int LOG_BYTES = 300_000;

  @TempDir static Path folder;
  private static OrderedFleet fleet;
  private final List<Process> programs = new ArrayList<>();

  @BeforeAll
  static void startFleet() throws Exception {
    fleet =
        new OrderedFleet(folder, 1, "collected: {folder: '" + folder.resolve("collected") + "'}\n");
    fleet.join(
        STATION,
        "collect:\n"
            + source("logger", "1s")
            + source("database", "1s")
            + source("rotated", "false"));
    fleet.start(STATION);
  }

  @AfterAll
  static void stopFleet() {
    fleet.close();
  }

  @AfterEach
  void stopPrograms() {
    programs.forEach(Process::destroyForcibly);
  }

  @Test
  void aFileStaysUntilItsPausedLoggerHasClosedIt() throws Exception {
    String log = "logger/levels.csv";
    try (Writer logger =
        start("tee", original(log).toString()).outputWriter(StandardCharsets.UTF_8)) {
      logger.append("before\n").flush();
      await(TIMEOUT).untilAsserted(() -> assertThat(copy(log)).hasContent("before"));
      awaitDeletionOfLaterFile("logger");
      assertThat(original(log)).exists();
      logger.append("after\n");
    }
    await("the closed file is deleted", TIMEOUT).until(() -> Files.notExists(original(log)));
    assertThat(copy(log)).hasContent("before\nafter");
    awaitUpToDate("logger");
  }

  @Test
  void aDatabaseInWalModeKeepsAllItsRows() throws Exception {
    String database = "database/readings.db";
    Process sqlite = start("sqlite3", original(database).toString());
    try (Writer sql = sqlite.outputWriter(StandardCharsets.UTF_8)) {
      sql.append("pragma journal_mode=wal; create table r(a); insert into r values(1);\n").flush();
      await("the log has arrived", TIMEOUT).until(() -> Files.exists(copy(database + "-wal")));
      awaitDeletionOfLaterFile("database");
      Stream.of("", "-wal", "-shm")
          .forEach(suffix -> assertThat(original(database + suffix)).exists());
      sql.append("insert into r values(2);\n");
    }
    assertThat(outputOf(sqlite)).isEqualTo("wal");
    await("the closed database is deleted", TIMEOUT)
        .until(() -> Files.notExists(original(database)));

    assertThat(outputOf(start("sqlite3", copy(database).toString(), "select a from r")))
        .isEqualTo("1\n2");
    awaitUpToDate("database");
  }

  @Test
  void logsThatLogrotateRenamesTravelOnceAndAreNoLoss() throws Exception {
    String log = "rotated/app.log";
    Path rules =
        Files.writeString(
            folder.resolve("rotate.conf"), "\"" + original(log) + "\" {\nrotate 2\ncreate\n}\n");
    long sentBefore = sentBytes();
    int rotations = 3;
    for (int rotation = 1; rotation <= rotations; rotation++) {
      byte[] lines = new byte[LOG_BYTES];
      new SplittableRandom(rotation).nextBytes(lines);
      Files.write(original(log), lines);
      awaitArrival(log);
      assertThat(outputOf(start("logrotate", "-f", "-s", rules + ".state", rules.toString())))
          .isEmpty();
      for (int number = 1; number <= Math.min(2, rotation); number++) {
        awaitArrival(log + "." + number);
      }
    }
    awaitUpToDate("rotated");
    assertThat(sentBytes() - sentBefore).isLessThan((rotations + 1L) * LOG_BYTES);
  }

  private static String source(String name, String delete) throws IOException {
    return "  - {folder: '%s', settle: 1s, delete: %s}\n"
        .formatted(Files.createDirectories(original(name)), delete);
  }

  private static Path original(String path) {
    return folder.resolve("field").resolve(path);
  }

  private static Path copy(String path) {
    return folder.resolve("collected").resolve(STATION).resolve(path);
  }

  private Process start(String... command) throws IOException {
    Process program = new ProcessBuilder(command).redirectErrorStream(true).start();
    programs.add(program);
    return program;
  }

  private static String outputOf(Process program) throws IOException {
    await("the program has ended", TIMEOUT).until(() -> !program.isAlive());
    return new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }

  /** Afterwards, the source's earlier files have been due for deletion too. */
  private static void awaitDeletionOfLaterFile(String source) throws IOException {
    Path picture = Files.writeString(original(source + "/1.jpg"), "a fox");
    await("a finished file is deleted", TIMEOUT).until(() -> Files.notExists(picture));
  }

  private static void awaitArrival(String path) {
    await(path + " has arrived", TIMEOUT)
        .ignoreException(NoSuchFileException.class)
        .until(() -> Files.mismatch(copy(path), original(path)) == -1);
  }

  private static void awaitUpToDate(String source) {
    await(TIMEOUT)
        .untilAsserted(() ->
            assertThat(fleet.ask("file.list", Map.of()).as(FileList.class).sources())
                .filteredOn(row -> row.source().equals(source))
                .extracting(SourceRow::text)
                .containsExactly("up to date"));
  }

  private static long sentBytes() {
    return AnswerPrinter.check(fleet.agent(STATION).api().call("link.list", Map.of()))
        .docs("links")
        .get(0)
        .number("sent_bytes");
  }
}
