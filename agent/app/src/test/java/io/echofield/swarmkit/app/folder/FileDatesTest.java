package io.echofield.swarmkit.app.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDatesTest {
  @Test
  void onlyFilesDatedAfter2038GetADateOfToday(@TempDir Path folder) throws Exception {
    Path file = Files.createFile(Files.createDirectory(folder.resolve("store")).resolve("log"));
    Path old = Files.createFile(folder.resolve("old"));
    FileTime of2026 = FileTime.from(Instant.parse("2026-01-01T00:00:00Z"));
    Files.setLastModifiedTime(old, of2026);
    Files.setLastModifiedTime(file, FileTime.from(Instant.parse("2040-01-01T00:00:00Z")));
    // The clock of files lags behind by a tick of the kernel.
    Instant before = Instant.now().minusSeconds(1);
    FileDates.repair(folder, 8);
    assertThat(Files.getLastModifiedTime(file).toInstant()).isBetween(before, Instant.now());
    assertThat(Files.getLastModifiedTime(old)).isEqualTo(of2026);
  }
}
