package io.echofield.swarmkit.feature.transfer.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.testing.AlsoAsRoot;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@AlsoAsRoot
class LogFileTest {
  private static final String LINE = "x".repeat(99) + "\n";

  @TempDir Path home;
  private Path log;

  @BeforeEach
  void makeFolder() throws IOException {
    log = Files.createDirectory(home.resolve("logs")).resolve("app.log");
  }

  private String last(int lines) throws IOException {
    return new LogFile(new AcceptedFolders(List.of(), List.of(home.resolve("logs/node.key"))))
        .tail(lines, log.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {".1", "-20270104", ".1.gz"})
  void linesFromBeforeARotationComeFirst(String suffix) throws IOException {
    try (OutputStream file = Files.newOutputStream(Path.of(log + suffix));
        OutputStream out = suffix.endsWith(".gz") ? new GZIPOutputStream(file) : file) {
      out.write((LINE.repeat(25_000) + "one\ntwo\n").getBytes(StandardCharsets.UTF_8));
    }
    assertThat(last(1)).as("before the program has made a new file").isEqualTo("two\n");
    Files.writeString(log, "three\n");

    assertThat(last(1)).isEqualTo("three\n");
    assertThat(last(3)).isEqualTo("one\ntwo\nthree\n");
    assertThat(last(20_000)).startsWith(LogFile.TRUNCATION_NOTICE + LINE).endsWith("two\nthree\n");
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 3_000_000})
  void theHoleThatCopytruncateLeavesIsNoLine(int zeros) throws IOException {
    Files.writeString(Path.of(log + ".1"), "one\n");
    Files.writeString(log, "\0".repeat(zeros) + "two\n");

    assertThat(last(200)).isEqualTo("one\ntwo\n");
  }

  @Test
  void onlyACutIsMarked() throws IOException {
    Files.writeString(log, LINE.repeat(30_000));

    assertThat(last(9_999)).isEqualTo(LINE.repeat(9_999));
    assertThat(last(20_000)).isEqualTo(LogFile.TRUNCATION_NOTICE + LINE.repeat(9_999));
  }

  @Test
  void aLinkIsFollowedWithinItsFolderButNotToTheNode() throws IOException {
    Files.writeString(Files.createDirectory(home.resolve("logs/2027")).resolve("1.log"), "one\n");
    Files.createSymbolicLink(log, Path.of("2027/1.log"));
    assertThat(last(5)).isEqualTo("one\n");
    Files.writeString(home.resolve("logs/2027/1.log.1"), "rotated\n");
    assertThat(last(5)).isEqualTo("rotated\none\n");

    Files.delete(log);
    Files.createSymbolicLink(log, Files.writeString(home.resolve("logs/node.key"), "secret"));
    assertThatThrownBy(() -> last(5)).hasMessageContaining("the node itself");
  }

  @Test
  void onlyALinkOfRootLeadsOutOfItsFolder() throws IOException {
    Files.createSymbolicLink(log, Files.writeString(home.resolve("other"), "one\n"));
    if (ThisUser.isRoot()) {
      assertThat(last(5)).isEqualTo("one\n");
    }
    Files.setAttribute(log.getParent(), "unix:mode", 0775);

    assertThatThrownBy(() -> last(5)).hasMessageContaining("points outside its folder");
  }
}
