package io.echofield.swarmkit.tools.it.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Real TCP and TLS on a line whose handshakes take longer than all timeouts of a fast one. */
@Needs.Root
@Needs.Tools
@Needs.Mosquitto
class SlowLineTrialIT extends InLab {
  private static final long IDLE_SECONDS_MAX = 600;

  @Test
  void machinesJoinAndRunATaskOverMqttAndHttpAt2400BitsASecond() throws Exception {
    String script = Path.of("../slow-line-trial").toAbsolutePath().toString();
    String launcher = "--launcher=" + lab.home().resolve("bin/echofield");
    Lab.Result trial =
        lab.runProgram(
            List.of(script, launcher, "--bits=2400", "--delay=1.5", "--tasks=0", "--idle=0"),
            IDLE_SECONDS_MAX);
    assertThat(trial.exit()).as(trial.toString()).isZero();
    assertThat(trial.out())
        .containsPattern("mqtt +backlog done")
        .containsPattern("http +backlog done");
  }
}
