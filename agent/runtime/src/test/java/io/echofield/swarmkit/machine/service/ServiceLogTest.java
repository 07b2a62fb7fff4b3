package io.echofield.swarmkit.machine.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts stand in for journalctl and the engines. */
class ServiceLogTest {
  @TempDir Path root;

  private void program(String name, String script) throws IOException {
    Path file = Files.createDirectories(root.resolve("usr/bin")).resolve(name);
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private String lines(long sinceSeconds, int lines) throws Exception {
    return new ServiceLog(root)
        .lines("web", sinceSeconds, lines, System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
  }

  @Test
  void aNameThatNothingKnowsIsAnError() throws IOException {
    program("journalctl", "echo '-- No entries --'");

    assertThatThrownBy(() -> lines(0, 10)).hasMessageContaining("there is no service web");
  }

  @Test
  void podmanIsAskedForItsContainerAlthoughDockerRuns() throws Exception {
    Files.createFile(Files.createDirectory(root.resolve("run")).resolve("docker.sock"));
    program("docker", "echo 'Error: No such container: web'; exit 1");
    program(
        "podman", "if [ $1 = logs ]; then echo served; else echo '1 {\"Status\":\"exited\"}'; fi");

    assertThat(lines(0, 10)).isEqualTo("served\n");
  }

  @Test
  void aTimeIsReadOnlyIfItHasFewerLinesThanAreWanted() throws Exception {
    program(
        "journalctl",
        """
        case $2 in
          --lines=2) echo '1970-01-01T01:01:00+0100 a'; echo '1970-01-01T01:02:00+0100 b' ;;
          --since=@61) echo '1970-01-01T01:02:00+0100 b' ;;
          *) exit 1 ;;
        esac\
        """);

    assertThat(lines(60, 2).lines()).hasSize(2);
    assertThat(lines(61, 2)).isEqualTo("1970-01-01T01:02:00+0100 b\n");
  }
}
