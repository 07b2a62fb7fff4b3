package io.echofield.swarmkit.machine;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShortProgramTest {
  @Test
  void outputMayBeLargerThanAPipe() {
    assertThat(ShortProgram.output(new ProcessBuilder("head", "-c", "200000", "/dev/zero"), 60))
        .contains("\0".repeat(200_000));
  }

  @Test
  void aFailedProgramHasNoOutput() {
    assertThat(ShortProgram.output(new ProcessBuilder("sh", "-c", "echo x; exit 1"), 60)).isEmpty();
  }

  @Test
  void aProgramThatKeepsItsOutputOpenTimesOutAndIsKilled() {
    List<ProcessHandle> before = ProcessHandle.current().children().toList();

    assertThat(ShortProgram.output(new ProcessBuilder("sleep", "100"), 0)).isEmpty();

    await().until(() -> ProcessHandle.current().children().allMatch(before::contains));
  }
}
