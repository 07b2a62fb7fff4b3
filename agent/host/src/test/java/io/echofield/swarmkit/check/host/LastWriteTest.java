package io.echofield.swarmkit.check.host;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rotates logs in the ways of logrotate 3.21, whose names, times and inodes these are. */
class LastWriteTest {
  private static final long NEVER = 0;

  @TempDir Path folder;

  private Path write(String name, String text, int minutesAgo) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(
        file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.WRITE);
    return date(file, minutesAgo);
  }

  private static Path date(Path file, int minutesAgo) throws IOException {
    long millis = System.currentTimeMillis() - TimeUnit.MINUTES.toMillis(minutesAgo);
    return Files.setLastModifiedTime(file, FileTime.fromMillis(millis));
  }

  private LastWrite watch(String name) {
    return new LastWrite(folder.resolve(name));
  }

  private static long minutes(LastWrite watch) throws IOException {
    return TimeUnit.MILLISECONDS.toMinutes(watch.poll(NEVER).orElseThrow().millis());
  }

  private static String newest(LastWrite watch) throws IOException {
    return watch.poll(NEVER).orElseThrow().newest().orElseThrow().toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a.log.1",
        "a.log-20261221",
        "a.log.1.gz",
        "a.log-20261221.gz",
        "a.1.log",
        "a-20261221.log",
        "a.log-2026-12-21",
        "a.log-1797811200",
        "a.log.3"
      })
  void aNewAgentFindsTheLastWriteInARotatedLog(String name) throws Exception {
    write(name, "line\n", 7);
    assertThat(minutes(watch("a.log"))).isEqualTo(7);
    write("a.log", "", 0);
    assertThat(minutes(watch("a.log"))).as("with the new, empty file").isEqualTo(7);
    assertThat(newest(watch("a.log"))).isEqualTo("a.log");
    write("a.log", "line\n", 0);
    assertThat(minutes(watch("a.log"))).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"b.log.1", "a.2.log", "a-2.log", "a.log.bak", "a.logs", "xa.log.1"})
  void unrelatedLogsAreIgnored(String name) throws Exception {
    write(name, "line\n", 7);
    assertThat(watch("a.log").poll(NEVER)).isEmpty();
  }

  @Test
  void renamingALogCountsAsNeitherWriteNorSilence() throws Exception {
    Path log = write("a.log", "line\n", 7);
    LastWrite watch = watch("a.log");
    assertThat(minutes(watch)).isEqualTo(7);
    Files.move(log, folder.resolve("a.log.1"));
    assertThat(minutes(watch)).as("missing").isEqualTo(7);
    write("a.log", "", 0);
    assertThat(minutes(watch)).as("empty").isEqualTo(7);
    write("a.log.1", "last words\n", 0);
    assertThat(minutes(watch)).as("a service that keeps the old file open").isZero();
  }

  @Test
  void aCopiedAndEmptiedLogIsNoWrite() throws Exception {
    Path log = write("a.log", "line\n", 7);
    LastWrite watch = watch("a.log");
    assertThat(minutes(watch)).isEqualTo(7);
    Files.copy(log, folder.resolve("a.log.1"));
    Files.write(log, new byte[0]);
    assertThat(minutes(watch)).isEqualTo(7);
    assertThat(minutes(watch)).isEqualTo(7);
    write("a.log", "new\n", 0);
    assertThat(minutes(watch)).isZero();
  }

  @Test
  void aLogThatIsMovedAwayCountsFromItsLastWrite() throws Exception {
    Path log = write("a.log", "line\n", 7);
    LastWrite watch = watch("a.log");
    assertThat(minutes(watch)).isEqualTo(7);
    Files.delete(log);
    assertThat(minutes(watch)).isEqualTo(7);
    assertThat(watch.poll(NEVER).orElseThrow().newest()).isEmpty();
  }

  @Test
  void touchingAnEmptyFileCountsAsAWrite() throws Exception {
    Path alive = write("alive", "", 7);
    LastWrite watch = watch("alive");
    assertThat(minutes(watch)).isEqualTo(7);
    date(alive, 6);
    assertThat(minutes(watch)).isZero();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "station-*.csv, station-3.csv",
    "station-?.csv, station-3.csv",
    "*, station-3.csv",
    "day-*/x.csv, day-2/x.csv",
    "day-?/*.csv, day-2/x.csv"
  })
  void theNewestMatchCounts(String pattern, String expected) throws Exception {
    write("station-1.csv", "a", 9);
    write("station-3.csv", "a", 5);
    write("station-7.csv", "a", 7);
    write("station-7.csv.part/x", "a", 1);
    write(".station-8.csv", "a", 1);
    write("day-1/x.csv", "a", 6);
    write("day-2/x.csv", "a", 5);
    write("day-3/y.txt", "a", 1);
    LastWrite watch = watch(pattern);
    assertThat(newest(watch)).isEqualTo(expected);
    assertThat(minutes(watch)).isEqualTo(5);
  }

  @Test
  void aNewMatchAndAnotherFileThatGrowsAreWrites() throws Exception {
    write("station-1.csv", "a", 9);
    write("station-2.csv", "a", 8);
    LastWrite watch = watch("station-*.csv");
    assertThat(minutes(watch)).isEqualTo(8);
    write("station-1.csv", "b", 3);
    // A pause follows each search.
    await().until(() -> minutes(watch) == 3);
    write("station-3.csv", "a", 0);
    await().until(() -> minutes(watch) == 0);
    assertThat(newest(watch)).isEqualTo("station-3.csv");
  }

  @Test
  void aFileFromTheFutureHidesNoOther() throws Exception {
    write("1.csv", "a", -9_000);
    write("2.csv", "a", 4);
    write("3.csv", "a", 6);
    assertThat(newest(watch("*.csv"))).isEqualTo("2.csv");
  }

  @Test
  void anAsteriskInAFileNameIsTakenLiterally() throws Exception {
    write("a*.log", "line", 7);
    write("ab.log", "line", 1);
    assertThat(minutes(watch("a*.log"))).isEqualTo(7);
  }

  @Test
  void nothingMatches() throws Exception {
    assertThat(watch("*.csv").poll(NEVER)).isEmpty();
    assertThat(watch("none/*.csv").poll(NEVER)).isEmpty();
    assertThat(watch("none-*/x.csv").poll(NEVER)).isEmpty();
  }
}
