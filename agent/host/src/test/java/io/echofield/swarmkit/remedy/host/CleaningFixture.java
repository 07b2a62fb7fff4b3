package io.echofield.swarmkit.remedy.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.machine.mount.Mounts;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Cleans real files a year from now, so that all of them are old. */
abstract class CleaningFixture {
  @TempDir Path root;
  Path spool;

  @BeforeEach
  void folder() throws IOException {
    root = root.toRealPath();
    spool = Files.createDirectories(root.resolve("Aufnahmen für später"));
  }

  String clean(Path folder) throws RemedyException {
    return new CleanDirectoryHandler(
            Path.of("/home/me/node"),
            Path.of("/home/me"),
            InstantSource.fixed(Instant.now().plus(Duration.ofDays(365))),
            new Mounts())
        .run(
            new TreeMap<>(
                Map.of("path", folder.toString(), "older_than", "7d", "recursive", "true")),
            false,
            Waits.ampleDeadlineNanos());
  }

  void assertRefused(Path folder, String why) throws IOException {
    SortedSet<Path> before = files(folder);
    assertThatThrownBy(() -> clean(folder))
        .isInstanceOf(RemedyException.class)
        .hasMessageStartingWith("refused to clean " + folder + ": ")
        .hasMessageContaining(why);
    assertThat(files(folder)).isEqualTo(before);
  }

  void assertNothingGoes(Path folder, String leftOut) throws IOException {
    SortedSet<Path> before = files(folder);
    assertThatThrownBy(() -> clean(folder))
        .isInstanceOf(RemedyException.class)
        .hasMessageStartingWith("nothing old enough in " + folder + ", kept 0; left out 1 folder, ")
        .hasMessageContaining(leftOut);
    assertThat(files(folder)).isEqualTo(before);
  }

  static Path write(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.writeString(file, "x");
  }

  static SortedSet<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> !Files.isDirectory(file))
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }
}
