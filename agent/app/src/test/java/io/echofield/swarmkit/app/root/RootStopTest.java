package io.echofield.swarmkit.app.root;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RootStopTest {
  private static final Attempt ATTEMPT =
      new Attempt(new TaskId(Bytes.ofHex("ab".repeat(16))), 0, 2);

  @TempDir Path root;
  private RootStop stop;

  @BeforeEach
  void makeRun() throws IOException {
    Files.createDirectory(root.resolve("run"));
    stop = new RootStop(root);
  }

  private String runFor(long millis) throws RemedyException {
    RemediationHandler script =
        (parameters, dryRun, deadline) -> {
          try {
            Thread.sleep(millis);
            return "ended";
          } catch (InterruptedException e) {
            throw new RemedyException("stopped", e);
          }
        };
    return stop.stoppable(Optional.of(ATTEMPT), script).run(new TreeMap<>(), false, 0);
  }

  @Test
  void aStopAppliesToItsOwnAttemptEvenIfItCameFirst() throws Exception {
    assertThat(stop.tryHandle("stop " + new Attempt(ATTEMPT.task(), 0, 1).text() + "\n")).isTrue();
    assertThat(runFor(50)).isEqualTo("ended");

    assertThat(stop.tryHandle("stop " + ATTEMPT.text() + "\n")).isTrue();
    assertThatThrownBy(() -> runFor(3_600_000)).hasMessage("stopped");
  }

  @Test
  void rootStoresOnlyAttemptsAndFewOfThem() throws IOException {
    assertThat(stop.tryHandle("stop\n" + ATTEMPT.text() + "\n"))
        .as("an action of that name")
        .isFalse();
    assertThat(stop.tryHandle("stop anything\n")).isFalse();
    for (int i = 0; i < 500; i++) {
      assertThat(stop.tryHandle("stop " + ATTEMPT.text())).isTrue();
    }

    assertThat(Files.size(root.resolve("run/echofield-root-stopped"))).isLessThan(5_000);
  }
}
